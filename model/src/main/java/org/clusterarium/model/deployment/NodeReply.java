package org.clusterarium.model.deployment;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.PlainText;

/** The outcome of a command sent to a node: its reply, or why there is none. */
public sealed interface NodeReply {
    /** Simple and bulk strings, and what RESP3 adds to them. */
    record Text(byte[] bytes) implements NodeReply {
        public static final Text OK = of("OK");

        public static Text of(String text) {
            return new Text(text.getBytes(StandardCharsets.UTF_8));
        }

        /** The text, sanitised for display and storage; see {@link PlainText}. */
        public String utf8() {
            return PlainText.lines(exact());
        }

        @Override
        public String exact() {
            return new String(bytes, StandardCharsets.UTF_8);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Text text && Arrays.equals(bytes, text.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return "Text[" + bytes.length + " bytes]";
        }
    }

    /** Integers; RESP3 booleans as 0 and 1. */
    record Int(long value) implements NodeReply {}

    /** The null reply. */
    record Nil() implements NodeReply {}

    /** Arrays and sets; maps as key, value, key, value … */
    record Array(List<NodeReply> items) implements NodeReply {
        public Array {
            items = List.copyOf(items);
        }
    }

    /** The node answered with an error, such as {@code CLUSTERDOWN The cluster is down}. */
    record Error(String message) implements NodeReply {
        public Error {
            message = PlainText.line(message);
        }

        /** The first word, such as {@code MOVED}. */
        public String code() {
            int space = message.indexOf(' ');
            return space < 0 ? message : message.substring(0, space);
        }

        /** Whether the ACL denies this user the command itself. Denied keys have the same error code, NOPERM, but another message. */
        public boolean forbidsCommand() {
            return code().equals("NOPERM") && message.contains("permissions to run");
        }
    }

    /** Whether the server does not have the command: it is too old for it, or its operator or provider has taken it away. */
    default boolean isUnknownCommand() {
        return this instanceof Error error && error.message().startsWith("ERR unknown command");
    }

    /** There was no answer: not connected, connection lost or time over. Whether the command was executed is unknown. */
    record Unreachable(String reason, TroubleKind kind) implements NodeReply {
        public static final Unreachable CLOSED =
                new Unreachable("the connection ended before the answer", TroubleKind.LOST);

        /** @param reason may quote the server, such as its certificate */
        public Unreachable {
            reason = PlainText.line(reason);
        }
    }

    /** The value in a CONFIG GET reply for one parameter, if it is from 1 to 999,999,999; otherwise empty, as for an unknown parameter. */
    default Optional<Long> parameter() {
        return texts().stream()
                .skip(1)
                .map(value -> new String(value, StandardCharsets.US_ASCII))
                .filter(value -> value.matches("[1-9][0-9]{0,8}"))
                .map(Long::valueOf)
                .findFirst();
    }

    /** Whether the node replied, even if with an error. */
    default boolean answered() {
        return !(this instanceof Unreachable);
    }

    /** Whether the node has answered, and not with an error. */
    default boolean isOk() {
        return answered() && !(this instanceof Error);
    }

    /** Describes an unexpected reply: the error message, the reason for no reply, or that its type is wrong. */
    default String complaint() {
        if (this instanceof Error failure) {
            return failure.message();
        }
        return this instanceof Unreachable lost ? lost.reason() : "an answer of another kind";
    }

    /** The reply as text if it is one; maybe of several lines. */
    default Optional<String> text() {
        return this instanceof Text text ? Optional.of(text.utf8()) : Optional.empty();
    }

    /** The text as it came, empty for a reply of another kind. Use it only to compare, to send it to a server again, or for JSON. */
    default String exact() {
        return "";
    }

    /** The text as one printable line, so that a name or a value cannot forge a line; empty for a reply of another kind. */
    default Optional<String> name() {
        return text().map(PlainText::line);
    }

    /** The items of an array; empty for a reply of another kind. */
    default List<NodeReply> items() {
        return List.of();
    }

    /** Reads an array of alternating names and values as a map; empty for a reply of another kind. */
    default Map<String, NodeReply> fields() {
        Map<String, NodeReply> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < items().size(); i += 2) {
            fields.put(items().get(i).name().orElse(""), items().get(i + 1));
        }
        return fields;
    }

    /** The texts of an array, such as the names of keys; empty for a reply of another kind. */
    default List<byte[]> texts() {
        List<byte[]> texts = new ArrayList<>(items().size());
        for (NodeReply item : items()) {
            if (item instanceof Text text) {
                texts.add(text.bytes());
            }
        }
        return texts;
    }
}
