package dev.faultline.history;

import static dev.faultline.history.TransactionTable.APPEND;
import static dev.faultline.history.TransactionTable.NONE;
import static dev.faultline.history.TransactionTable.READ;
import static dev.faultline.history.TransactionTable.READ_LIST;
import static dev.faultline.history.TransactionTable.TAG;
import static dev.faultline.history.TransactionTable.TAG_BITS;
import static dev.faultline.history.TransactionTable.WRITE;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A list of micro-operations such as {@code ["r", key, [1, 2]]} in two ints each, however long the
 * lists are that it has read. It equals the plain list. For the readers of files.
 */
public final class PackedTransaction extends AbstractList<Object> implements RandomAccess {
  final Packer packer;

  /** For each micro-operation its key and kind, then its value or list. */
  final int[] codes;

  private PackedTransaction(Packer packer, int[] codes) {
    this.packer = packer;
    this.codes = codes;
  }

  @Override
  public int size() {
    return codes.length / 2;
  }

  @Override
  public Object get(int index) {
    int head = codes[2 * Objects.checkIndex(index, size())];
    int value = codes[2 * index + 1];
    int kind = head & TAG;
    return Arrays.asList(
        kind == WRITE ? "w" : kind == APPEND ? "append" : "r",
        packer.atoms.object((int) packer.keys.value(head >> TAG_BITS)),
        kind == READ_LIST ? list(value) : value == NONE ? null : packer.atoms.object(value));
  }

  private List<@Nullable Object> list(int list) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (int rest = list; rest >= 0; rest = packer.lists.prefix(rest)) {
      elements.add(packer.atoms.object(packer.lists.last(rest)));
    }
    Collections.reverse(elements);
    return elements;
  }

  /** The same with nil in each read. */
  PackedTransaction invocation() {
    int[] asked = new int[codes.length];
    for (int i = 0; i < asked.length; i += 2) {
      asked[i] = askedHead(i);
      asked[i + 1] = askedValue(i);
    }
    return new PackedTransaction(packer, asked);
  }

  /** Whether the other is this one's {@link #invocation}. */
  boolean answers(PackedTransaction other) {
    boolean same = packer == other.packer && codes.length == other.codes.length;
    for (int i = 0; same && i < codes.length; i += 2) {
      same = askedHead(i) == other.codes[i] && askedValue(i) == other.codes[i + 1];
    }
    return same;
  }

  private int askedHead(int at) {
    return (codes[at] & TAG) == READ_LIST ? (codes[at] & ~TAG) | READ : codes[at];
  }

  private int askedValue(int at) {
    return (codes[at] & TAG) <= READ_LIST ? NONE : codes[at + 1];
  }

  /** Packs the transactions of one file, which share their keys and the prefixes of their lists. */
  public static final class Packer {
    final Atoms atoms = new Atoms();
    final LongIds keys = new LongIds();
    final ListTrie lists = new ListTrie();
    private int[] codes = new int[16];
    private int used;

    /** Begins a transaction, and drops one that was not ended. */
    public void begin() {
      used = 0;
    }

    /** The code of a number; no code is {@link TransactionTable#NONE}. */
    public int code(long number) {
      return atoms.code(number);
    }

    /** The code of any value. */
    public int codeOf(@Nullable Object value) {
      return atoms.codeOf(value);
    }

    /** The key of a code. Its empty list is {@code ~key}. */
    public int key(int code) {
      return keys.id(code);
    }

    /** A list with one more element. */
    public int extend(int list, int code) {
      return lists.extend(list, code);
    }

    /**
     * Adds a micro-operation.
     *
     * @param kind as in {@link TransactionTable#kind}; here a list that is read may be empty
     * @param value a list, a code, or {@link TransactionTable#NONE} for a nil register
     */
    public void add(int kind, int key, int value) {
      if (used == codes.length) {
        codes = Arrays.copyOf(codes, 2 * used);
      }
      codes[used++] = key << TAG_BITS | kind;
      codes[used++] = value;
    }

    public PackedTransaction end() {
      return new PackedTransaction(this, Arrays.copyOf(codes, used));
    }
  }
}
