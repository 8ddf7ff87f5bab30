package dev.faultline.cli;

import dev.faultline.harness.Target;
import dev.faultline.harness.plan.Catalog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code docs/patterns.md}: each pattern with the commands that show its promise kept and broken.
 */
final class PatternsPage {
  private static final String HEAD =
      """
      # Patterns

      Each row is a pattern of distributed systems, implemented by one of Faultline's targets. The first command
      tests the correct implementation, the second a variant with one defect, which breaks the property beside it.
      The case study is about a small simulated run of that variant. [targets.md](targets.md) has all variants, and
      [checkers.md](checkers.md) the exact rules. `./faultline list patterns --markdown` prints this page; a test
      compares the two.

      | pattern | what it promises | kept | broken | property | recorded | read more |
      | --- | --- | --- | --- | --- | --- | --- |
      """;

  private static final String TAIL =
      """

      The links lead to the pattern's page in
      [The Compendium of Distributed Systems](https://github.com/deepaucksharma/DStudio).
      """;

  private static final String SITE =
      "https://github.com/deepaucksharma/DStudio/blob/main/docs/pattern-library/";

  /** Of each pattern, the pages of the compendium that it belongs to. */
  private static final String PAGES =
      """
      Byzantine Fault Tolerance | coordination/consensus
      CQRS | data-management/cqrs
      Consensus | coordination/consensus
      Deduplication | data-management/deduplication
      Emergent Leader | coordination/emergent-leader
      Event Sourcing | data-management/event-sourcing
      Event Streaming | architecture/event-streaming
      Generation Clock | coordination/generation-clock
      Heartbeat | resilience/heartbeat
      High-Water Mark | coordination/low-high-water-marks
      Hybrid Logical Clocks | coordination/hlc
      Leader Election | coordination/leader-election
      Lease | coordination/lease
      Log Replication | coordination/leader-follower
      Replication | coordination/leader-follower, scaling/geo-replication
      Request Batching | scaling/request-batching
      Saga | data-management/saga
      Segmented Log | data-management/segmented-log
      Single-Socket Channel | communication/grpc, communication/websocket
      Snapshotting | data-management/event-sourcing
      State Watch | coordination/state-watch
      Two-Phase Commit | coordination/two-phase-commit
      Valet Key | architecture/valet-key
      """;

  private PatternsPage() {}

  /**
   * A pattern.
   *
   * @param kept arguments of {@code faultline run} that show the promise kept
   * @param broken those that show it broken
   */
  record Row(
      String pattern,
      String promise,
      String kept,
      String broken,
      String property,
      List<String> pages) {
    Map<String, @Nullable Object> json() {
      Map<String, @Nullable Object> map = Section.pair("pattern", pattern, promise);
      map.put("kept", kept);
      map.put("broken", broken);
      map.put("property", property);
      map.put("pages", pages);
      return map;
    }
  }

  /** All patterns that targets demonstrate, by name. */
  static List<Row> rows() {
    Map<String, List<String>> pages = pages();
    List<Row> rows = new ArrayList<>();
    for (Target target : Catalog.targets()) {
      for (Target.Demonstration shown : target.demonstrations()) {
        Target.Variant variant = Catalog.variant(target, shown.variant());
        String workload = variant.workload() == null ? "" : " --workload " + variant.workload();
        rows.add(
            new Row(
                shown.pattern(),
                shown.promise(),
                target.id() + workload,
                target.id() + ":" + variant.name(),
                shown.property(),
                Objects.requireNonNullElse(pages.get(shown.pattern()), List.of())));
      }
    }
    rows.sort(Comparator.comparing(Row::pattern));
    return List.copyOf(rows);
  }

  private static Map<String, List<String>> pages() {
    Map<String, List<String>> pages = new LinkedHashMap<>();
    PAGES
        .lines()
        .map(line -> line.split(" \\| ", 2))
        .forEach(parts ->
            pages.put(
                parts[0],
                List.of(parts[1].split(", ")).stream().map(page -> SITE + page + ".md").toList()));
    return pages;
  }

  static String text() {
    StringBuilder page = new StringBuilder(HEAD);
    for (Row row : rows()) {
      page.append(
          "| %s | %s | `./faultline run %s` | `./faultline run %s` | `%s` | [case study](%s) | %s |\n"
              .formatted(
                  row.pattern(),
                  row.promise(),
                  row.kept(),
                  row.broken(),
                  row.property(),
                  "examples/%s/case-study.md".formatted(row.broken().replace(':', '-')),
                  String.join(", ", row.pages().stream().map(PatternsPage::link).toList())));
    }
    return page.append(TAIL).toString();
  }

  private static String link(String page) {
    String name = page.substring(page.lastIndexOf('/') + 1, page.length() - ".md".length());
    return "[%s](%s)".formatted(name, page);
  }
}
