package org.clusterarium.model.text;

import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Encodes a sealed type: the {@link WireName} of the subtype in lower case with hyphens, such as {@code move-slots}, then its record. */
final class KindForm extends Form {
    private final String type;
    private final Map<String, Class<?>> kinds = new HashMap<>();
    private final Map<Class<?>, String> words = new HashMap<>();
    /** Made when first needed. */
    private final Map<Class<?>, RecordForm> forms = new ConcurrentHashMap<>();

    /** A partly read value with the encoding of its subtype. */
    private record Partial(RecordForm form, Object value) {}

    KindForm(Class<?> type) {
        this.type = type.getSimpleName().toLowerCase(Locale.ROOT);
        WireNames.kinds(type).forEach((name, kind) -> {
            String word = name.replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
            kinds.put(word, kind);
            words.put(kind, word);
        });
    }

    private RecordForm form(Class<?> kind) {
        return forms.computeIfAbsent(kind, made -> new RecordForm(made, true));
    }

    @Override
    boolean hasLines() {
        return true;
    }

    @Override
    void write(Object value, LineWriter out) {
        out.word(Objects.requireNonNull(words.get(value.getClass())));
        form(value.getClass()).write(value, out);
    }

    @Override
    void writeLines(Object value, LineWriter out) throws IOException {
        form(value.getClass()).writeLines(value, out);
    }

    @Override
    Object read(LineReader in) {
        RecordForm form = form(in.oneOf(kinds, type));
        return new Partial(form, form.read(in));
    }

    @Override
    Object readLines(Object partial, LineReader in) throws IOException {
        Partial kind = (Partial) partial;
        return kind.form().readLines(kind.value(), in);
    }
}
