package org.clusterarium.model.topology;

/**
 * Identity of a cluster node: 40 lower-case hexadecimal characters, chosen by the node at its first start.
 * Addresses change, this does not (cluster specification, "Cluster node attributes").
 */
public record NodeId(String value) implements Comparable<NodeId> {
    /** Length of every node id in characters, on the wire and in text. */
    public static final int LENGTH = 40;

    /** @throws IllegalArgumentException if the value is not 40 lower-case hexadecimal characters */
    public NodeId {
        if (!isValid(value)) {
            throw new IllegalArgumentException("Not a node id (40 lower-case hex characters): " + value);
        }
    }

    /** Whether the text has the form of a node id. */
    public static boolean isValid(String text) {
        boolean isHex = text.length() == LENGTH;
        for (int i = 0; isHex && i < LENGTH; i++) {
            char c = text.charAt(i);
            isHex = c >= '0' && c <= '9' || c >= 'a' && c <= 'f';
        }
        return isHex;
    }

    /** The first eight characters: enough to tell nodes apart on a screen. */
    public String shortForm() {
        return value.substring(0, 8);
    }

    /** Hand-written, like hashCode: ids are used everywhere, and linking a record's generated methods at first use slows down short programs. */
    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof NodeId && value.equals(((NodeId) other).value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
