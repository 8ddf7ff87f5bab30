package dev.faultline.history.formats;

import dev.faultline.history.History;
import dev.faultline.history.Operation;
import dev.faultline.history.formats.Meaning.Starts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps of events, and our own lines, as what they are about. */
final class Understanding {
  /** The note where reads of nothing are not judged. */
  static final String SILENT = "A read of nil says nothing.";

  static final String LINES = "Precedence is the order of events.";
  private static final String FAILED = "What failed did not happen, a compare-and-set too.";
  private static final String OPEN = "What never returned may take effect at any time, or never.";

  /** Objects whose reads always answer something, so that nil says nothing. */
  private static final Set<String> COLLECTIONS =
      Set.of("counter", "grow-only-set", "set", "log", "list-append");

  private final Format format;
  private final List<Operation> written;
  private final List<Integer> sessions;
  private final Choices choices;
  private final List<String> notes = new ArrayList<>(List.of(LINES, FAILED, OPEN));

  private List<Operation> broken = List.of();
  private @Nullable Transactions transactions;

  private Understanding(
      Format format, List<Operation> written, List<Integer> sessions, Choices choices) {
    this.format = format;
    this.written = written;
    this.sessions = sessions;
    this.choices = choices;
  }

  /** What was written in this format. */
  static Imported of(
      Format format, List<Operation> written, List<Integer> sessions, Choices choices) {
    return new Understanding(format, written, sessions, choices).imported();
  }

  /** The same file with other choices; as it is where its format leaves nothing open. */
  static Imported again(Imported read, Choices choices) {
    Written written = read.meaning().written();
    Format format = read.meaning().format();
    if (written == null || (choices.equals(Choices.NONE) && format != Format.NATIVE)) {
      return read;
    }
    Imported other = of(format, written.operations(), written.sessions(), choices);
    boolean same = other.history().operations() == written.operations();
    return new Imported(
        same && format == Format.NATIVE ? read.history() : other.history(),
        other.meaning(),
        read.leftOut(),
        read.omissions());
  }

  private Imported imported() {
    List<Operation> operations = written;
    Keys keys = Keys.of(operations);
    Boolean keyed = choices.keyed();
    if (keyed == null ? keys == Keys.MANY : keyed) {
      operations = Keys.split(operations);
      notes.add("Values [key value] are of independent objects; --param keyed=no: of one.");
    } else if (keys != Keys.ONE) {
      notes.add("Values are of one object; --param keyed=yes: of one for each key.");
    }
    if (Versions.areIn(operations)) {
      broken = Versions.broken(operations);
      operations = Versions.left(operations);
      notes.add("Values have versions, which must not go back and have one value each.");
    }
    List<Operation> undrained = operations;
    boolean drained = Drains.areIn(operations);
    if (drained) {
      operations = Drains.asDequeues(operations);
      notes.add("A drain is a dequeue of all that it answers, and finds nothing more.");
    }
    operations = Accounts.byName(operations);
    Shape shape = Shape.of(operations);
    Kind kind = Kind.of(operations, shape, drained);
    if (shape.transactions || kind.property().equals(Meaning.ISOLATION)) {
      transactions = new Transactions(undrained, !shape.transactions, List.copyOf(notes));
    }
    if (shape.transactions && !shape.functions.equals(Set.of("txn"))) {
      Map<String, String> names = new LinkedHashMap<>();
      shape.functions.forEach(f -> names.put(f, "txn"));
      operations = Edits.renamed(operations, names);
    }
    Starts starts = new Starts.AsTheModel();
    String model = kind.model();
    if (model != null && model.endsWith("register")) {
      boolean lenient = format != Format.NATIVE;
      Boolean empty = choices.nilIsEmpty();
      if (empty == null ? lenient : !empty) {
        operations = Edits.withoutReadsOfNothing(operations);
        notes.add(SILENT);
      } else {
        notes.add("A read of nil found nothing there.");
      }
      starts = lenient ? new Starts.Untold() : starts;
    }
    if (format != Format.NATIVE && COLLECTIONS.contains(String.valueOf(model))) {
      operations = Edits.withoutReadsOfNothing(operations);
    }
    notes.addAll(kind.notes());
    return new Imported(
        History.ofOperations(operations),
        meaning(kind, starts, keyed == null && keys == Keys.UNCLEAR),
        null);
  }

  private Meaning meaning(Kind kind, Starts starts, boolean keysUnclear) {
    @Nullable String model = kind.model();
    return new Meaning(
        format,
        kind.property(),
        model,
        kind.params(),
        starts,
        notes,
        kind.weaker(),
        keysUnclear,
        new Written(written, broken, sessions, transactions));
  }
}
