package dev.faultline.checker.objects;

import dev.faultline.checker.Checker;
import dev.faultline.checker.CheckerFactory;
import dev.faultline.checker.Property;
import dev.faultline.checker.model.Whole;
import dev.faultline.json.Json;
import dev.faultline.json.JsonView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Makes the checkers of this package. Four have parameters: {@code ids.unique} the {@code function}
 * that gives ids, {@code generate} unless given; {@code bank.total} the {@code total} of all
 * accounts, and whether balances may be {@code negative}, which is false unless given; {@code
 * projection.current} and {@code channel.no-delay} {@code boundNanos}, 10 s and 1 s unless given.
 */
public final class ObjectsFactory implements CheckerFactory {
  private static final Map<Property, Supplier<Checker>> PLAIN = new LinkedHashMap<>();

  static {
    PLAIN.put(Lost.SET, Lost::ofSets);
    PLAIN.put(SetPhantom.PROPERTY, SetPhantom::new);
    PLAIN.put(SetLinearizable.PROPERTY, SetLinearizable::new);
    PLAIN.put(CounterBounds.PROPERTY, CounterBounds::new);
    PLAIN.put(UniqueIds.PROPERTY, () -> new UniqueIds("generate"));
    PLAIN.put(QueueLost.PROPERTY, QueueLost::new);
    PLAIN.put(QueueElements.PHANTOM, QueueElements::phantom);
    PLAIN.put(QueueElements.DUPLICATE, QueueElements::duplicate);
    PLAIN.put(QueueOrder.FIFO, QueueOrder::fifo);
    PLAIN.put(QueueOrder.EMPTY, QueueOrder::empty);
    PLAIN.put(SagaOutcome.PROPERTY, SagaOutcome::new);
    PLAIN.put(EffectAtMostOnce.PROPERTY, EffectAtMostOnce::new);
    PLAIN.put(ProcessingLost.PROPERTY, ProcessingLost::new);
    PLAIN.put(Processed.DUPLICATE, Processed::duplicate);
    PLAIN.put(Processed.PHANTOM, Processed::phantom);
    PLAIN.put(ChannelOrder.PROPERTY, ChannelOrder::new);
    PLAIN.put(ChannelAnswers.PROPERTY, ChannelAnswers::new);
    PLAIN.put(BatchResults.PROPERTY, BatchResults::new);
    PLAIN.put(BatchOrder.PROPERTY, BatchOrder::new);
    numbered(Lost.LOG, Lost::ofLogs, Numbered::shown);
    numbered(LogOffsets.AGREEMENT, LogOffsets::agreement, Numbered::offsets);
    numbered(LogOffsets.ORDER, LogOffsets::order, Numbered::offsets);
    numbered(LogReads.PHANTOM, LogReads::phantom, Numbered::shown);
    numbered(LogReads.DUPLICATE, LogReads::duplicate, Numbered::shown);
    numbered(LogReads.HOLE, LogReads::hole, Numbered::offsets);
    numbered(LogPrefix.PROPERTY, LogPrefix::checker, Numbered::shown);
    numbered(CompactionFaithful.PROPERTY, CompactionFaithful::checker, Numbered::offsets);
    numbered(CompactionLatest.PROPERTY, CompactionLatest::checker, Numbered::offsets);
    numbered(EventVersions.PROPERTY, EventVersions::checker, Numbered::versions);
    numbered(EventState.PROPERTY, EventState::checker, Numbered::versions);
    numbered(Projection.FAITHFUL, Projection::faithful, Numbered::positions);
    numbered(Projection.POSITION, Projection::position, Numbered::positions);
    numbered(ViewLag.PROPERTY, () -> new ViewLag(ViewLag.USUAL_BOUND), Numbered::positions);
    numbered(WatchStream.ORDER, WatchStream::order, Numbered::revisions);
    numbered(WatchStream.GAP, WatchStream::gap, Numbered::revisions);
    numbered(WatchStream.FAITHFUL, WatchStream::faithful, Numbered::revisions);
    numbered(WatchRevisions.PROPERTY, WatchRevisions::new, Numbered::revisions);
    numbered(WatchCompaction.PROPERTY, WatchCompaction::new, WatchCompaction::revisions);
  }

  private static void numbered(Property property, Supplier<Checker> rule, Numbered.Places places) {
    PLAIN.put(property, () -> new Numbered(rule.get(), places));
  }

  @Override
  public List<Property> properties() {
    List<Property> all = new ArrayList<>(PLAIN.keySet());
    all.add(BankTotal.PROPERTY);
    all.add(ChannelDelay.PROPERTY);
    return List.copyOf(all);
  }

  @Override
  public Checker create(String property, JsonView params) {
    if (property.equals(BankTotal.PROPERTY.id())) {
      params.only(Set.of("total", "negative"));
      JsonView negative = params.find("negative");
      JsonView total = params.find("total");
      return new BankTotal(
          total == null ? null : whole(total), negative != null && negative.bool());
    }
    if (property.equals(UniqueIds.PROPERTY.id()) && params.find("function") != null) {
      params.only(Set.of("function"));
      return new UniqueIds(params.get("function").string());
    }
    if (property.equals(ViewLag.PROPERTY.id())) {
      params.only(Set.of("boundNanos"));
      JsonView bound = params.find("boundNanos");
      long nanos = bound == null ? ViewLag.USUAL_BOUND : bound.integer();
      return new Numbered(new ViewLag(nanos), Numbered::positions);
    }
    if (property.equals(ChannelDelay.PROPERTY.id())) {
      params.only(Set.of("boundNanos"));
      JsonView bound = params.find("boundNanos");
      return ChannelDelay.checker(bound == null ? ChannelDelay.USUAL_BOUND : bound.integer());
    }
    params.only(Set.of());
    for (Map.Entry<Property, Supplier<Checker>> e : PLAIN.entrySet()) {
      if (e.getKey().id().equals(property)) {
        return e.getValue().get();
      }
    }
    throw params.error("no property '" + property + "' here");
  }

  private static Number whole(JsonView view) {
    Number n = Whole.of(view.value());
    if (n == null) {
      throw view.error("expected a whole number, found " + Json.write(view.value()));
    }
    return n;
  }
}
