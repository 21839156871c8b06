package org.clusterarium.embeddednode.protocol.bus;

/** Thrown for a packet that is not a valid message. Never leaves the codec. */
final class MalformedPacketException extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedPacketException(String reason) {
        super(reason, null, false, false);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
