package org.clusterarium.model.operation;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;

/**
 * What the journal of an interrupted move with {@link OperationEvent.Copying} can have left on the servers. Version 1.0 copied the keys of small slots to the
 * target before the source marked the slot. The source has served the originals ever since, so the copies must go before the slot moves.
 */
public final class RelayCopies {
    /** The most keys that one slot can have as copies. */
    public static final int MAX_KEYS = 200;

    private static final NodeCommand ASKING = NodeCommand.of("ASKING");

    private RelayCopies() {}

    /** Returns ASKING and DEL for each copy, for a target whose source has kept the slot. */
    public static List<NodeCommand> drop(List<byte[]> copies) {
        return copies.stream()
                .flatMap(key -> Stream.of(ASKING, NodeCommand.ofKey("DEL", key)))
                .toList();
    }
}
