package org.clusterarium.model.plan;

/** Failures of a move of slots by SETSLOT and MIGRATE. */
public enum MoveObstacle implements ReasonCode {
    /** A third fact is only for the recovery: the slots of which a relay may have left copies. */
    SLOTS_FAILED("slots {0}: {1}"),
    TAKES_NO_KEYS("node {0} no longer takes keys of these slots. It became a replica, or the slots were closed there"),
    BUS_IS_DEAF("node {0} does not hear what node {1} says of itself: does the cluster bus between them work?"),
    KEYS_UNCONFIRMED("{0} did not confirm some keys in time. If clients deleted them meanwhile, they may be back"),
    FOREIGN_KEY("BUSYKEY: the target already has keys of this slot, foreign ones or copies of a broken MIGRATE{0}"),
    MARK_CHANGED(
            "another tool has changed the migration mark of the slot at {0}, so the slot was not handed over. Stop that tool, and run cluster fix"),
    PAUSED_INSIDE(
            "The move has stopped with these slots half moved: {0}. Clients find every key, but a failover can lose keys of these slots. Resume soon"),
    CANCELLED_INSIDE(
            "The move was cancelled with these slots half moved: {0}. Clients find every key, but a failover can lose keys of these slots. Undo the move, or plan a fix to complete them"),
    BUSY_AGAIN("BUSYKEY although replacing"),
    MOVE_TOO_SLOW("IOERR: source and target did not finish in time");

    private final String sentence;

    MoveObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
