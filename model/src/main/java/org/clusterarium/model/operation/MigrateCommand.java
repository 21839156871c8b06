package org.clusterarium.model.operation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.MigrateCommand.BatchLimits;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Builds MIGRATE commands for one target, sizes their batches and classifies their replies.
 *
 * @param target the address at which the source reaches the target now. It changes if the target's pod is replaced during a move
 * @param login the words {@code AUTH2 user password} or {@code AUTH password}; empty for none
 */
public record MigrateCommand(Supplier<NodeAddress> target, List<byte[]> login) {
    /** The placeholder reply for keys that were not sent because their target has just stalled the source. The target must respond again first. */
    public static final NodeReply WITHHELD = new NodeReply.Error("WITHHELD the target is silent");

    /** The placeholder reply for keys that were not sent because their batch has become too large, or the move stops. They are listed again. */
    public static final NodeReply POSTPONED = new NodeReply.Error("POSTPONED the keys were not sent");

    /** What MIGRATE puts before an error that comes from the target ({@code cluster.c}, migrateCommand). */
    static final String FROM_TARGET = "ERR Target instance replied with error: ";

    private static final int MAX_OTHER_WORDS = 12;

    /** For a target whose address cannot change. */
    public MigrateCommand(NodeAddress target, List<byte[]> login) {
        this(() -> target, login);
    }

    /**
     * The command for some keys.
     *
     * @param database of the target
     * @param timeoutMillis for which the source waits for the target
     * @param options such as COPY and REPLACE
     */
    public NodeCommand of(List<byte[]> keys, int database, int timeoutMillis, List<String> options) {
        List<byte[]> words = new ArrayList<>(keys.size() + MAX_OTHER_WORDS);
        NodeAddress now = target.get();
        for (Object word : List.of("MIGRATE", now.host(), now.port(), "", database, timeoutMillis)) {
            words.add(word.toString().getBytes(StandardCharsets.UTF_8));
        }
        options.forEach(word -> words.add(word.getBytes(StandardCharsets.UTF_8)));
        words.addAll(login);
        words.add("KEYS".getBytes(StandardCharsets.UTF_8));
        words.addAll(keys);
        return NodeCommand.sharing(words);
    }

    /** The code of an error such as {@code MOVED}, also if the source only passes it on from the target; empty for other replies. */
    public static String errorCode(NodeReply reply) {
        if (!(reply instanceof NodeReply.Error error)) {
            return "";
        }
        return isFromTarget(error)
                ? new NodeReply.Error(error.message().substring(FROM_TARGET.length())).code()
                : error.code();
    }

    static boolean isFromTarget(NodeReply reply) {
        return reply.complaint().startsWith(FROM_TARGET);
    }

    /** Whether the reply means that a timeout expired. A connection that fails at once is not a timeout. */
    public static boolean isTimeout(NodeReply reply) {
        return reply instanceof NodeReply.Unreachable lost
                ? lost.kind() == TroubleKind.NO_ANSWER
                : Outcome.of(reply) == Outcome.TIMED_OUT;
    }

    /** What a reply to MIGRATE means, or to the commands around it. */
    public enum Outcome {
        OK,
        /** See {@link MigrateCommand#POSTPONED}. */
        POSTPONED,
        /** The target has a key of this name already. */
        KEY_EXISTS,
        /** Source and target did not finish in time; some keys may be at both. */
        TIMED_OUT,
        /** The node is loading or busy, or the cluster is down. Valkey 8 and later also refuse SETSLOT while replicas have not acknowledged it. */
        TRY_AGAIN,
        /** The node refused permanently. */
        REFUSED,
        /** No reply came: the command may or may not have run. */
        NO_REPLY,
        /** See {@link MigrateCommand#WITHHELD}. */
        NOT_SENT;

        public static Outcome of(NodeReply reply) {
            if (reply.isOk()) {
                return OK;
            }
            if (!reply.answered()) {
                return NO_REPLY;
            }
            return switch (errorCode(reply)) {
                case "POSTPONED" -> POSTPONED;
                case "WITHHELD" -> NOT_SENT;
                case "BUSYKEY" -> KEY_EXISTS;
                case "IOERR" -> TIMED_OUT;
                case "LOADING", "BUSY", "CLUSTERDOWN", "MASTERDOWN", "TRYAGAIN", "NOREPLICAS" -> TRY_AGAIN;
                default -> REFUSED;
            };
        }
    }

    /**
     * The limits of a batch.
     *
     * @param fewKeys minimum keys of a batch, as long as they take no longer than {@code maxMicros}
     * @param listedKeys maximum keys of a slot that are listed at once, and of all slots that a step has open
     * @param targetMicros desired duration of a batch in microseconds; the source serves no client meanwhile
     */
    public record BatchLimits(
            int firstKeys,
            int fewKeys,
            int maxKeys,
            int listedKeys,

            long targetMicros,
            long maxMicros,
            int minTimeoutMillis,
            int maxTimeoutMillis) {
        /**
         * A pause of 2 ms is hardly noticed. The timeout starts far below redis-cli's 60 s. A source that waits for a hanging target serves neither clients nor the
         * cluster bus, and would be considered dead itself. A big key gets more time with each attempt.
         */
        public static final BatchLimits DEFAULT = new BatchLimits(200, 32, 5_000, 1_000, 2_000, 20_000, 1_000, 960_000);

        BatchLimits withTarget(long micros) {
            return new BatchLimits(
                    firstKeys, fewKeys, maxKeys, listedKeys, micros, maxMicros, minTimeoutMillis, maxTimeoutMillis);
        }

        BatchLimits with(int listed, int minTimeout) {
            return new BatchLimits(
                    firstKeys, fewKeys, maxKeys, listed, targetMicros, maxMicros, minTimeout, maxTimeoutMillis);
        }
    }

