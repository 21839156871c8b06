package org.clusterarium.model.text;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;

/** Encodes a record: the words of all its components in order, then their lines. */
final class RecordForm extends Form {
    private final Class<?> type;
    private final boolean isOfKind;
    private final RecordComponent[] components;
    private final Form[] forms;
    private final int[] firstVersions;
    private final Constructor<?> constructor;
    private final boolean hasLines;

    /**
     * Creates the encoding of a record type.
     *
     * @param isOfKind whether it is a subtype of a sealed type, or part of one; its slot sets must then not be empty
     */
    RecordForm(Class<?> type, boolean isOfKind) {
        this.type = type;
        this.isOfKind = isOfKind;
        components = type.getRecordComponents();
        constructor = Records.constructor(type);
        forms = new Form[components.length];
        firstVersions = new int[components.length];
        boolean anyLines = false;
        for (int i = 0; i < forms.length; i++) {
            forms[i] = components[i].isAnnotationPresent(RecordCodec.Unsaved.class)
                    ? unsaved(components[i].getType())
                    : Form.of(
                            components[i].getGenericType(),
                            this,
                            components[i].isAnnotationPresent(RecordCodec.Exact.class));
            anyLines |= forms[i].hasLines();
            firstVersions[i] = components[i].isAnnotationPresent(RecordCodec.SinceFormat2.class) ? 2 : 1;
        }
        hasLines = anyLines;
    }

    private static Form unsaved(Class<?> type) {
        return type == String.class ? UNSAVED_TEXT : type == Optional.class ? UNSAVED_OPTIONAL : UNSAVED_LIST;
    }

    private boolean isLaterThanFile(int component, LineReader in) {
        return in.version() < firstVersions[component];
    }

    boolean isOfKind() {
        return isOfKind;
    }

    boolean isOf(Object value) {
        return value.getClass() == type;
    }

    @Override
    boolean hasLines() {
        return hasLines;
    }

    @Override
    void write(Object record, LineWriter out) {
        for (int i = 0; i < forms.length; i++) {
            out.name(components[i].getName());
            forms[i].write(Records.part(components[i], record), out);
        }
    }

    @Override
    void writeLines(Object record, LineWriter out) throws IOException {
        for (int i = 0; hasLines && i < forms.length; i++) {
            if (forms[i].hasLines()) {
                forms[i].writeLines(Records.part(components[i], record), out);
            }
        }
    }

    /** Writes each component on its own line, which begins with the component's name. */
    void writeNamed(Object record, LineWriter out) throws IOException {
        for (int i = 0; i < forms.length; i++) {
            Object part = Records.part(components[i], record);
            forms[i].write(part, out.begin(components[i].getName()));
            out.end();
            forms[i].writeLines(part, out);
        }
    }

    Object readNamed(LineReader in) throws IOException {
        Object[] values = new Object[forms.length];
        for (int i = 0; i < forms.length; i++) {
            if (isLaterThanFile(i, in)) {
                values[i] = List.of();
                continue;
            }
            in.expectLine();
            in.expect(components[i].getName());
            Object partial = forms[i].read(in);
            in.finish();
            values[i] = forms[i].readLines(partial, in);
        }
        return make(values, in);
    }

    @Override
    Object read(LineReader in) {
        Object[] values = new Object[forms.length];
        for (int i = 0; i < forms.length; i++) {
            if (isLaterThanFile(i, in)) {
                values[i] = List.of();
                continue;
            }
            in.name(components[i].getName());
            boolean isLeftOut = !in.hasWord() && components[i].isAnnotationPresent(RecordCodec.Added.class);
            values[i] = isLeftOut ? Optional.empty() : forms[i].read(in);
        }
        return hasLines ? values : make(values, in);
    }

    @Override
    Object readLines(Object partial, LineReader in) throws IOException {
        if (!hasLines) {
            return partial;
        }
        Object[] values = (Object[]) partial;
        for (int i = 0; i < forms.length; i++) {
            values[i] = isLaterThanFile(i, in) ? values[i] : forms[i].readLines(values[i], in);
        }
        return make(values, in);
    }

    private Object make(Object[] values, LineReader in) {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw in.malformed(String.valueOf(e.getTargetException().getMessage()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("No " + type + " could be made", e);
        }
    }
}
