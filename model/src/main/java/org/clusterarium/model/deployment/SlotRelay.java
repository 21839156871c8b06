package org.clusterarium.model.deployment;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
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
    public static final int MAX_KEYS = 200;

    /** Users without this command move slots by MIGRATE. */
    public static final NodeCommand COPY = NodeCommand.of("RESTORE-ASKING");

    /** The outcome for a slot that has gone over with all its keys. */
    public static final NodeReply DONE = NodeReply.Text.OK;

    /** The outcome for a slot that the source has released, with keys that came meanwhile and are still there. */
    public static final NodeReply KEYS_LEFT = NodeReply.Text.of("KEYSLEFT");

    /** The outcome for a slot that was left as it was: a key has changed, or the values are too much for this way. */
    public static final NodeReply DECLINED =
            new NodeReply.Error("DECLINED a key has changed, or the values are too many");

    private static final byte[] RESTORE = bytes(COPY.name());
    private static final byte[] DELETE = bytes("DEL");

    private static final NodeCommand ASKING = NodeCommand.of("ASKING");

    public SlotRelay {
        loads = List.copyOf(loads);
    }

    /**
     * One slot.
     *
     * @param keys at most {@link #MAX_KEYS}
     */
    public record Load(int slot, List<byte[]> keys) {

        public Load {
            keys = List.copyOf(keys);
        }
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

    /** What the target carries out, one for each slot, without the values. */
    public List<NodeCommand> atTarget() {
        List<NodeCommand> commands = new ArrayList<>(loads.size());
        for (Load load : loads) {
            commands.add(command(RESTORE, load.keys()));
        }
        return commands;
    }

    /** A command with these arguments, which are not copied. */
    public static NodeCommand command(byte[] name, List<byte[]> arguments) {
        List<byte[]> words = new ArrayList<>(arguments.size() + 1);
        words.add(name);
        words.addAll(arguments);
        return NodeCommand.sharing(words);
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }
}
