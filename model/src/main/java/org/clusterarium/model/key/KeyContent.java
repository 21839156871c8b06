package org.clusterarium.model.key;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.text.KeyName;

/**
 * The first elements of a key.
 *
 * @param elements none if each is too large to be read without blocking the server
 */
public record KeyContent(List<Element> elements) {
    /** The formats detected in a value. The outer format comes first, such as GZIP before JSON. */
    public enum Form {
        TEXT,
        JSON,
        GZIP,
        MESSAGE_PACK,
        /** An object that Java has serialised. */
        JAVA,
        BINARY
    }

    /**
     * A field, member, entry or item.
     *
     * @param name field of a hash, member of a set, index in a list, id in a stream; empty for a string
     * @param value for a set, the member itself; for a sorted set, the score
     */
    public record Element(String name, Value value) {}

    /**
     * A value that people can read.
     *
     * @param stored as the server has it
     * @param isWhole whether nothing was cut off
     */
    public record Value(List<Form> forms, String text, NodeReply.Text stored, boolean isWhole) {
        private static final int SHOWN_BYTES = 64;

        /** The first stored bytes, if the text is a decoding of them. Every decoding is a guess: a bitmap can look like MessagePack. */
        public Optional<String> storedBytes() {
            if (List.of(Form.TEXT, Form.JSON, Form.BINARY).containsAll(forms)) {
                return Optional.empty();
            }
            byte[] bytes = stored.bytes();
            return Optional.of(KeyName.quoted(Arrays.copyOf(bytes, Math.min(bytes.length, SHOWN_BYTES)))
                    + (bytes.length > SHOWN_BYTES ? "\u2026" : ""));
        }

        /** Whether the value can be edited as text without corrupting it. Text fields would drop the CR of Windows line endings. */
        public boolean isEditable() {
            return isWhole
                    && text.indexOf('\r') < 0
                    && (forms.equals(List.of(Form.TEXT)) || forms.equals(List.of(Form.JSON)));
        }
    }

    public KeyContent {
        elements = List.copyOf(elements);
    }
}
