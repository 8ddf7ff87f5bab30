package dev.faultline.cli.suite;

import dev.faultline.cli.suite.SuiteFile.Group;
import dev.faultline.harness.EnvironmentException;
import dev.faultline.harness.VirtualTime;
import dev.faultline.harness.campaign.Shard;
import dev.faultline.harness.plan.Catalog;
import dev.faultline.harness.plan.Request;
import dev.faultline.harness.run.Experiment;
import dev.faultline.harness.run.Progress;
import dev.faultline.harness.run.RunFiles;
import dev.faultline.harness.run.Workers;
import dev.faultline.json.Json;
import dev.faultline.json.JsonView;
import dev.faultline.service.file.ServiceFile;
import dev.faultline.spec.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the runs of a suite, each in a directory of its own whose name tells what it is. A
 * run that is there with its verdict is not made again, so that a suite that was stopped goes on.
 */
public final class Suite implements AutoCloseable {
  private static final String VERDICT = "verdict.json";

  /** A run that is to be made. */
  private record Planned(RunSpec spec, String faults, Path dir) {}

  private final List<Planned> planned = new ArrayList<>();
  private final List<ServiceFile.Registered> services = new ArrayList<>();
  private final Path dir;

  /**
   * Plans all runs, so that a mistake in the file shows before the first one begins.
   *
   * @param dir of the suite, which may hold runs of an earlier start
   * @param shard the part of the runs to make
   */
  public Suite(SuiteFile file, Path dir, Shard shard) {
    this.dir = dir;
    try {
      file.groups().forEach(this::plan);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
    List<Planned> all = List.copyOf(planned);
    planned.clear();
    for (long i = shard.part() - 1; i < all.size(); i += shard.of()) {
      planned.add(all.get((int) i));
    }
  }

  private void plan(Group group) {
    for (String target : group.targets()) {
      plan(group, target, spec -> spec);
    }
    for (Path path : group.services()) {
      ServiceFile service = ServiceFile.read(path);
      ServiceFile.Registered registered = service.register(service.name());
      services.add(registered);
      plan(group, registered.id(), spec -> spec.describedBy(service.record()));
    }
  }

  private interface Described {
    RunSpec by(RunSpec spec);
  }

  private void plan(Group group, String target, Described described) {
    List<@Nullable String> workloads = new ArrayList<>(group.workloads());
    List<@Nullable String> faults = new ArrayList<>(group.faults());
    if (workloads.isEmpty()) {
      workloads.add(null);
    }
    if (faults.isEmpty()) {
      faults.add(null);
    }
    boolean service = !group.services().isEmpty();
    for (String workload : workloads) {
      for (String kinds : faults) {
        for (long seed : group.seeds()) {
          RunSpec spec =
              Experiment.plan(
                  Request.builder(target)
                      .workload(workload)
                      .environment(group.environment())
                      .faults(kinds == null ? null : List.of(kinds))
                      .expects(
                          group.expects().isEmpty() && service ? List.of("all") : group.expects())
                      .options(group.options())
                      .time(group.time())
                      .seed(seed)
                      .build());
          add(described.by(spec), kinds == null ? "default" : kinds);
        }
      }
    }
  }

  private void add(RunSpec spec, String faults) {
    String name =
        String.join(
                "-",
                spec.targetName(),
                spec.workload(),
                spec.environment(),
                faults,
                Long.toString(spec.seed()))
            .replaceAll("[^\\p{L}\\p{N}.-]+", "-");
    String free = name;
    for (int i = 2; taken(free); i++) {
      free = name + "-" + i;
    }
    planned.add(new Planned(spec.withId(free), faults, dir.resolve(free)));
  }

  private boolean taken(String name) {
    return planned.stream().anyMatch(p -> p.dir.endsWith(name));
  }

  /** How many runs there are. */
  public int size() {
    return planned.size();
  }

  /**
   * How many runs the machine can make at once: as many as it has processors in simulation, half as
   * many in real time, where a run has processes of its own.
   */
  public int atOnce() {
    int processors = Runtime.getRuntime().availableProcessors();
    boolean simulated =
        planned.stream()
            .allMatch(p -> Catalog.environment(p.spec.environment()) instanceof VirtualTime);
    return simulated ? processors : Math.max(1, processors / 2);
  }

  /**
   * Makes the runs.
   *
   * @param parallel how many at once
   * @param done told of each when it is over, on any thread
   * @return what came of them, in the file's order
   */
  public List<SuiteRun> run(int parallel, Consumer<SuiteRun> done) {
    try {
      return Workers.map(
          parallel,
          planned,
          one -> {
            SuiteRun run = run(one);
            done.accept(run);
            return run;
          });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("interrupted; start it again with --out " + dir, e);
    }
  }

  private static SuiteRun run(Planned one) {
    if (!isDone(one)) {
      RunFiles.deleteRun(one.dir);
      var unused = Experiment.run(one.spec, one.dir, Progress.NONE);
    }
    return SuiteRun.of(one.spec, one.faults, one.dir, json(one.dir.resolve(VERDICT)));
  }

  /** Whether a directory has the verdict of the same run, whatever versions it was made with. */
  private static boolean isDone(Planned one) {
    if (!Files.exists(one.dir.resolve(VERDICT))) {
      return false;
    }
    RunSpec made = Experiment.load(one.dir);
    String wanted = Json.write(one.spec.withVersions(made.versions()).toJson());
    return RunSpec.fromJson(JsonView.parse(one.spec.id(), wanted)).equals(made);
  }

  private static JsonView json(Path file) {
    try {
      return JsonView.parse(file.toString(), Files.readString(file));
    } catch (IOException e) {
      throw new EnvironmentException(file + ": no readable verdict: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    services.forEach(ServiceFile.Registered::close);
  }
}
