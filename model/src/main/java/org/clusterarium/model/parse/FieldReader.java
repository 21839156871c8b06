package org.clusterarium.model.parse;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a reply: words of a line, or items of nested arrays. Each method throws a {@link MalformedReplyException} that names the reply.
 *
 * @param line 1 for the first line, 0 for a reply without lines
 */
public record FieldReader(String what, int line) {
    private static final int MAX_PORT = 65_535;

    MalformedReplyException malformed(String reason) {
        return new MalformedReplyException(what, line, reason);
    }

    NodeId nodeId(String word) {
        if (!NodeId.isValid(word)) {
            throw malformed("not a node id (40 lower-case hex characters): " + MalformedReplyException.quoted(word));
        }
        return new NodeId(word);
    }

    long number(String name, String word) {
        try {
            return Long.parseLong(word);
        } catch (NumberFormatException e) {
            throw malformed(name + " is not a number: " + MalformedReplyException.quoted(word));
        }
    }

    int port(String name, String word) {
        return port(name, number(name, word));
    }

    int port(String name, long port) {
        if (port < 0 || port > MAX_PORT) {
            throw malformed(name + " is outside 0 … " + MAX_PORT + ": " + port);
        }
        return (int) port;
    }

    int slot(String word) {
        return slot(number("slot", word));
    }

    int slot(long slot) {
        if (slot < 0 || slot >= HashSlot.COUNT) {
            throw malformed("slot is outside 0 … " + (HashSlot.COUNT - 1) + ": " + slot);
        }
        return (int) slot;
    }

    SlotRange range(long first, long last) {
        if (slot(first) > slot(last)) {
            throw malformed("slot range runs backwards: " + first + "-" + last);
        }
        return new SlotRange((int) first, (int) last);
    }

    List<NodeReply> items(String name, @Nullable NodeReply reply) {
        if (reply instanceof NodeReply.Array sequence) {
            return sequence.items();
        }
        if (reply instanceof NodeReply.Error failure) {
            throw malformed("the node answered with an error: " + failure.message());
        }
        throw malformed(name + " is missing or not an array");
    }

    Map<String, NodeReply> fields(String name, NodeReply reply) {
        List<NodeReply> items = items(name, reply);
        if (items.size() % 2 != 0) {
            throw malformed(name + " must be pairs of name and value, found " + items.size() + " items");
        }
        Map<String, NodeReply> fields = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i += 2) {
            fields.put(
                    items.get(i).name().orElseThrow(() -> malformed(name + " has a field without a name")),
                    items.get(i + 1));
        }
        return fields;
    }

    long number(String name, @Nullable NodeReply reply) {
        if (reply instanceof NodeReply.Int whole) {
            return whole.value();
        }
        if (reply instanceof NodeReply.Text text) {
            return number(name, text.utf8());
        }
        throw malformed(name + " is not a number");
    }

    /** Returns a text field; empty if it is missing or not a text. */
    static String text(Map<String, NodeReply> fields, String name) {
        NodeReply reply = fields.get(name);
        return reply == null ? "" : reply.name().orElse("");
    }

    /** Thrown if a server's reply or a file is malformed. The message names what was read, the line and the reason. */
    public static final class MalformedReplyException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private static final int QUOTED_CHARACTERS = 120;

        private final int line;

        /**
         * @param what name of the reply or file, e.g. {@code CLUSTER NODES}
         * @param line 1 for the first line, 0 when the form has no lines
         */
        public MalformedReplyException(String what, int line, String reason) {
            super(what + (line > 0 ? ", line " + line : "") + ": " + reason);
            this.line = line;
        }

        /** The offending line, 1 for the first; 0 when the form has no lines. */
        public int line() {
            return line;
        }

        /** The text in quotes, cut to a length that fits a message. */
        static String quoted(String text) {
            return text.length() <= QUOTED_CHARACTERS
                    ? "'" + text + "'"
                    : "'" + text.substring(0, QUOTED_CHARACTERS) + "…' (" + text.length() + " characters)";
        }
    }
}
