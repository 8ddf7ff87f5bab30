package dev.faultline.checker;

import dev.faultline.checker.FileJudge.Judged;
import dev.faultline.checker.model.Models;
import dev.faultline.history.History;
import dev.faultline.history.Operation;
import dev.faultline.history.formats.Choices;
import dev.faultline.history.formats.Imported;
import dev.faultline.history.formats.Meaning;
import dev.faultline.history.formats.Meaning.Weaker;
import dev.faultline.history.formats.Written;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges a file by what its format and content mean: the property and model that the importer found
 * unless somebody names others, and what an object held at first. Where the operations fit several
 * objects, the history is broken only if it is none of them. A history in which nothing could have
 * been seen is never valid.
 *
 * @param history what was judged: what was read, and perhaps first values written before it
 * @param property what it was judged by
 * @param params of the checker, its model among them
 * @param verdict what came of it
 * @param notes how the file was understood, one sentence each
 * @param nothing whether the verdict is unknown because nothing was there to judge
 * @param remark what a stricter reading of the same file would say; null if there is none
 */
public record ImportedCheck(
    History history,
    String property,
    Map<String, @Nullable Object> params,
    Verdict verdict,
    List<String> notes,
    boolean nothing,
    @Nullable String remark) {
  private static final String MODEL = FileJudge.MODEL;
  private static final String TOTAL = "total";

  /**
   * A judgement of something, without a remark.
   *
   * @deprecated use the constructor with all components
   */
  @Deprecated
  public ImportedCheck(
      History history,
      String property,
      Map<String, @Nullable Object> params,
      Verdict verdict,
      List<String> notes) {
    this(history, property, params, verdict, notes, false, null);
  }

  /**
   * Judges what was read by what it is about.
   *
   * @param params what somebody named: {@code model}, parameters of it, and {@link Choices}
   * @param budget makes the budget of one check
   * @throws dev.faultline.json.JsonException if there is no such model, or a parameter is wrong
   */
  public static ImportedCheck of(
      Imported imported, Map<String, ? extends @Nullable Object> params, Supplier<Budget> budget) {
    return of(imported, null, params, budget);
  }

  /**
   * Judges what was read by a property.
   *
   * @param property id of the property; null for that which the file is about
   * @param params of the property, such as {@code model}, and {@link Choices}
   * @param budget makes the budget of one check
   * @throws dev.faultline.json.JsonException if there is no such property or model, or a parameter
   *     is wrong
   */
  public static ImportedCheck of(
      Imported imported,
      @Nullable String property,
      Map<String, ? extends @Nullable Object> params,
      Supplier<Budget> budget) {
    return of(imported, property, params, budget, Checkers::create);
  }

  /** Makes the checker of a property, as {@link Checkers#create} does. */
  public interface CheckerSource {
    Checker create(String property, Map<String, @Nullable Object> params);
  }

  /** The same with other checkers for all properties but isolation, such as distributed ones. */
  public static ImportedCheck of(
      Imported imported,
      @Nullable String property,
      Map<String, ? extends @Nullable Object> params,
      Supplier<Budget> budget,
      CheckerSource checkers) {
    Choices choices = Choices.of(params);
    Map<String, @Nullable Object> others = Choices.others(params);
    Imported read = choices.on(imported);
    ImportedCheck one = new FileCheck(read, budget, checkers).by(property, others);
    if (!read.meaning().keysUnclear()) {
      return one;
    }
    ImportedCheck many =
        new FileCheck(choices.keyed(true).on(imported), budget, checkers).by(property, others);
    if (many.verdict.getClass().equals(one.verdict.getClass())) {
      return one;
    }
    String why =
        "it is unclear whether its values [key value] are of one object or of one for each key";
    return one.but(
        new Verdict.Unknown(
            "%s; as one it is %s, by key %s".formatted(why, one.word(), many.word()),
            "say so with --param keyed=no or keyed=yes"));
  }

  private String word() {
    return switch (verdict) {
      case Verdict.Valid v -> "valid";
      case Verdict.Invalid i -> "invalid";
      case Verdict.Unknown u -> "unknown";
    };
  }

  private ImportedCheck but(Verdict other) {
    return new ImportedCheck(history, property, params, other, notes, false, null);
  }

  private ImportedCheck remarked(String text) {
    return new ImportedCheck(history, property, params, verdict, notes, nothing, text);
  }

  /** One understanding of a file, and how it is judged. */
  private static final class FileCheck {
    private final Imported read;
    private final Meaning meaning;
    private final FileJudge judge;
    private final Supplier<Budget> budget;

    FileCheck(Imported read, Supplier<Budget> budget, CheckerSource checkers) {
      this.read = read;
      this.meaning = read.meaning();
      this.budget = budget;
      this.judge = new FileJudge(budget, checkers);
    }

    ImportedCheck by(@Nullable String named, Map<String, @Nullable Object> params) {
      boolean model = params.containsKey(MODEL);
      String property = named != null ? named : model ? Meaning.LINEARIZABLE : meaning.property();
      if (property.equals(Meaning.ISOLATION)) {
        return ImportedIsolation.check(read.asTransactions(), params, budget.get());
      }
      if (meaning.format().transactions()) {
        return undecided(
            property,
            "this format has transactions without times",
            "judge it with --isolation LEVEL");
      }
      boolean guessed = property.equals(Meaning.LINEARIZABLE) && !model;
      Map<String, @Nullable Object> all = new LinkedHashMap<>();
      if (property.equals(Meaning.LINEARIZABLE) || property.equals("sequential")) {
        String fits = guessed ? meaning.model() : weakestModel();
        if (fits == null && !model) {
          return undecided(
              property,
              "the operations fit no one model",
              "name one with --model: " + String.join(", ", models()));
        }
        all.put(MODEL, fits);
      }
      if (!model || Objects.equals(params.get(MODEL), meaning.model())) {
        if (property.equals(meaning.property())) {
          all.putAll(meaning.params());
        }
      }
      all.putAll(params);
      if (guessed && !meaning.weaker().isEmpty()) {
        return fromTheWeakest(all);
      }
      ImportedCheck check = checked(judge.judge(read.history(), meaning.starts(), property, all));
      boolean alone = check.verdict instanceof Verdict.Valid valid && valid.examined() == 1;
      return alone && all.containsKey(TOTAL) && !params.containsKey(TOTAL)
          ? check.remarked(
              "of the total nothing is proven, as it is that of the only read; --param total= says"
                  + " what is right")
          : check;
    }

    private static List<String> models() {
      List<String> ids = new ArrayList<>(List.of("register", "cas-register", "mutex"));
      ids.addAll(Models.ids());
      return ids;
    }

    /** The model that asks for the least, of those that the functions fit. */
    private @Nullable String weakestModel() {
      String model = meaning.model();
      for (Weaker weaker : meaning.weaker()) {
        model = weaker.implied() && weaker.model() != null ? weaker.model() : model;
      }
      return model;
    }

    /** Broken is what breaks the weakest; beyond that it is told what more holds. */
    private ImportedCheck fromTheWeakest(Map<String, @Nullable Object> params) {
      List<Weaker> implied = meaning.weaker().stream().filter(Weaker::implied).toList();
      ImportedCheck best = null;
      String next = null;
      for (int i = implied.size() - 1; i >= 0; i--) {
        Weaker weaker = implied.get(i);
        ImportedCheck check = by(weaker);
        if (check.verdict instanceof Verdict.Invalid) {
          return best != null && best.verdict instanceof Verdict.Valid
              ? best.remarked(String.valueOf(next))
              : check;
        }
        best = check.verdict instanceof Verdict.Valid || best == null ? check : best;
        next = weaker.broken();
      }
      ImportedCheck strict =
          checked(judge.judge(read.history(), meaning.starts(), Meaning.LINEARIZABLE, params));
      if (strict.verdict instanceof Verdict.Valid || strict.nothing) {
        return strict;
      }
      if (strict.verdict instanceof Verdict.Invalid) {
        for (Weaker other : meaning.weaker()) {
          ImportedCheck check = other.implied() ? strict : by(other);
          if (check.verdict instanceof Verdict.Valid) {
            return check.remarked(other.broken());
          }
        }
      }
      if (best == null || best.nothing) {
        return strict;
      }
      String model = String.valueOf(meaning.model());
      if (best.verdict instanceof Verdict.Valid) {
        return strict.verdict instanceof Verdict.Invalid
            ? best.remarked(String.valueOf(next))
            : best.remarked("whether it is a %s as well was not decided".formatted(model));
      }
      return strict.verdict instanceof Verdict.Invalid
              && best.verdict instanceof Verdict.Unknown unknown
          ? best.but(
              new Verdict.Unknown(
                  "%s; and %s".formatted(next, unknown.reason()),
                  "choose with --model, or " + unknown.remedy()))
          : strict;
    }

    private ImportedCheck by(Weaker weaker) {
      History history = weaker.renamed(read.history());
      Map<String, @Nullable Object> params = new LinkedHashMap<>();
      if (weaker.model() != null) {
        params.put(MODEL, weaker.model());
      }
      List<Judged> all = new ArrayList<>();
      for (String property : weaker.properties()) {
        Judged judged = judge.judge(history, meaning.starts(), property, params);
        if (judged.verdict() instanceof Verdict.Invalid) {
          return checked(judged);
        }
        all.add(judged);
      }
      return checked(
          all.stream()
              .filter(judged -> judged.verdict() instanceof Verdict.Unknown)
              .findFirst()
              .orElse(all.get(0)));
    }

    private ImportedCheck checked(Judged judged) {
      List<String> notes = new ArrayList<>(meaning.notes());
      if (judged.note() != null) {
        notes.add(judged.note());
      }
      Verdict verdict = judged.verdict();
      Written written = meaning.written();
      if (judged.property().equals(Meaning.LINEARIZABLE)
          && !(verdict instanceof Verdict.Invalid)
          && written != null
          && !written.brokenVersions().isEmpty()) {
        verdict = versions(written.brokenVersions());
      }
      Verdict.Unknown nothing =
          verdict instanceof Verdict.Valid valid ? nothing(valid, judged) : null;
      return new ImportedCheck(
          judged.history(),
          judged.property(),
          judged.params(),
          nothing == null ? verdict : nothing,
          notes,
          nothing != null,
          null);
    }

    private static Verdict versions(List<Operation> two) {
      return new Verdict.Invalid(
          "version",
          new Witness(
              "Two answers have versions that contradict each other: %s, then %s."
                  .formatted(two.get(0).output(), two.get(1).output()),
              two.stream()
                  .map(op -> Witness.Step.of(op, op.f() + " → " + op.output(), null))
                  .toList()));
    }

    /** Why a valid verdict proves nothing; null if it proves something. */
    private Verdict.@Nullable Unknown nothing(Verdict.Valid valid, Judged judged) {
      String property = judged.property();
      boolean ordered =
          property.equals(Meaning.LINEARIZABLE) || FileJudge.ofRegisters(property, judged.params());
      if (ordered) {
        boolean failuresAnswer = "cas-register-observing".equals(judged.params().get(MODEL));
        Verdict.Unknown none = Informative.none(read.history(), failuresAnswer);
        if (none != null) {
          return none;
        }
      }
      if (valid.examined() == 0) {
        return new Verdict.Unknown(
            "nothing in this history is what the rule is about",
            "see with --explain how the file was understood");
      }
      return null;
    }

    private ImportedCheck undecided(String property, String reason, String remedy) {
      return new ImportedCheck(
          read.history(),
          property,
          Map.of(),
          new Verdict.Unknown(reason, remedy),
          meaning.notes(),
          false,
          null);
    }
  }
}
