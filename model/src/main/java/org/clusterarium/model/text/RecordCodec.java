package org.clusterarium.model.text;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Writes and reads records of a type, or of all kinds of a sealed one. A record is a line: the words of its components in order. The records of a list follow in
 * lines of their own. A new component or subtype needs no extra code.
 *
 * @param <T> a record, or a sealed type of records
 */
public final class RecordCodec<T> {
    private final Class<T> type;
    private final Form form;

    /** Marks text that is sent to servers rather than displayed: it is read with its control characters intact. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Exact {}

    /** Marks an {@code Optional} at the end of a line that earlier files do not have: there it is empty. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Added {}

    /** Marks a {@code List}, {@code Optional} or {@code String} that is not saved: it is read back as empty. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Unsaved {}

    /** Marks a {@code List} that files of format 1 do not have: there it is empty. The web page cannot read the values of an annotation, so the name has the number. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface SinceFormat2 {}

    public RecordCodec(Class<T> type) {
        this.type = type;
        form = type.isSealed() ? new KindForm(type) : new RecordForm(type, false);
    }

    /** Writes the record as the rest of the line that was begun, and ends it. */
    public void write(T value, LineWriter out) throws IOException {
        form.write(value, out);
        out.end();
        form.writeLines(value, out);
    }

    /**
     * Reads the rest of the line, and those that belong to it.
     *
     * @throws MalformedTextException if a component is missing or out of its range
     */
    public T read(LineReader in) throws IOException {
        Object begun = form.read(in);
        in.finish();
        return type.cast(form.readLines(begun, in));
    }
}
