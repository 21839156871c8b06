package org.clusterarium.model.text;

import static java.util.Map.entry;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** The text encoding of one type. A value is written as words in its owner's line; the records of a list follow on their own lines. */
abstract class Form {
    static final Form UNSAVED_LIST = new Word<List<?>>((out, list) -> {}, in -> List.of());
    static final Form UNSAVED_OPTIONAL = new Word<Optional<?>>((out, value) -> {}, in -> Optional.empty());
    static final Form UNSAVED_TEXT = new Word<String>((out, text) -> {}, in -> "");

    private static final Form TEXT = new Word<>(LineWriter::text, LineReader::text);
    private static final Form EXACT_TEXT = new Word<>(LineWriter::text, LineReader::exactText);
    private static final Form NON_EMPTY_SLOTS = new Word<>(LineWriter::slots, LineReader::nonEmptySlots);
    private static final Map<Type, Form> WORDS = Map.ofEntries(
            entry(NodeId.class, new Word<>(LineWriter::node, LineReader::node)),
            entry(NodeAddress.class, new Word<>(LineWriter::address, LineReader::address)),
            entry(SlotSet.class, new Word<>(LineWriter::slots, LineReader::slots)),
            entry(SlotRange.class, new Word<SlotRange>((out, range) -> out.word(range.toString()), LineReader::range)),
            entry(String.class, TEXT),
            entry(boolean.class, new Word<>(LineWriter::flag, LineReader::flag)),
            entry(Boolean.class, new Word<>(LineWriter::flag, LineReader::flag)),
            entry(int.class, new Word<Integer>(LineWriter::number, LineReader::count)),
            entry(Integer.class, new Word<Integer>(LineWriter::number, LineReader::count)),
            entry(long.class, new Word<>(LineWriter::number, LineReader::number)),
            entry(Long.class, new Word<>(LineWriter::number, LineReader::number)),
            entry(double.class, new Word<>(LineWriter::decimal, LineReader::decimal)),
            entry(OptionalLong.class, new Word<>(LineWriter::optional, LineReader::optional)));

    /** Writes the words. */
    abstract void write(Object value, LineWriter out);

    /** Reads the words. Pass the result to {@link #readLines} to get the final value. */
    abstract Object read(LineReader in);

    boolean hasLines() {
        return false;
    }

    void writeLines(Object value, LineWriter out) throws IOException {}

    Object readLines(Object partial, LineReader in) throws IOException {
        return partial;
    }

