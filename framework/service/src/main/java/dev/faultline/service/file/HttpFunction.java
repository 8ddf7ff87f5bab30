package dev.faultline.service.file;

import dev.faultline.json.Json;
import dev.faultline.json.JsonException;
import dev.faultline.service.NotAppliedException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A function as an HTTP request, and what its answers mean.
 *
 * @param path with words in braces, as headers and body have them
 * @param success statuses of an operation that was done; empty for all from 200 to 299
 * @param none statuses that mean that there is nothing
 * @param noneTexts values that mean the same
 * @param refused statuses of an operation that certainly was not done
 * @param value where in an answer the value stands, as a JSON pointer; null for the whole body
 */
record HttpFunction(
    Offer.Function function,
    String method,
    String path,
    Map<String, String> headers,
    String body,
    Set<Integer> success,
    Set<Integer> none,
    Set<String> noneTexts,
    Set<Integer> refused,
    @Nullable String value) {
  private static final Pattern REQUEST =
      Pattern.compile("(?i)(GET|PUT|POST|PATCH|DELETE)\\s+(/\\S*)");
  private static final Pattern WORD = Pattern.compile("\\{([A-Za-z]\\w*)}");
  private static final String TYPE = "Content-Type";
  private static final int NOT_FOUND = 404;

  /** Reads the description of a function; a text is its request. */
  static HttpFunction of(Offer.Function function, YamlView described) {
    if (described.isText()) {
      return of(function, described, Map.of("request", described));
    }
    Map<String, YamlView> members =
        described.members(
            function.answers() != Offer.Answers.NOTHING
                ? List.of("request", "headers", "body", "status", "value", "none", "refused")
                : List.of("request", "headers", "body", "status", "refused"));
    return of(function, described, members);
  }

  private static HttpFunction of(
      Offer.Function function, YamlView described, Map<String, YamlView> members) {
    YamlView request = members.get("request");
    if (request == null) {
      throw described.error("it needs a request, such as 'request: GET /{key}'");
    }
    Matcher line = REQUEST.matcher(request.text().strip());
    if (!line.matches()) {
      throw request.error(
          "want a method and a path, such as GET /{key}, found '%s'".formatted(request.text()));
    }
    Map<String, String> headers = new LinkedHashMap<>();
    String body = "";
    YamlView content = members.get("body");
    if (content != null) {
      boolean structure = content.isObject() || content.isList();
      body = structure ? content.json() : content.textOrEmpty();
      if (structure || body.startsWith("{\"") || body.equals("{txn}")) {
        headers.put(TYPE, "application/json");
      }
    }
    YamlView given = members.get("headers");
    if (given != null) {
      given.anyMembers().forEach((name, text) -> headers.put(name, text.textOrEmpty()));
    }
    Set<Integer> none = new TreeSet<>();
    Set<String> noneTexts = new TreeSet<>();
    YamlView nothing = members.get("none");
    if (nothing == null) {
      none.add(NOT_FOUND);
    } else {
      for (YamlView one : nothing.list()) {
        if (one.isPlain() && one.textOrEmpty().matches("\\d{3}")) {
          none.add(one.number(100, 599));
        } else {
          noneTexts.add(one.textOrEmpty());
        }
      }
    }
    YamlView value = members.get("value");
    if (value != null && !value.text().startsWith("/")) {
      throw value.error(
          "want a JSON pointer, such as /value for the member 'value', found '%s'; leave it out if"
                  .formatted(value.text())
              + " the whole body is the value");
    }
    HttpFunction read =
        new HttpFunction(
            function,
            String.valueOf(line.group(1)).toUpperCase(Locale.ROOT),
            String.valueOf(line.group(2)),
            headers,
            body,
            statuses(members.get("status")),
            none,
            noneTexts,
            statuses(members.get("refused")),
            value == null ? null : value.text());
    read.check(request);
    return read;
  }

  private static Set<Integer> statuses(@Nullable YamlView given) {
    Set<Integer> statuses = new TreeSet<>();
    if (given != null) {
      given.list().forEach(one -> statuses.add(one.number(100, 599)));
    }
    return statuses;
  }

  /** Each object needs a name of its own, since a run uses several and every run new ones. */
  private void check(YamlView request) {
    String all = path + body + headers.values();
    String subject = "{" + function.subject().name() + "}";
    if (function.subject().equals(Offer.STEPS)
        && (path.contains(subject)
            || !body.contains(subject)
            || body.contains('"' + subject + '"'))) {
      throw request.error(
          "{txn} is a JSON list; send it in the body only, as in 'body: {\"steps\": {txn}}'");
    }
    if (!all.contains(subject)) {
      throw request.error(
          "nothing says which object is meant; put "
              + subject
              + " into the path or the body, since each run uses several, all of them new");
    }
    Map<String, Object> some = new LinkedHashMap<>();
    some.put(function.subject().name(), "k");
    for (Offer.Argument argument : function.arguments()) {
      String place = "{" + argument.name() + "}";
      if (!all.contains(place)) {
        throw request.error(
            "'%s' has to send %s; put it into the path, or add 'body: \"%s\"'"
                .formatted(function.name(), place, place));
      }
      some.put(argument.name(), 1L);
    }
    Matcher word = WORD.matcher(path);
    while (word.find()) {
      if (!some.containsKey(String.valueOf(word.group(1)))) {
        throw request.error(
            "%s in the path stands for nothing; there are: {%s}"
                .formatted(word.group(), String.join("}, {", some.keySet())));
      }
    }
    try {
      HttpRequest unused = request("http://localhost", some);
    } catch (IllegalArgumentException e) {
      throw request.error("it cannot be sent: " + e.getMessage());
    }
  }

  /** The request with these arguments. */
  HttpRequest request(String server, Map<String, Object> arguments) {
    HttpRequest.BodyPublisher content =
        body.isEmpty()
            ? HttpRequest.BodyPublishers.noBody()
            : HttpRequest.BodyPublishers.ofString(filled(body, arguments));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server + filled(path, arguments)))
            .method(method, content);
    headers.forEach((name, text) -> request.header(name, filled(text, arguments)));
    return request.build();
  }

  /** Other braces stay as they are, since they may be JSON. */
  private static String filled(String text, Map<String, Object> arguments) {
    return WORD.matcher(text)
        .replaceAll(word -> {
          Object value = arguments.get(word.group(1));
          return Matcher.quoteReplacement(value == null ? word.group() : Calls.text(value));
        });
  }

  /**
   * What an answer means.
   *
   * @return the value; null if there is none
   * @throws NotAppliedException if the operation was not done
   * @throws IOException if that is not known
   */
  @Nullable Object answer(HttpResponse<String> response) throws IOException {
    int status = response.statusCode();
    boolean answers =
        switch (function.answers()) {
          case NOTHING -> false;
          case MAYBE -> value != null;
          case VALUE -> true;
        };
    if (answers && none.contains(status)) {
      return null;
    }
    if (refused.contains(status)) {
      throw new NotAppliedException("status " + status);
    }
    if (success.isEmpty() ? status / 100 != 2 : !success.contains(status)) {
      String text = Answer.quote(response.body());
      throw new UnclearAnswerException("status " + status + (text.isEmpty() ? "" : ": " + text));
    }
    if (!answers) {
      return null;
    }
    Object found = value == null ? whole(response.body()) : at(value, response.body());
    if (value == null && found instanceof Map<?, ?> map && !map.isEmpty()) {
      throw new UnclearAnswerException(
          "the answer is an object: %s; say where in it the value stands, such as 'value: /%s'"
              .formatted(Answer.quote(response.body()), map.keySet().iterator().next()));
    }
    return found == null || noneTexts.contains(found.toString()) ? null : found;
  }

  /** JSON where it is some, since a list or a quoted number may be the whole answer. */
  private static @Nullable Object whole(String body) {
    try {
      return Json.read(body);
    } catch (JsonException text) {
      return body.strip();
    }
  }

  /** The value at a JSON pointer (RFC 6901). */
  private static @Nullable Object at(String pointer, String body) throws IOException {
    Object place;
    try {
      place = Json.read(body);
    } catch (JsonException e) {
      throw new UnclearAnswerException("the answer is not JSON: " + Answer.quote(body));
    }
    for (String step : pointer.substring(1).split("/", -1)) {
      String name = step.replace("~1", "/").replace("~0", "~");
      if (place instanceof Map<?, ?> map && map.containsKey(name)) {
        place = map.get(name);
      } else if (place instanceof List<?> list
          && name.matches("\\d{1,9}")
          && Integer.parseInt(name) < list.size()) {
        place = list.get(Integer.parseInt(name));
      } else {
        throw new UnclearAnswerException("no " + pointer + " in the answer " + Answer.quote(body));
      }
    }
    return place;
  }
}