    /**
     * The key count and timeout of the next batch: one MIGRATE, or several that are sent together. The source serves no client during a batch, so the size adapts to
     * the time that the server needed, balancing throughput and latency. Immutable.
     *
     * @param keys of the next batch, at least 1
     * @param timeoutMillis of the next batch
     */
    public record BatchSize(BatchLimits limits, int keys, int timeoutMillis) {
        private static final int SHRINKAGE = 4;
        private static final int GROWTH = 2;
        private static final int BATCHES_OF_LARGE_SLOT = 20;
        private static final int LARGE_SLOT_FACTOR = 3;

        public static final BatchSize FIRST = of(BatchLimits.DEFAULT);

        /** The first batch. */
        public static BatchSize of(BatchLimits limits) {
            return new BatchSize(limits, limits.firstKeys(), limits.minTimeoutMillis());
        }

        /**
         * Returns the next size after a successful batch.
         *
         * @param moved keys of the batch
         * @param micros for which it blocked the server, without the round trip
         */
        public BatchSize after(int moved, long micros) {
            long wanted = keys;
            if (micros > limits.targetMicros()) {
                long withinTarget = moved * limits.targetMicros() / micros;
                // a busy machine makes everything slow, which is no reason for tiny batches
                long few = Math.min(limits.fewKeys(), moved * limits.maxMicros() / micros);
                wanted = Math.min(keys, Math.max(1, Math.max(withinTarget, few)));
            } else if (moved >= keys / GROWTH && micros * GROWTH <= limits.targetMicros()) {
                wanted = (long) keys * GROWTH;
            }

            return with(wanted, timeoutMillis);
        }

        /** Returns the size for a list of so many keys. A large slot gets larger batches: its clients are redirected as long as it is open. */
        public BatchSize forList(int listed) {
            return new BatchSize(
                    limits, Math.clamp(listed / BATCHES_OF_LARGE_SLOT, keys, keys * LARGE_SLOT_FACTOR), timeoutMillis);
        }

        /** Returns how many of the remaining keys to send next. They are split evenly, so that no tiny batch is left over. */
        public int share(int left) {
            int shares = Math.max(1, (left + keys / GROWTH) / keys);
            return (left + shares - 1) / shares;
        }

        /** Returns the next size after a timeout: fewer keys and more time, because a key may be big. */
        public BatchSize afterTimeout() {
            return with(keys / SHRINKAGE, (long) timeoutMillis * GROWTH);
        }

        private BatchSize with(long wantedKeys, long wantedTimeout) {
            return new BatchSize(limits, (int) Math.max(1, Math.min(limits.maxKeys(), wantedKeys)), (int)
                    Math.max(limits.minTimeoutMillis(), Math.min(limits.maxTimeoutMillis(), wantedTimeout)));
        }
    }

    /**
     * Keys that are slow to migrate. Each is sent alone with a longer timeout, because a shared command would time out.
     *
     * @param bytes memory of each key on the source
     */
    public record BigKeys(Map<ByteBuffer, Long> bytes) {
        public static final BigKeys NONE = new BigKeys(Map.of());

        /** The size from which a key counts as big: source and target are blocked for about 50 ms. */
        public static final long MIN_BYTES = 8 << 20;

        /** The assumed transfer rate. Far below the measured one ({@code MoveRates}), to allow for slow or busy machines. */
        private static final long BYTES_PER_MILLI = 5_000;

        public BigKeys {
            bytes = Map.copyOf(bytes);
        }

        /** Whether none of the keys is big. */
        boolean hasNoBigKey(List<byte[]> keys) {
            return bytes.isEmpty() || keys.stream().noneMatch(this::isBig);
        }

        /** Returns how many keys from the start of the list can share one command. */
        int together(List<byte[]> keys, int limit) {
            int end = Math.min(limit, keys.size());
            if (bytes.isEmpty() || isBig(keys.get(0))) {
                return bytes.isEmpty() ? end : 1;
            }
            int together = 1;
            while (together < end && !isBig(keys.get(together))) {
                together++;
            }
            return together;
        }

        private boolean isBig(byte[] key) {
            return bytes.containsKey(ByteBuffer.wrap(key));
        }

        /** How long MIGRATE may take for keys that go together, in milliseconds; longer after each time that it was not enough. */
        int timeoutMillis(List<byte[]> keys, BatchSize size) {
            long own = bytes.isEmpty() ? 0 : bytes.getOrDefault(ByteBuffer.wrap(keys.get(0)), 0L) / BYTES_PER_MILLI;
            long factor = size.timeoutMillis() / size.limits().minTimeoutMillis();
            return (int) Math.min(size.limits().maxTimeoutMillis(), Math.max(size.timeoutMillis(), own * factor));
        }
    }
}
