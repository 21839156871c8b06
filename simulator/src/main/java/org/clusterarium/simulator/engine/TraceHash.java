package org.clusterarium.simulator.engine;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.embeddednode.protocol.bus.BusHeader;
import org.clusterarium.embeddednode.protocol.bus.BusStatus;
import org.clusterarium.embeddednode.protocol.bus.Gossip;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A hash of 128 bits over everything that goes into and comes out of the cores, in order: two runs with equal hashes were the same run. It is not cryptographic:
 * that is not needed, and took a sixth of a simulation's time.
 */
final class TraceHash {
    /** The golden ratio as a fraction of 2^64, as in Fibonacci hashing. */
    private static final long SPREAD = 0x9e3779b97f4a7c15L;
    /** The multiplier of PCG's 64-bit generator. */
    private static final long OTHER_SPREAD = 6364136223846793005L;

    private static final int ROTATION = 23;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private long first;
    private long second;

    TraceHash add(long value) {
        first = fold(first, value);
        second = (Long.rotateLeft(second, ROTATION) ^ value) * OTHER_SPREAD;
        return this;
    }

    TraceHash add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    TraceHash add(byte[] bytes) {
        return add(bytes, 0, bytes.length);
    }

    TraceHash add(byte[] bytes, int offset, int length) {
        add(length);
        int end = offset + length;
        int at = offset;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            add((long) LONGS.get(bytes, at));
        }
        for (; at < end; at++) {
            add(bytes[at]);
        }
        return this;
    }

    /** Adds the header of a bus message. */
    TraceHash add(BusHeader header) {
        long folded = fold(header.sender().hashCode(), of(header.master()));
        folded = fold(folded, of(header.address()));
        folded = fold(folded, header.slots().hashCode());
        folded = fold(folded, of(header.status()));
        return add(folded).add(header.currentEpoch()).add(header.configEpoch()).add(header.offset());
    }

    /** Adds the gossip entries of a heartbeat. */
    TraceHash add(Gossip gossip) {
        long folded = gossip.size();
        for (int i = 0; i < gossip.size(); i++) {
            folded = fold(folded, gossip.subject(i).fingerprint());
            folded = fold(folded, gossip.pingSentSeconds(i) << Integer.SIZE ^ gossip.pongReceivedSeconds(i));
        }
        return add(folded);
    }

    private static long of(@Nullable NodeId id) {
        return id == null ? 0 : id.hashCode();
    }

    private static long of(BusStatus status) {
        return (long) status.flags() << Integer.SIZE
                ^ (status.clusterFailing() ? ~status.messageFlags() : status.messageFlags());
    }

    private static long of(BusAddress address) {
        return (long) address.ip().hashCode() << Integer.SIZE ^ (long) address.port() << Short.SIZE ^ address.busPort();
    }

    private static long fold(long sum, long value) {
        long mixed = (sum ^ value) * SPREAD;
        return mixed ^ mixed >>> Integer.SIZE;
    }

    /** Hexadecimal. */
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(first) + HexFormat.of().toHexDigits(second);
    }
}