    /**
     * Returns the encoding of a type.
     *
     * @param owner the record that has a component of this type
     */
    static Form of(Type type, RecordForm owner, boolean isExact) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            Form first = of(arguments[0], owner, isExact);
            if (generic.getRawType() == Map.class) {
                return CollectionForm.map(first, of(arguments[1], owner, isExact));
            } else if (generic.getRawType() == Optional.class) {
                return new OptionalForm(first);
            }
            return generic.getRawType() == Set.class ? CollectionForm.set(first) : CollectionForm.list(first);
        }
        Class<?> kind = (Class<?>) type;
        if (kind == SlotSet.class && owner.isOfKind()) {
            return NON_EMPTY_SLOTS;
        } else if (isExact && kind == String.class) {
            return EXACT_TEXT;
        } else if (kind == Object.class) {
            return new ObjectForm(owner);
        } else if (!WireNames.constants(kind).isEmpty()) {
            return new EnumForm(kind);
        }
        Form word = WORDS.get(kind);
        return word != null ? word : kind.isSealed() ? new KindForm(kind) : new RecordForm(kind, owner.isOfKind());
    }

    /** A value without parts. */
    private static final class Word<V> extends Form {
        private final BiConsumer<LineWriter, V> write;
        private final Function<LineReader, V> read;

        Word(BiConsumer<LineWriter, V> write, Function<LineReader, V> read) {
            this.write = write;
            this.read = read;
        }

        @Override
        @SuppressWarnings("unchecked")
        void write(Object value, LineWriter out) {
            write.accept(out, (V) value);
        }

        @Override
        Object read(LineReader in) {
            return read.apply(in);
        }
    }

    private static final class EnumForm extends Form {
        private final Class<?> type;
        private final Map<String, Object> values;

        EnumForm(Class<?> type) {
            this.type = type;
            values = WireNames.constants(type);
        }

        @Override
        void write(Object value, LineWriter out) {
            out.word(((Enum<?>) value).name());
        }

        @Override
        Object read(LineReader in) {
            return in.oneOf(values, type.getSimpleName());
        }
    }

    /** Encodes an Optional: 0, or 1 and the value. It can be missing at the end of a line, so that a record can grow and older files stay readable. */
    private static final class OptionalForm extends Form {
        private final Form form;

        OptionalForm(Form form) {
            this.form = form;
        }

        @Override
        boolean hasLines() {
            return form.hasLines();
        }

        @Override
        void write(Object value, LineWriter out) {
            Optional<?> known = (Optional<?>) value;
            out.flag(known.isPresent());
            known.ifPresent(present -> form.write(present, out));
        }

        @Override
        void writeLines(Object value, LineWriter out) throws IOException {
            Optional<?> known = (Optional<?>) value;
            if (known.isPresent()) {
                form.writeLines(known.get(), out);
            }
        }

        @Override
        Object read(LineReader in) {
            return in.hasWord() && in.flag() ? Optional.of(form.read(in)) : Optional.empty();
        }

        @Override
        Object readLines(Object partial, LineReader in) throws IOException {
            Optional<?> known = (Optional<?>) partial;
            return known.isEmpty() ? known : Optional.of(form.readLines(known.get(), in));
        }
    }

    /** Encodes a collection: its size, then each element. Records get their own lines, other elements are words. */
    private static final class CollectionForm extends Form {
        private final Form element;
        private final boolean isLines;
        private final Function<Object, Collection<?>> elements;
        private final Function<List<Object>, Object> make;

        private CollectionForm(
                Form element,
                boolean isLines,
                Function<Object, Collection<?>> elements,
                Function<List<Object>, Object> make) {
            this.element = element;
            this.isLines = isLines;
            this.elements = elements;
            this.make = make;
        }

        private static boolean isLine(Form element) {
            return element instanceof RecordForm || element.hasLines();
        }

        static Form list(Form element) {
            return new CollectionForm(element, isLine(element), list -> (List<?>) list, list -> list);
        }

        /** Encodes a set in sorted order, because immutable sets iterate in a different order in each run. */
        static Form set(Form element) {
            return new CollectionForm(
                    element,
                    isLine(element),
                    set -> ((Set<?>) set).size() < 2
                            ? (Set<?>) set
                            : ((Set<?>) set).stream().sorted().toList(),
                    LinkedHashSet::new);
        }

        static Form map(Form key, Form value) {
            return new CollectionForm(
                    new Pair(key, value), isLine(value), map -> ((Map<?, ?>) map).entrySet(), entries -> {
                        Map<Object, Object> map = new LinkedHashMap<>();
                        entries.forEach(
                                one -> map.put(((Map.Entry<?, ?>) one).getKey(), ((Map.Entry<?, ?>) one).getValue()));
                        return map;
                    });
        }

        @Override
        boolean hasLines() {
            return isLines;
        }

        @Override
        void write(Object value, LineWriter out) {
            Collection<?> all = elements.apply(value);
            out.number(all.size());
            if (!isLines) {
                all.forEach(one -> element.write(one, out));
            }
        }

        @Override
        void writeLines(Object value, LineWriter out) throws IOException {
            if (isLines) {
                for (Object one : elements.apply(value)) {
                    element.write(one, out.begin(""));
                    out.end();
                    element.writeLines(one, out);
                }
            }
        }

        @Override
        Object read(LineReader in) {
            int count = in.count();
            if (isLines) {
                return count;
            }
            List<Object> all = new ArrayList<>();
            while (all.size() < count) {
                all.add(element.read(in));
            }
            return make.apply(all);
        }

        @Override
        Object readLines(Object partial, LineReader in) throws IOException {
            if (!isLines) {
                return partial;
            }
            List<Object> all = new ArrayList<>();
            while (all.size() < (int) partial) {
                in.expectLine();
                Object one = element.read(in);
                in.finish();
                all.add(element.readLines(one, in));
            }
            return make.apply(all);
        }
    }

    private static final class Pair extends Form {
        private final Form key;
        private final Form value;

        Pair(Form key, Form value) {
            this.key = key;
            this.value = value;
        }

        @Override
        void write(Object pair, LineWriter out) {
            key.write(((Map.Entry<?, ?>) pair).getKey(), out);
            value.write(((Map.Entry<?, ?>) pair).getValue(), out);
        }

        @Override
        void writeLines(Object pair, LineWriter out) throws IOException {
            value.writeLines(((Map.Entry<?, ?>) pair).getValue(), out);
        }

        @Override
        Object read(LineReader in) {
            return entry(key.read(in), value.read(in));
        }

        @Override
        Object readLines(Object partial, LineReader in) throws IOException {
            Map.Entry<?, ?> pair = (Map.Entry<?, ?>) partial;
            return entry(pair.getKey(), value.readLines(pair.getValue(), in));
        }
    }

    /** Encodes a value of any type, after a word that names the type. Values of unknown types are written as text. */
    private static final class ObjectForm extends Form {
        private static final String NUMBER = "number";
        private static final String TEXT = "text";
        private final Map<String, Form> forms;
        private final RecordForm owner;

        /**
         * Creates the encoding.
         *
         * @param owner the record that contains the value; the value may be such a record itself
         */
        ObjectForm(RecordForm owner) {
            this.owner = owner;
            forms = Map.of(
                    "id",
                    WORDS.get(NodeId.class),
                    "slots",
                    WORDS.get(SlotSet.class),
                    NUMBER,
                    WORDS.get(long.class),
                    TEXT,
                    WORDS.get(String.class),
                    "list",
                    CollectionForm.list(this),
                    "record",
                    owner);
        }

        @Override
        void write(Object value, LineWriter out) {
            String type = switch (value) {
                case NodeId id -> "id";
                case SlotSet slots -> "slots";
                case Number number -> NUMBER;
                case List<?> list -> "list";
                default -> owner.isOf(value) ? "record" : TEXT;
            };
            Object known = value instanceof Number number ? number.longValue() : value;
            Objects.requireNonNull(forms.get(type)).write(type.equals(TEXT) ? value.toString() : known, out.word(type));
        }

        @Override
        Object read(LineReader in) {
            return in.nested(in.oneOf(forms, "type"));
        }
    }
}
