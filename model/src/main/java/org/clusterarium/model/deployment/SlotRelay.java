package org.clusterarium.model.deployment;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Slots with few keys that change hands by way of this process. Their keys are copied while the source alone serves them, for a node that only
 * imports gets no requests; then one transaction of the source, which is void if a key has changed meanwhile, marks the slot as migrating and
 * deletes the keys. From that moment on the source sends clients to the copies. Neither node waits for the other, as a source does in MIGRATE.
 *
 * @param source where the owner is reached
 * @param target where the next one is reached; it must import the slots already
 * @param owner the next one
 */
public record SlotRelay(NodeAddress source, NodeAddress target, NodeId owner, List<Load> loads) {
    /** Most keys of a slot: a server compares each key that it watches with all others ({@code multi.c}, watchForKey). */
    public static final int MOST_KEYS = 200;

    /** Who may not send this cannot be helped by a relay. */
    public static final NodeCommand COPY = NodeCommand.of("RESTORE-ASKING");

    /** The outcome for a slot that has gone over with all its keys. */
    public static final NodeReply DONE = NodeReply.Text.of("OK");

    /** The outcome for a slot that the source has released, with keys that came meanwhile and are still there. */
    public static final NodeReply KEYS_LEFT = NodeReply.Text.of("KEYSLEFT");

    /** The outcome for a slot that was left as it was: a key has changed, or the values are too much for this way. */
    public static final NodeReply DECLINED =
            new NodeReply.Failure("DECLINED a key has changed, or the values are too many");

    private static final int MOST_BYTES = 1 << 20;
    /** Texts of a slot that are read before their bytes are counted. */
    private static final int TEXTS_AT_ONCE = 16;

    /**
     * The value of each key, and behind it the time to live if it has one; nothing if the values are too much. Strings come as they are and without
     * a question about the time where nothing expires: half the work of a DUMP and a PTTL for each. Everything else comes as DUMP has it, in a list.
     */
    private static final byte[] READ = bytes("local all, bytes, values = {}, 0, nil "
            + "local forever = string.find(redis.call('INFO', 'keyspace'), 'db0:keys=%d+,expires=0,') "
            + "for i, key in ipairs(KEYS) do "
            + "local at = (i - 1) % " + TEXTS_AT_ONCE + " + 1 "
            + "if at == 1 then values = redis.call('MGET', unpack(KEYS, i, math.min(#KEYS, i + " + (TEXTS_AT_ONCE - 1)
            + "))) end "
            + "local value = values[at] "
            + "local dump = not value and redis.call('DUMP', key) "
            + "bytes = bytes + #(value or dump or '') "
            + "if bytes > " + MOST_BYTES + " then return false end "
            + "all[#all + 1] = dump and {dump} or value "
            + "local life = forever and -1 or redis.call('PTTL', key) "
            + "if life >= 0 then all[#all + 1] = life end "
            + "end return all");

    /**
     * Slot by slot all or nothing: a plain transaction would go on to the deletion if the target were no master any more. Answers with the keys that
     * are left in each slot, or less than nothing for one that was not let go. Keys of several slots may not be declared as such (CROSSSLOT).
     */
    private static final byte[] RELEASE = bytes("local at, left = 2, {} "
            + "while ARGV[at] do "
            + "local slot, last = ARGV[at], at + 1 + ARGV[at + 1] "
            + "local done = redis.pcall('CLUSTER', 'SETSLOT', slot, 'MIGRATING', ARGV[1]) "
            + "if not done.err then "
            + "done = redis.pcall('DEL', unpack(ARGV, at + 2, last)) "
            + "if type(done) == 'table' then redis.call('CLUSTER', 'SETSLOT', slot, 'STABLE') "
            + "else done = redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot) end "
            + "end "
            + "left[#left + 1] = type(done) == 'table' and -1 or done "
            + "at = last + 1 "
            + "end return left");

    private static final byte[] EVAL = bytes("EVAL");
    private static final byte[] RESTORE = bytes(COPY.name());
    private static final byte[] DELETE = bytes("DEL");
    private static final byte[] FOREVER = bytes("0");
    private static final byte[] GONE = {};
    private static final NodeCommand ASKING = NodeCommand.of("ASKING");

    public SlotRelay {
        loads = List.copyOf(loads);
    }

    /**
     * One slot.
     *
     * @param keys all of them, between 1 and {@link #MOST_KEYS}
     */
    public record Load(int slot, List<byte[]> keys) {
        /** To the commands of {@link #read}. */
        public static final int REPLIES = 2;

        public Load {
            keys = List.copyOf(keys);
        }

        /** Begins to watch the keys and reads them; two replies, of which {@link #copy} takes the second. */
        public List<NodeCommand> read() {
            return List.of(
                    command(bytes("WATCH"), keys),
                    script(READ, Stream.concat(Stream.of(bytes(Integer.toString(keys.size()))), keys.stream())));
        }

