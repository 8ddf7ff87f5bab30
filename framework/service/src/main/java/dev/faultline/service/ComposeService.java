package dev.faultline.service;

import dev.faultline.harness.Deployment.Extras;
import dev.faultline.harness.Deployment.Image;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One service of a Compose file. */
record ComposeService(Path file, String name, Map<String, Object> settings) {
  private static final Set<String> READ =
      Set.of(
          "image",
          "command",
          "entrypoint",
          "environment",
          "env_file",
          "ports",
          "expose",
          "volumes",
          "depends_on");

  /** Faultline itself starts what has ended, asks for readiness, and connects all services. */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of(
          "build",
          "container_name",
          "healthcheck",
          "hostname",
          "labels",
          "logging",
          "networks",
          "platform",
          "pull_policy",
          "restart",
          "stop_grace_period");

  private static final Pattern WORD =
      Pattern.compile("(?:[^\\s\"'\\\\]|\\\\.|\"(?:[^\"\\\\]|\\\\.)*\"|'[^']*')+");
  private static final Pattern QUOTED =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|\\\\(.)");

  ComposeService {
    for (String key : settings.keySet()) {
      if (!READ.contains(key) && !WITHOUT_EFFECT.contains(key) && !key.startsWith("x-")) {
        throw new IllegalArgumentException(
            "%s, service %s: '%s' is not supported; start such containers yourself, and use Service.container or Service.endpoint"
                .formatted(file, name, key));
      }
    }
    if (!settings.containsKey("image")) {
      throw wrong(
          file,
          name,
          "it has no 'image'; build one with 'docker compose build', and name it there");
    }
    if (!name.matches("[A-Za-z][A-Za-z0-9-]*")) {
      throw wrong(file, name, "its name has to be letters, digits and dashes");
    }
  }

  /** The ports that the file makes reachable from outside, inside the container. */
  List<Integer> published() {
    return list("ports").stream().map(this::port).toList();
  }

  /** The services that have to be ready before this one is started. */
  List<String> after() {
    return settings.get("depends_on") instanceof Map<?, ?> map
        ? map.keySet().stream().map(String::valueOf).toList()
        : list("depends_on").stream().map(String::valueOf).toList();
  }

  /**
   * Its container. Faults of disks hit its first volume.
   *
   * @param client whether clients use it, at the first port that it publishes
   */
  Image launch(boolean client) {
    Set<Integer> ports = new LinkedHashSet<>(published());
    if (client && ports.isEmpty()) {
      throw wrong("clients are to use it, and it has no 'ports'");
    }
    list("expose").forEach(exposed -> ports.add(port(exposed)));
    Map<String, String> mounts = new LinkedHashMap<>();
    List<String> volumes = new ArrayList<>();
    list("volumes").forEach(volume -> volume(volume, mounts, volumes));
    return Image.foreign(
            text("image"),
            words("command"),
            environment(),
            ports.isEmpty() ? 0 : ports.iterator().next(),
            List.copyOf(ports))
        .with(new Extras(words("entrypoint"), mounts, volumes, after()))
        .storing(volumes.isEmpty() ? "" : volumes.getFirst());
  }

  private int port(Object value) {
    Object target = value instanceof Map<?, ?> map ? map.get("target") : value;
    String text = String.valueOf(target).replaceFirst("/tcp$", "");
    String inside = text.substring(text.lastIndexOf(':') + 1);
    if (!inside.matches("\\d{1,5}")) {
      throw wrong("the port '" + value + "' is not supported; name single TCP ports");
    }
    return Integer.parseInt(inside);
  }

  private Map<String, String> environment() {
    Map<String, String> all = new TreeMap<>();
    for (Object more : list("env_file")) {
      all.putAll(ComposeVariables.read(beside(String.valueOf(more))));
    }
    if (settings.get("environment") instanceof Map<?, ?> map) {
      map.forEach((key, value) -> all.put(String.valueOf(key), value == null ? "" : "" + value));
      return all;
    }
    for (Object line : list("environment")) {
      String[] parts = String.valueOf(line).split("=", 2);
      String own = System.getenv(parts[0]);
      all.put(parts[0], parts.length == 2 ? parts[1] : own == null ? "" : own);
    }
    return all;
  }

  private void volume(Object value, Map<String, String> mounts, List<String> volumes) {
    if (value instanceof Map<?, ?> map) {
      String readOnly = Boolean.TRUE.equals(map.get("read_only")) ? ":ro" : "";
      switch (String.valueOf(map.get("type"))) {
        case "bind" ->
            mounts.put(map.get("target") + readOnly, beside("" + map.get("source")).toString());
        case "volume" -> volumes.add(String.valueOf(map.get("target")));
        default -> throw wrong("the volume " + map + " is not supported; use type bind or volume");
      }
      return;
    }
    String[] parts = String.valueOf(value).split(":", -1);
    if (parts.length == 1) {
      volumes.add(parts[0]);
    } else if (parts[0].matches("[./~].*")) {
      boolean readOnly = parts.length > 2 && parts[2].contains("ro");
      mounts.put(parts[1] + (readOnly ? ":ro" : ""), beside(parts[0]).toString());
    } else {
      volumes.add(parts[1]);
    }
  }

  private Path beside(String path) {
    String home =
        path.startsWith("~/") ? System.getProperty("user.home") + path.substring(1) : path;
    return file.toAbsolutePath().resolveSibling(home).normalize();
  }

  private String text(String key) {
    return String.valueOf(settings.get(key));
  }

  private List<?> list(String key) {
    Object value = settings.get(key);
    return value instanceof List<?> list
        ? list
        : value == null || "".equals(value) ? List.of() : List.of(value);
  }

  /** A list, or a line as a shell takes it apart. */
  private List<String> words(String key) {
    @Nullable Object value = settings.get(key);
    if (!(value instanceof String line)) {
      return list(key).stream().map(String::valueOf).toList();
    }
    return WORD.matcher(line)
        .results()
        .map(word ->
            QUOTED
                .matcher(word.group())
                .replaceAll(found ->
                    Matcher.quoteReplacement(
                        found.group(1) != null
                            ? found.group(1).replaceAll("\\\\(.)", "$1")
                            : found.group(2) != null ? found.group(2) : found.group(3))))
        .toList();
  }

  private IllegalArgumentException wrong(String problem) {
    return wrong(file, name, problem);
  }

  private static IllegalArgumentException wrong(Path file, String name, String problem) {
    return new IllegalArgumentException("%s, service %s: %s".formatted(file, name, problem));
  }
}
