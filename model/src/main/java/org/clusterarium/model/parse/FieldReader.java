package org.clusterarium.model.parse;

import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;

/** Reads words of one line; what cannot be read is reported with that line. */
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
        long port = number(name, word);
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

    /** A server's answer, or a file, does not have the form it must have. The message names what was read, the line and the reason. */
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
