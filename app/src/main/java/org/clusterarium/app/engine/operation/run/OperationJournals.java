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
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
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
    private final Optional<Path> instead;
    private final List<Path> unreadable = new ArrayList<>();

    /**
     * @param folder need not exist yet
     * @param complaints gets a sentence about each journal that cannot be read
     */
    public OperationJournals(Path folder, Consumer<String> complaints) {
        this(folder, complaints, Optional.empty());
    }

    private OperationJournals(Path folder, Consumer<String> complaints, Optional<Path> instead) {
        this.folder = folder;
        this.complaints = complaints;
        this.instead = instead;
    }

    /** Returns a copy for an operation that takes the place of the one with this journal, and so is not refused because of it. */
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

    /** What {@link #unfinished} could not read the last time, and complained of. */
    public List<Path> unreadable() {
        return List.copyOf(unreadable);
    }

    /** Puts them aside, where they are not read again; returns those that could be moved. */
    public List<Path> leaveUnreadable() {
        unreadable.forEach(JournalFile::putAway);
        return unreadable.stream().filter(Files::notExists).toList();
    }

    /** Cuts the plan into steps of so many slots at most. */
    public static Operation prepare(Plan plan, ClusterTopology now, int slotsPerStep) {
        String id = TIME.format(Instant.now()) + "-" + plan.kind().name().toLowerCase(Locale.ROOT);
        return Operation.prepare(id, plan, now, slotsPerStep);
    }

    /**
     * Begins a journal. Of several who do so at the same moment for the same nodes, one gets it.
     *
     * @throws IOException if the journal cannot be written
     * @throws RefusedException if another operation on these nodes is under way, or was left
     */
    public JournalFile begin(Operation operation) throws IOException {
        OwnerOnly.folder(folder);
        try (ProcessLock ignored = ProcessLock.await(folder.resolve("begin"))) {
            requireNothingLeft(
                    operation.plan().madeFor().nodes()::contains,
                    operation.plan().kind());
            return JournalFile.create(folder, operation);
        }
    }

    /**
     * @param next what shall begin
     * @throws RefusedException naming the operation that is in its way, and who is at it
     */
    public void requireNothingLeft(Predicate<NodeId> isHere, PlanKind next) throws IOException {
        for (Path path : unfinished(isHere)) {
            if (!instead.equals(Optional.of(path)) && !waitsFor(path, next)) {
                String name = String.valueOf(path.getFileName());
                throw JournalFile.holder(path)
                        .map(holder -> new RefusedException(PlanObstacle.OTHER_PROCESS, name, holder))
                        .orElseGet(() -> new RefusedException(PlanObstacle.LEFT_UNFINISHED, name));
            }
        }
    }

    /** Whether maintenance stands still until a server that came back with a new id has joined again. */
    public static boolean waitsFor(Path path, PlanKind next) throws IOException {
        return next == PlanKind.ADD_NODE
                && !JournalFile.isInUse(path)
                && JournalFile.read(path).state().operation().plan().kind() == PlanKind.MAINTENANCE;
    }

    /**
     * Journals of this cluster whose operation is neither done nor cancelled, the newest first. Others that need no user are put away: also what ended
     * before its first step, as if it had never been.
     */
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
                if (isOver(state.phase()) || state.phase() == OperationPhase.READY && !JournalFile.isInUse(path)) {
                    JournalFile.putAway(path);
                } else if (isHere) {
                    found.add(path);
                }
            } catch (NoSuchFileException putAway) {
                // by another process, which found the operation ended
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
