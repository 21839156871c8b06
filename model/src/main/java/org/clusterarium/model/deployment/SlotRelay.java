package org.clusterarium.model.deployment;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * A request to move slots with few keys through this process instead of by MIGRATE. The keys are copied while the source alone serves them; an importing node gets
 * no requests yet. Then one transaction on the source marks the slot as migrating and deletes the keys. It aborts if a key has changed meanwhile. Afterwards the
 * source redirects clients to the copies. Unlike in MIGRATE, neither node blocks on the other.
 *
 * @param source address of the current owner
 * @param target address of the new owner; it must already be importing the slots
 * @param owner id of the new owner
 */
public record SlotRelay(NodeAddress source, NodeAddress target, NodeId owner, List<Load> loads) {
    /** Maximum keys per slot. WATCH compares each key with all keys already watched ({@code multi.c}, watchForKey). */
    public static final int MAX_KEYS = 200;

    /** Users without this command move slots by MIGRATE. */
    public static final NodeCommand COPY = NodeCommand.of("RESTORE-ASKING");

    /** The outcome for a slot that has moved with all its keys. */
    public static final NodeReply DONE = NodeReply.Text.OK;

    /** The outcome for a slot that the source has released, but where keys created meanwhile remain on the source. */
    public static final NodeReply KEYS_LEFT = NodeReply.Text.of("KEYSLEFT");

    /** The outcome for a slot that was left unchanged: a key has changed, or the values are too large for a relay. */
    public static final NodeReply DECLINED =
            new NodeReply.Error("DECLINED a key has changed, or the values are too many");

    private static final byte[] RESTORE = bytes(COPY.name());
    private static final byte[] DELETE = bytes("DEL");

    private static final NodeCommand ASKING = NodeCommand.of("ASKING");

    public SlotRelay {
        loads = List.copyOf(loads);
    }

    /**
     * One slot to move, with its keys.
     *
     * @param keys at most {@link #MAX_KEYS}
     */
    public record Load(int slot, List<byte[]> keys) {

        public Load {
            keys = List.copyOf(keys);
        }
    }

    /** Returns ASKING and DEL for each copy, to clean up a target whose source has kept the slot. Every second reply is the result of a DEL. */
    public static List<NodeCommand> drop(List<byte[]> copies) {
        List<NodeCommand> commands = new ArrayList<>(2 * copies.size());
        for (byte[] key : copies) {
            commands.add(ASKING);
            commands.add(NodeCommand.ofBytes(List.of(DELETE, key)));
        }
        return commands;
    }

    /** The commands that the source runs, two per slot. Used for permission checks and logging. */
    public List<NodeCommand> atSource() {
        List<NodeCommand> commands = new ArrayList<>(2 * loads.size());
        for (Load load : loads) {
            commands.add(
                    NodeCommand.of("CLUSTER", "SETSLOT", Integer.toString(load.slot()), "MIGRATING", owner.value()));
            commands.add(command(DELETE, load.keys()));
        }
        return commands;
    }

    /** The commands that the target runs, one per slot, without the values. */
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
