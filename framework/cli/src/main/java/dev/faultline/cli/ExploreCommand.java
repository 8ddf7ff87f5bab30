package dev.faultline.cli;

import dev.faultline.harness.EnvironmentException;
import dev.faultline.harness.plan.Request;
import dev.faultline.harness.run.Trials;
import dev.faultline.harness.search.Campaign;
import dev.faultline.harness.search.SearchProgress;
import dev.faultline.harness.search.Strategy;
import dev.faultline.harness.search.Summary;
import dev.faultline.json.Durations;
import dev.faultline.json.Json;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code faultline explore}: many seeded schedules in virtual time, findings made small. */
@Command(
    name = "explore",
    sortOptions = false,
    description = {
      "Search many simulated runs for a broken property, and shrink what is found.%n",
      "Each simulated run, a schedule, has its own seed and faults. Every finding is "
          + "reduced to a small run that still fails, and saved under runs/ with a replay "
          + "file for 'faultline replay'. Ctrl-C ends the search, and keeps its findings.%n"
    },
    footer = "%nExit codes: 0 nothing was found, 1 a property is broken, 3 could not run.")
final class ExploreCommand implements Callable<Integer> {
  private static final Duration REAL_TIME = Duration.ofSeconds(60);
  private static final long NEWS_EVERY_NANOS = 1_000_000_000L;

  private final Root root;

  @Parameters(
      index = "0",
      paramLabel = "TARGET[:VARIANT]",
      description = "What to test; see: faultline list targets.")
  private String what = "";

  @Option(
      names = "--workload",
      paramLabel = "ID",
      description =
          "What the clients do; see: faultline list workloads. Default: what suits the "
              + "target.")
  private @Nullable String workload;

  @Option(
      names = "--faults",
      paramLabel = "KIND",
      description =
          "Kinds of faults to choose from, separated by commas; or a profile, such as "
              + "standard; or none. See: faultline list faults. Default: all that the target "
              + "claims to withstand.")
  private @Nullable List<String> faults;

  @Option(
      names = "--expect",
      paramLabel = "PROPERTY",
      description =
          "A property that must hold although the target does not claim it; 'all' for "
              + "every property that the workload judges.")
  private List<String> expects = List.of();

  @Option(
      names = "-o",
      paramLabel = "KEY=VALUE",
      description =
          "An option of the target or the workload; 'faultline list TARGET' shows them "
              + "with their defaults.")
  private Map<String, String> options = new LinkedHashMap<>();

  @Option(names = "--time", paramLabel = "TIME", description = "How long to search. Default: 60s.")
  private @Nullable Duration time;

  @Option(
      names = "--schedules",
      paramLabel = "N",
      description = "Search this number of schedules, however long it takes, instead of --time.")
  private @Nullable Long schedules;

  @Option(
      names = "--length",
      paramLabel = "TIME",
      description = "Virtual time that each schedule takes. Default: what suits the target.")
  private @Nullable Duration length;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Number of nodes. Default: the target's own.")
  private int nodes;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      description = "Number of clients. Default: the workload's own.")
  private int concurrency;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Operations a second of virtual time, of all clients together. Default: the "
              + "workload's own.")
  private double rate;

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      description =
          "How faults are combined: best, mix, swarm, anchored, templates or pct. "
              + "Default: best.")
  private Strategy strategy = Strategy.BEST;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of the whole search. Default: 1.")
  private long seed = 1;

  @Option(names = "--workers", paramLabel = "N", description = "Number of threads. Default: 1.")
  private int workers = 1;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description =
          "Search only part I of N, such as 1/4, so that N machines can share a search; "
              + "'faultline merge' adds up their results. Default: 1/1.")
  private String shard = "1/1";

  @Option(names = "--json", description = "Print the summary as JSON.")
  private boolean json;

  ExploreCommand(Root root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    Request request =
        Request.builder(what)
            .workload(workload)
            .environment("sim")
            .faults(List.of())
            .expects(expects)
            .options(options)
            .time(length)
            .seed(seed)
            .nodes(nodes)
            .concurrency(concurrency)
            .rate(rate)
            .build();
    Shard part = Shard.parse("--shard", shard);
    if (workers < 1) {
      throw new EnvironmentException("--workers " + workers + ": give at least 1");
    }
    Trials trials = Trials.ofOwnLength(request);
    List<String> kinds = trials.kinds(faults);
    Campaign campaign =
        new Campaign(trials, kinds, strategy, seed, workers, part.part() - 1, part.of());
    try (Interruption interruption =
        Interruption.polled(root.terminal(), "shrinking and saving what was found so far")) {
      long start = System.nanoTime();
      search(campaign, start, interruption);
      int exit = report(trials, kinds, campaign, (System.nanoTime() - start) / 1e9);
      return interruption.requested() ? Interruption.EXIT : exit;
    }
  }

  private int report(Trials trials, List<String> kinds, Campaign campaign, double seconds) {
    Summary summary = campaign.summary();
    Findings findings = new Findings(trials, summary, campaign.firstFailures());
    ExploreText text = new ExploreText(root, trials.goals());
    if (root.terminal().errIsTerminal() && !root.quiet()) {
      root.terminal().err().println();
    }
    if (json) {
      root.terminal()
          .out()
          .print(Json.pretty(data(text.json(summary, seconds, findings), trials, kinds)));
    } else {
      root.terminal().out().print(text.text(summary, seconds, findings));
    }
    root.terminal().out().flush();
    return summary.findings().isEmpty() ? 0 : 1;
  }

  /** What was searched comes first: only parts of the same search can be merged. */
  private Map<String, @Nullable Object> data(
      Map<String, @Nullable Object> results, Trials trials, List<String> kinds) {
    Map<String, @Nullable Object> campaign = new LinkedHashMap<>();
    campaign.put("target", trials.base().targetName());
    campaign.put("workload", trials.base().workload());
    campaign.put("options", trials.base().options());
    campaign.put("kinds", kinds);
    campaign.put("strategy", strategy.word());
    campaign.put("seed", seed);
    campaign.put("length", Durations.format(trials.base().time()));
    campaign.put("rate", rate);
    if (nodes > 0 || concurrency > 0) {
      campaign.put("nodes", (long) nodes);
      campaign.put("concurrency", (long) concurrency);
    }
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    map.put("campaign", campaign);
    map.put("shard", Shard.parse("--shard", shard).toString());
    map.putAll(results);
    return map;
  }

  private void search(Campaign campaign, long start, Interruption interruption) {
    long end = start + (time == null ? REAL_TIME : time).toNanos();
    AtomicLong news = new AtomicLong(start);
    campaign.run(
        schedules == null ? Long.MAX_VALUE : schedules,
        () -> {
          long now = System.nanoTime();
          long last = news.get();
          if (!root.quiet() && now - last >= NEWS_EVERY_NANOS && news.compareAndSet(last, now)) {
            tell(campaign.pulse(), (now - start) / 1e9);
          }
          return interruption.requested() || (schedules == null && now >= end);
        });
  }

  private void tell(SearchProgress pulse, double seconds) {
    PrintStream err = root.terminal().err();
    err.print(
        (root.terminal().errIsTerminal() ? "\r" : "")
            + ExploreText.line(pulse, seconds)
            + (root.terminal().errIsTerminal() ? "" : "\n"));
    err.flush();
  }
}
