package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.engine.storage.ProcessLock;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** The journals of all operations that this person has carried out, in one folder. */
public final class OperationJournals {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path folder;
    private final Consumer<String> complaints;
    private final Optional<Path> replacedJournal;
    private final List<Path> unreadable = new ArrayList<>();

    /**
     * @param folder need not exist yet
     * @param complaints gets a sentence about each journal that cannot be read
     */
    public OperationJournals(Path folder, Consumer<String> complaints) {
        this(folder, complaints, Optional.empty());
    }

    private OperationJournals(Path folder, Consumer<String> complaints, Optional<Path> replacedJournal) {
        this.folder = folder;
        this.complaints = complaints;
        this.replacedJournal = replacedJournal;
    }

    /** Returns a copy that ignores this unfinished journal, for an operation that replaces it. */
    public OperationJournals insteadOf(Path journal) {
        return new OperationJournals(folder, complaints, Optional.of(journal));
    }

    /** Returns a reader of the same folder that does not complain, for a thread that reads it again and again. */
    OperationJournals quiet() {
        return new OperationJournals(folder, complaint -> {});
    }

    /** The folder of the program's state, in which the folder of the journals lies. */
    Path stateFolder() {
        return folder.resolveSibling("");
    }

    /** The journals that the last call of {@link #unfinished} could not read. */
    public List<Path> unreadable() {
        return List.copyOf(unreadable);
    }

    /** Archives the unreadable journals so that they are not read again. Returns those that were moved. */
    public List<Path> archiveUnreadable() {
        unreadable.forEach(JournalFile::archive);
        return unreadable.stream().filter(Files::notExists).toList();
    }

    /** Cuts the plan into steps of so many slots at most. */
    public static Operation prepare(Plan plan, ClusterTopology now, int slotsPerStep) {
        String id = TIME.format(Instant.now()) + "-" + plan.kind().name().toLowerCase(Locale.ROOT);
        return Operation.prepare(id, plan, now, slotsPerStep);
    }

    /**
     * Creates the journal of an operation. If several processes try at once for the same nodes, only one succeeds.
     *
     * @throws IOException if the journal cannot be written
     * @throws RefusedException if another operation on these nodes is running, or was left unfinished
     */
    public JournalFile begin(Operation operation) throws IOException {
        OwnerOnly.folder(folder);
        try (ProcessLock ignored = ProcessLock.await(folder.resolve("begin"))) {
            requireNoUnfinished(
                    operation.plan().madeFor().nodes()::contains,
                    operation.plan().kind());
            return JournalFile.create(folder, operation);
        }
    }

    /**
     * @param next the kind of plan that is about to start
     * @throws RefusedException naming the unfinished operation that blocks it, and the process that runs it
     */
    public void requireNoUnfinished(Predicate<NodeId> isHere, PlanKind next) throws IOException {
        for (Path path : unfinished(isHere)) {
            if (!replacedJournal.equals(Optional.of(path)) && !permits(path, next)) {
                String name = String.valueOf(path.getFileName());
                throw JournalFile.holder(path)
                        .map(holder -> new RefusedException(LockObstacle.OTHER_PROCESS, name, holder))
                        .orElseGet(() -> new RefusedException(LockObstacle.LEFT_UNFINISHED, name));
            }
        }
    }

    /**
     * Whether a plan may start although this journal is unfinished. A failover may while another process changes slots or members, because no lock may block it.
     * A node may be added during a stopped maintenance, so that a server with a new id can rejoin.
     */
    public static boolean permits(Path path, PlanKind next) throws IOException {
        return switch (next) {
            case FAILOVER -> JournalFile.isInUse(path) && LockClaim.isNeededFor(planOf(path));
            case ADD_NODE -> !JournalFile.isInUse(path) && planOf(path).kind() == PlanKind.MAINTENANCE;
            default -> false;
        };
    }

    private static Plan planOf(Path journal) throws IOException {
        return JournalFile.read(journal).state().operation().plan();
    }

    /** Journals of this cluster whose operation is neither done nor cancelled, newest first. Archives those that have ended or never started a step. */
    public List<Path> unfinished(ClusterTopology now) throws IOException {
        return unfinished(node -> now.node(node).isPresent());
    }

    private List<Path> unfinished(Predicate<NodeId> isMember) throws IOException {
        List<Path> found = new ArrayList<>();
        unreadable.clear();
        for (Path path : in(folder)) {
            try {
                OperationState state = JournalFile.read(path).state();
                boolean isHere =
                        state.operation().plan().madeFor().nodes().stream().anyMatch(isMember);
                boolean neverStarted = state.phase() == OperationPhase.READY && !JournalFile.isInUse(path);
                if (isOver(state.phase()) || neverStarted) {
                    JournalFile.archive(path);
                } else if (isHere) {
                    found.add(path);
                }
            } catch (NoSuchFileException putAway) {
                // archived by another process, which found that the operation had ended
            } catch (MalformedTextException | IllegalStateException e) {
                unreadable.add(path);
                complaints.accept(path + " cannot be read: " + e.getMessage()
                        + ". It may tell of an operation on this cluster: cluster check tells whether slots are open; "
                        + "cluster resume --leave puts the file aside.");
            }
        }
        Collections.reverse(found);
        return found;
    }

    private static boolean isOver(OperationPhase phase) {
        return phase == OperationPhase.DONE || phase == OperationPhase.CANCELLED;
    }

    /** The journals of a folder, the newest last; none if there is no folder. */
    public static List<Path> in(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(JournalFile.SUFFIX))
                    .sorted()
                    .toList();
        }
    }
}
