package org.clusterarium.embeddednode.protocol.bus;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/** The gossip section of a heartbeat, in packet order. An entry needs only eight bytes here, because messages in large simulations have hundreds. */
public final class Gossip extends AbstractList<GossipEntry> implements RandomAccess {
    private static final long UNSIGNED = 0xffffffffL;
    private static final int[] NO_PINGS = new int[0];

    /** The empty gossip section. */
    public static final Gossip NONE = new Builder(0).build();

    private final GossipSubject[] subjects;
    private final int[] pongSeconds;
    /** The time of each entry's pending ping in seconds; an empty array if no ping is pending. */
    private final int[] pingSeconds;

    private final int size;
    private final int flags;

    private Gossip(Builder built) {
        subjects = built.subjects;
        pongSeconds = built.pongSeconds;
        pingSeconds = built.pingSeconds;
        size = built.size;
        flags = built.flags;
    }

    /** Makes the gossip section from a list of entries. */
    public static Gossip of(List<GossipEntry> entries) {
        Builder builder = new Builder(entries.size());
        entries.forEach(entry -> builder.add(
                new GossipSubject(entry.id(), entry.address(), entry.flags()),
                entry.pingSentSeconds(),
                entry.pongReceivedSeconds()));
        return builder.build();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public GossipEntry get(int index) {
        GossipSubject subject = subject(index);
        return new GossipEntry(
                subject.id(), pingSentSeconds(index), pongReceivedSeconds(index), subject.address(), subject.flags());
    }

    /** The node that the entry is about, and what the sender thinks of it. */
    public GossipSubject subject(int index) {
        return subjects[Objects.checkIndex(index, size)];
    }

    /** Returns {@link GossipEntry#pingSentSeconds()} of the entry at this index. */
    public long pingSentSeconds(int index) {
        return index < pingSeconds.length ? pingSeconds[index] & UNSIGNED : 0;
    }

    /** Returns {@link GossipEntry#pongReceivedSeconds()} of the entry at this index. */
    public long pongReceivedSeconds(int index) {
        return pongSeconds[index] & UNSIGNED;
    }

    /** Whether any of the nodes has such a flag. */
    public boolean anyHas(int flag) {
        return (flags & flag) != 0;
    }

    /** Collects entries. */
    public static final class Builder {
        private GossipSubject[] subjects;
        private int[] pongSeconds;
        private int[] pingSeconds = NO_PINGS;
        private int size;
        private int flags;

        /** @param expected entries; more are possible */
        public Builder(int expected) {
            subjects = new GossipSubject[expected];
            pongSeconds = new int[expected];
        }

        public int size() {
            return size;
        }

        /** Adds an entry; seconds of Unix time, 0 if there was none. */
        public void add(GossipSubject subject, long pingSent, long pongReceived) {
            if (size == subjects.length) {
                subjects = Arrays.copyOf(subjects, 2 * size + 1);
                pongSeconds = Arrays.copyOf(pongSeconds, subjects.length);
            }
            if (pingSent != 0) {
                pingSeconds = pingSeconds.length > size ? pingSeconds : Arrays.copyOf(pingSeconds, subjects.length);
                pingSeconds[size] = (int) pingSent;
            }
            subjects[size] = subject;
            pongSeconds[size] = (int) pongReceived;
            flags |= subject.flags();
            size++;
        }

        /** Ends the collection: nothing can be added afterwards. */
        public Gossip build() {
            return new Gossip(this);
        }
    }
}