        /**
         * Adds what the target has to be told for copies of all keys that there were.
         *
         * @param dumped what DUMP would say of a string
         * @return the keys, one command for each; none if there are none to be had
         */
        public Copies copy(NodeReply read, UnaryOperator<byte[]> dumped, CommandBuffer toTarget) {
            List<NodeReply> items = read instanceof NodeReply.Sequence all ? all.items() : List.of();
            List<byte[]> copied = new ArrayList<>(keys.size());
            int next = 0;
            for (byte[] key : items.isEmpty() ? List.<byte[]>of() : keys) {
                NodeReply value = items.get(next++);
                NodeReply life = next < items.size() ? items.get(next) : value;
                next += life instanceof NodeReply.Whole ? 1 : 0;
                byte[] dump = value instanceof NodeReply.Text text ? dumped.apply(text.bytes()) : dump(value);
                if (dump.length > 0) {
                    toTarget.begin(4);
                    toTarget.word(RESTORE);
                    toTarget.word(key);
                    // as MIGRATE does: what has less than a millisecond left shall not live for ever
                    toTarget.word(
                            life instanceof NodeReply.Whole left
                                    ? bytes(Long.toString(Math.max(1, left.value())))
                                    : FOREVER);
                    toTarget.word(dump);
                    copied.add(key);
                }
            }
            return new Copies(slot, copied);
        }

        /** Empty for a key that was gone. */
        private static byte[] dump(NodeReply value) {
            return value instanceof NodeReply.Sequence one && one.items().get(0) instanceof NodeReply.Text dump
                    ? dump.bytes()
                    : GONE;
        }
    }

    /** What the target has of a slot. */
    public record Copies(int slot, List<byte[]> keys) {}

    /**
     * Lets slots go, unless a key has changed since it was read; three replies, of which {@link #outcomes} takes the last.
     *
     * @param copied all keys that they had; those that were gone when they were read still are
     */
    public static List<NodeCommand> release(NodeId owner, List<Copies> copied) {
        Stream<byte[]> slots = copied.stream()
                .flatMap(one -> Stream.concat(
                        Stream.of(one.slot(), one.keys().size()).map(number -> bytes(Integer.toString(number))),
                        one.keys().stream()));
        return List.of(
                NodeCommand.of("MULTI"),
                script(RELEASE, Stream.concat(Stream.of(FOREVER, bytes(owner.value())), slots)),
                NodeCommand.of("EXEC"));
    }

    /**
     * What became of slots that were to be released, in their order; {@link #DECLINED} leaves copies at the target.
     *
     * @param told the last of the replies
     */
    public static List<NodeReply> outcomes(NodeReply told, int slots) {
        List<NodeReply> left = told instanceof NodeReply.Sequence all
                        && all.items().size() == 1
                        && all.items().get(0) instanceof NodeReply.Sequence bySlot
                ? bySlot.items()
                : List.of();
        return IntStream.range(0, slots)
                .mapToObj(i -> outcome(i < left.size() ? left.get(i) : DECLINED))
                .toList();
    }

    private static NodeReply outcome(NodeReply left) {
        long keys = left instanceof NodeReply.Whole number ? number.value() : -1;
        return keys < 0 ? DECLINED : keys == 0 ? DONE : KEYS_LEFT;
    }

    /** Takes copies away from a target whose source has not let the slot go; every second reply tells. */
    public static List<NodeCommand> drop(List<byte[]> copies) {
        List<NodeCommand> commands = new ArrayList<>(2 * copies.size());
        for (byte[] key : copies) {
            commands.add(ASKING);
            commands.add(NodeCommand.ofBytes(List.of(DELETE, key)));
        }
        return commands;
    }

    /** What the source carries out, two commands for each slot: for permission and records. */
    public List<NodeCommand> atSource() {
        List<NodeCommand> commands = new ArrayList<>(2 * loads.size());
        for (Load load : loads) {
            commands.add(
                    NodeCommand.of("CLUSTER", "SETSLOT", Integer.toString(load.slot()), "MIGRATING", owner.value()));
            commands.add(command(DELETE, load.keys()));
        }
        return commands;
    }

    /** Outcomes of slots as those of the commands of {@link #atSource}. */
    public static List<NodeReply> twice(List<NodeReply> outcomes) {
        return outcomes.stream().flatMap(one -> Stream.of(one, one)).toList();
    }

    /** The way back from {@link #twice}. */
    public static List<NodeReply> once(List<NodeReply> twice) {
        return IntStream.range(0, twice.size() / 2)
                .mapToObj(i -> twice.get(2 * i))
                .toList();
    }

    /** What the target carries out, one for each slot, without the values. */
    public List<NodeCommand> atTarget() {
        List<NodeCommand> commands = new ArrayList<>(loads.size());
        for (Load load : loads) {
            commands.add(command(RESTORE, load.keys()));
        }
        return commands;
    }

    /** @param arguments the number of keys first */
    private static NodeCommand script(byte[] text, Stream<byte[]> arguments) {
        return command(EVAL, Stream.concat(Stream.of(text), arguments).toList());
    }

    private static NodeCommand command(byte[] name, List<byte[]> arguments) {
        List<byte[]> words = new ArrayList<>(arguments.size() + 1);
        words.add(name);
        words.addAll(arguments);
        return NodeCommand.sharing(words);
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }
}
