package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;

/** A slot move that the servers do themselves: the commands to start, poll and cancel it (documentation of CLUSTER MIGRATION and CLUSTER MIGRATESLOTS). */
public record AtomicMove(MoveDriver driver, SlotMove move) {
    /** Fragments of error messages that are worth a retry: a node is still busy with its last task, or does not know the latest owner yet. */
    private static final List<String> TRANSIENT_ERRORS = List.of(
            "already in progress",
            "already migrating",
            "already being imported",
            "overlapping import",
            "not served by this node",
            "not the owner",
            "already the owner",
            "does not agree",
            "does not know",
            "unknown node name",
            "different source nodes",
            "was flushed",
            // a source that waited too long for the target; the owners tell whether the slots have arrived
            "unpaused before migration completed");

    /** @throws IllegalArgumentException for the driver that is not atomic */
    public AtomicMove {
        if (!driver.isAtomic()) {
            throw new IllegalArgumentException("Not an atomic driver: " + driver);
        }
    }

    /** The node that receives all commands for this move. Cancelling on another node would not end the move. */
    public NodeId node() {
        return isPulled() ? move.target() : move.source();
    }

    /** The other end of the move. It knows the task too, and may have a better reason for a failure. */
    public NodeId otherNode() {
        return isPulled() ? move.source() : move.target();
    }

    private boolean isPulled() {
        return driver == MoveDriver.CLUSTER_MIGRATION;
    }

    /** Returns the command that starts the move. CLUSTER MIGRATION IMPORT replies with the task name, CLUSTER MIGRATESLOTS with {@code OK}. */
    public NodeCommand start() {
        List<String> words = new ArrayList<>();
        words.addAll(isPulled() ? List.of("MIGRATION", "IMPORT") : List.of("MIGRATESLOTS", "SLOTSRANGE"));
        for (SlotRange range : move.slots().ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        if (!isPulled()) {
            words.add("NODE");
            words.add(move.target().value());
        }
        return NodeCommand.of("CLUSTER", words.toArray(String[]::new));
    }

    /** Returns the command that lists the tasks; {@link ServerTask#list} parses its reply. */
    public NodeCommand poll() {
        return isPulled()
                ? NodeCommand.of("CLUSTER", "MIGRATION", "STATUS", "ALL")
                : NodeCommand.of("CLUSTER", "GETSLOTMIGRATIONS");
    }

    /** Returns the command that cancels this move. With MIGRATESLOTS it cancels all outgoing moves of the source: see {@link #cancelsOthers}. */
    public NodeCommand cancel(String task) {
        return isPulled()
                ? NodeCommand.of("CLUSTER", "MIGRATION", "CANCEL", "ID", task)
                : NodeCommand.of("CLUSTER", "CANCELSLOTMIGRATIONS");
    }

    /** Whether {@link #cancel} would also end tasks that this program did not start. */
    public boolean cancelsOthers(List<ServerTask> tasks, String task) {
        return !isPulled()
                && tasks.stream()
                        .anyMatch(one -> one.leaves()
                                && !one.state().isOver()
                                && !one.name().equals(task));
    }

    /**
     * The newest task of exactly these slots to this target.
     *
     * @param tasks as {@link #node()} reports them
     * @param except names of tasks that are known to be others
     */
    public Optional<ServerTask> find(List<ServerTask> tasks, Set<String> except) {
        return tasks.stream()
                .filter(task ->
                        task.slots().equals(move.slots()) && hasThisTarget(task) && !except.contains(task.name()))
                .findFirst();
    }

    /** A task that is moving some of these slots to this target now. An operation that goes on after a crash may divide its slots in another way. */
    public Optional<ServerTask> findRunning(List<ServerTask> tasks) {
        return tasks.stream()
                .filter(task -> !task.state().isOver()
                        && hasThisTarget(task)
                        && !task.slots().and(move.slots()).isEmpty())
                .findFirst();
    }

    private boolean hasThisTarget(ServerTask task) {
        return task.leaves() != isPulled()
                && (task.target().isEmpty()
                        || task.target().equals(move.target().value()));
    }

    /** Whether the server's error is temporary, so that a retry may succeed. */
    public static boolean isTransient(String complaint) {
        String words = complaint.toLowerCase(Locale.ROOT);
        return TRANSIENT_ERRORS.stream().anyMatch(words::contains);
    }
}
