package dev.faultline.targets.ledger;

import dev.faultline.json.JsonView;
import dev.faultline.node.Env;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Saves the balance of an account every few events. */
final class Snapshots {
  private final Env env;
  private final Settings settings;
  private final EventLog events;
  private final Log log;

  Snapshots(Env env, Settings settings, EventLog events) {
    this.env = env;
    this.settings = settings;
    this.events = events;
    log = new Log(env, "snapshots");
  }

  /** Gives the accounts what was saved before a restart. */
  void recover(Function<String, Account> accounts) {
    for (JsonView record : log.found()) {
      accounts
          .apply(record.get("account").string())
          .snapshot(record.get("version").integer(), record.get("balance").integer());
    }
  }

  /** Saves an account if it is time, now that one of its events is stored. */
  void consider(Event stored, Account account) {
    if (stored.version() % settings.snapshot() != 0) {
      return;
    }
    // The account may have newer events already. A snapshot must not outlive events that it has.
    long version = account.version();
    Runnable copy =
        () -> {
          long balance = account.balance();
          events.durable(() -> save(stored.account(), account, version, balance));
        };
    if (settings.defect().savesCopy()) {
      copy.run();
    } else {
      env.timers().after(Settings.BEAT, copy);
    }
  }

  private void save(String name, Account account, long version, long balance) {
    Map<String, Object> record = new LinkedHashMap<>();
    record.put("account", name);
    record.put("version", version);
    record.put("balance", balance);
    log.append(record);
    log.durable(() -> env.event("saved", "account", name, "version", version));
    account.snapshot(version, balance);
  }
}
