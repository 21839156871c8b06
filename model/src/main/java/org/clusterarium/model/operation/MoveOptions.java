package org.clusterarium.model.operation;

import org.clusterarium.model.operation.MigrateCommand.BigKeys;

/**
 * How a legacy slot move deals with what it finds.
 *
 * @param databases how many databases the cluster has: 1, unless the server has {@code cluster-databases}
 * @param replace whether keys that the target already has are overwritten with those of the owner; without it such a key stops the move, unless
 *     it can only come from this very move
 * @param attempts how often an action is tried before the move gives up, at least 1
 * @param ownCopies whether keys that the target of a slot has that is found open can only come from this very operation: the target had none when
 *     the operation opened it
 * @param bigKeys of the slots
 * @param relay whether slots with few keys are handed over by {@link org.clusterarium.model.deployment.SlotRelay}
 * @param relayed whether this very operation may have left copies at a target whose source has not released the slot, and still is the master that
 *     it was
 */
public record MoveOptions(
        int databases,
        boolean replace,
        int attempts,
        boolean ownCopies,
        BigKeys bigKeys,
        boolean relay,
        boolean relayed) {
    public static final MoveOptions DEFAULT = new MoveOptions(1, false, 5, false);

    /** For slots without big keys. */
    public MoveOptions(int databases, boolean replace, int attempts, boolean ownCopies) {
        this(databases, replace, attempts, ownCopies, BigKeys.NONE, false, false);
    }

    /** For slots with these. */
    public MoveOptions withBigKeys(BigKeys known) {
        return new MoveOptions(databases, replace, attempts, ownCopies, known, relay, relayed);
    }

    /** For going on with an operation that opened the slots itself. */
    public MoveOptions withOwnCopies(boolean own) {
        return new MoveOptions(databases, replace, attempts, own, bigKeys, relay, relayed);
    }

    /** For servers with so many databases. */
    public MoveOptions withDatabases(int number) {
        return new MoveOptions(number, replace, attempts, ownCopies, bigKeys, relay, relayed);
    }

    /** With or without the permission to overwrite. */
    public MoveOptions withReplace(boolean permitted) {
        return new MoveOptions(databases, permitted, attempts, ownCopies, bigKeys, relay, relayed);
    }

    /** With or without the way by this process, and with what such a way may have left behind. */
    public MoveOptions withRelay(boolean possible, boolean before) {
        return new MoveOptions(databases, replace, attempts, ownCopies, bigKeys, possible, before);
    }
}
