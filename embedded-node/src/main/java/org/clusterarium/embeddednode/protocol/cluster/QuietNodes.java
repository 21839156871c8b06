package org.clusterarium.embeddednode.protocol.cluster;

import java.util.Arrays;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.NodeNumbers;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.GossipSubject;
import org.jspecify.annotations.Nullable;

/**
 * A compact cache of the gossip data of "quiet" nodes: members that no node reports as down. Only their ping and pong times change.
 * Nearly all gossip is about such nodes, and is handled here without touching the node table, which in a large simulation misses the CPU cache.
 * This cache reads two bytes per node: less than a memory page for thousands of nodes.
 */
final class QuietNodes {
    /** Returned in place of a time for a node that is not in the cache. */
    static final long NOT_QUIET = -1;

    private static final int FAILING = BusFlags.PFAIL | BusFlags.FAIL;
    private static final int UNCACHEABLE_FLAGS = FAILING | BusFlags.MYSELF | BusFlags.HANDSHAKE | BusFlags.NOADDR;
    private static final long UNSIGNED = 0xffffffffL;
    /** How far the clocks of two nodes may be apart. */
    private static final long MAX_FUTURE_MILLIS = 500;

    /** Only the lowest bits of a time in seconds are stored; they cover more than an hour. */
    private static final int TIME_BITS = 12;
    /** With a longer node timeout nothing is cached: detecting a silent node takes up to 1.5 timeouts, which must fit into the stored time bits. */
    private static final long LONGEST_TIMEOUT_MILLIS = 1_800_000;

    private static final int TIME_MASK = (1 << TIME_BITS) - 1;
    private static final int VARIANT_MASK = NodeNumbers.MAX_VARIANTS << TIME_BITS;
    private static final int LINKLESS = 1 << 14;
    private static final int PING_PENDING = 1 << 15;

    private final NodeEnvironment env;
    private final NodeNumbers numbers;
    /**
     * Packed state by node number; 0 if the node is not cached. The lowest bits hold the time of its last pong, direct or from gossip (0 for never).
     * The next bits select our gossip subject in {@link NodeNumbers#byVariant}, 0 if we do not gossip about the node.
     * The next bit means that we have no link to it; the highest bit, that a ping is pending.
     */
    private short[] states = new short[16];
    /** By node number: when the pending ping was sent, in seconds of Unix time. */
    private int[] pingSeconds = new int[states.length];

    QuietNodes(NodeEnvironment env, NodeNumbers numbers) {
        this.env = env;
        this.numbers = numbers;
    }

    private int state(int number) {
        return number >= 0 && number < states.length ? states[number] : 0;
    }

    boolean isQuiet(int number) {
        return state(number) != 0;
    }

    /** Whether the node is quiet, and we have a link to it. */
    boolean isLinked(int number) {
        int state = state(number);
        return state != 0 && (state & LINKLESS) == 0;
    }

    /** The gossip subject of a quiet node; null if we do not gossip about it or if it is not quiet. */
    @Nullable
    GossipSubject subject(int number) {
        int variant = (state(number) & VARIANT_MASK) >> TIME_BITS;
        return variant == 0 ? null : numbers.byVariant(number, variant);
    }

    /** When a quiet node last answered, in seconds of Unix time. */
    long pongSeconds(int number) {
        return pongSeconds(number, latestSecond());
    }

    /** @param latest as {@link #latestSecond()}; callers that ask for many nodes compute it once */
    long pongSeconds(int number, long latest) {
        return decodeTime(states[number], latest);
    }

    /** Restores a pong time from its stored low bits: the last second up to {@code latest} that has these bits. 0 means never. */
    private static long decodeTime(int state, long latest) {
        return (state & TIME_MASK) == 0 ? 0 : latest - ((latest - state) & TIME_MASK);
    }

    /** The latest plausible pong time in seconds of Unix time: now plus the allowed clock skew. */
    long latestSecond() {
        return (env.nowMillis() + MAX_FUTURE_MILLIS) / 1000;
    }

