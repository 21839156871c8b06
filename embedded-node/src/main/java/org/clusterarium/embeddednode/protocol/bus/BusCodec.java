package org.clusterarium.embeddednode.protocol.bus;

/** Encodes and decodes cluster bus packets. Stateless and deterministic. */
public final class BusCodec {
    private BusCodec() {}

    /** Reads one whole packet as {@link BusFrameDecoder} cut it; never throws, for any bytes. */
    public static BusDecoding decode(byte[] packet) {
        return new PacketReader(packet).read();
    }

    /** Writes a message as redis-server would. */
    public static byte[] encode(BusMessage message) {
        return new PacketWriter(message).write();
    }

    /** Length of the encoded message in bytes, without encoding it. */
    public static int encodedLength(BusMessage message) {
        return PacketWriter.length(message);
    }
}