    /** When the ping was sent that a quiet node has not answered yet, in seconds of Unix time; 0 if there is none. */
    long pingSeconds(int number) {
        boolean isPingPending = (states[number] & PING_PENDING) != 0;
        return isPingPending ? pingSeconds[number] & UNSIGNED : 0;
    }

    /**
     * Whether the node is quiet and has answered in that second of Unix time or later.
     *
     * @param latest as {@link #latestSecond()}
     */
    boolean hasAnsweredSince(int number, long second, long latest) {
        int state = state(number);
        return state != 0 && decodeTime(state, latest) >= second;
    }

    /** Caches the gossip data of a node if it is quiet. */
    void keep(KnownNode node, GossipSubject subject) {
        if (isQuiet(node)) {
            if (node.number >= states.length) {
                states = Arrays.copyOf(states, Math.max(node.number + 1, 2 * states.length));
                pingSeconds = Arrays.copyOf(pingSeconds, states.length);
            }
            int variant = numbers.variant(subject) << TIME_BITS;
            int variantAndLink = node.link != null ? variant : LINKLESS | (node.slotCount() > 0 ? variant : 0);
            set(node.number, variant == 0 ? 0 : variantAndLink, node.pingSentMillis(), node.pongReceivedMillis());
        }
    }

    static boolean isQuiet(KnownNode node) {
        return !node.has(UNCACHEABLE_FLAGS) && node.unheardSinceMillis == 0 && !node.hasFailReports();
    }

    /** Removes a node from the cache. Returns the time of its last pong in seconds, or {@link #NOT_QUIET} if it was not cached. */
    long evict(int number) {
        if (state(number) == 0) {
            return NOT_QUIET;
        }
        long pong = pongSeconds(number);
        states[number] = 0;
        return pong;
    }

    /** Updates the ping and pong times of a cached node. */
    void heartbeat(int number, long pingMillis, long pongMillis) {
        if (state(number) != 0) {
            set(number, states[number] & (VARIANT_MASK | LINKLESS), pingMillis, pongMillis);
        }
    }

    private void set(int number, int variantAndLink, long pingMillis, long pongMillis) {
        long pong = pongMillis / 1000;
        boolean isKept = variantAndLink != 0
                && (pong == 0 || latestSecond() - pong < TIME_MASK)
                && env.config().get(Directives.CLUSTER_NODE_TIMEOUT) <= LONGEST_TIMEOUT_MILLIS;
        pingSeconds[number] = (int) (pingMillis / 1000);
        states[number] =
                (short) (isKept ? variantAndLink | encodeTime(pong) | (pingMillis == 0 ? 0 : PING_PENDING) : 0);
    }

    /** The low bits of a time. 0 means never, so a second whose low bits are 0 is stored as the second before. */
    private static int encodeTime(long seconds) {
        int time = (int) seconds & TIME_MASK;
        return time == 0 && seconds != 0 ? TIME_MASK : time;
    }

    /**
     * Applies gossip about a quiet node. A recent pong that another node received saves us a ping.
     *
     * @param pong the gossiped pong time, in seconds of Unix time
     * @param latest as {@link #latestSecond()}
     * @return false if the caller must process the entry against the node table
     */
    boolean applyGossip(int number, GossipSubject gossiped, long pong, long latest) {
        int state = state(number);
        if (state == 0 || gossiped.has(FAILING)) {
            return false;
        }
        boolean isPingPending = (state & PING_PENDING) != 0;
        if (!isPingPending && pong > decodeTime(state, latest) && pong <= latest) {
            states[number] = (short) (state & (VARIANT_MASK | LINKLESS) | encodeTime(pong));
        }
        return true;
    }

    /** Whether the cached data of a node matches its entry in the node table. */
    boolean isConsistent(KnownNode node) {
        GossipSubject subject = subject(node.number);
        return !isQuiet(node.number)
                || isQuiet(node)
                        && isLinked(node.number) == (node.link != null)
                        && (subject == null
                                ? node.link == null && node.slotCount() == 0
                                : subject.matches(node.id, node.address, node.flags() & BusFlags.ON_THE_WIRE))
                        && pingSeconds(node.number) == node.pingSentMillis() / 1000;
    }
}
