package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.clusterarium.app.engine.history.HistoryStore;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.operation.OperationJournal;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Reads from the journals which operations this program has carried out. The window and the command line write the same journals. */
public final class PastOperations implements HistoryStore.OperationSource {
    private static final int MAX_NAMED = 3;

    private final Path folder;

    /** Journals that have not changed are read only once. */
    private final Map<Path, Summary> known = new ConcurrentHashMap<>();

    /** @param operation empty if the journal cannot be read, or if no step has begun */
    private record Summary(long bytes, Set<NodeId> nodes, Optional<Change.Operated> operation) {}

    /** @param folder of the journals; need not exist */
    public PastOperations(Path folder) {
        this.folder = folder;
    }

    @Override
    public List<Change.Operated> find(Set<NodeId> nodes, long fromMicros, long toMicros) throws IOException {
        List<Path> journals = new ArrayList<>(OperationJournals.in(folder));
        journals.addAll(OperationJournals.in(folder.resolve(JournalFile.ARCHIVE)));
        Stream<Change.Operated> planned = journals.stream()
                .filter(journal -> journal.toFile().lastModified() >= fromMicros / 1_000)
                .map(journal -> known.compute(journal, PastOperations::summary))
                .filter(summary -> !Collections.disjoint(summary.nodes(), nodes))
                .flatMap(summary -> summary.operation().stream());
        return Stream.concat(planned, PastSwitches.find(folder, nodes).stream())
                .filter(operation -> operation.toMicros() >= fromMicros && operation.fromMicros() < toMicros)
                .distinct()
                .toList();
    }

    private static Summary summary(Path path, @Nullable Summary earlier) {
        long bytes = path.toFile().length();
        if (earlier != null && earlier.bytes() == bytes) {
            return earlier;
        }
        try {
            OperationJournal journal = JournalFile.read(path);
            Plan plan = journal.state().operation().plan();
            return new Summary(
                    bytes,
                    Set.copyOf(plan.madeFor().nodes()),
                    Optional.of(journal)
                            .filter(any -> !journal.entries().isEmpty())
                            .map(PastOperations::operation));
        } catch (IOException | MalformedTextException | IllegalStateException unreadable) {
            // the next operation complains about such a journal
            return new Summary(bytes, Set.of(), Optional.empty());
        }
    }

    /** The addresses of the first nodes whose role, membership or slots the plan changes. */
    private static String changedNodes(Plan plan) {
        List<String> addresses = plan.steps().stream()
                .flatMap(step -> switch (step) {
                    case PlanStep.Failover failover -> Stream.of(failover.replica());
                    case SentinelStep.FailOver failover ->
                        Stream.of(failover.isOpen() ? failover.master() : failover.replica());
                    case PlanStep.Replicate replicate -> Stream.of(replicate.node());
                    case PlanStep.Meet meet -> Stream.of(meet.node());
                    case PlanStep.Forget forget -> Stream.of(forget.node());
                    case PlanStep.Detach detach -> Stream.of(detach.node());
                    case PlanStep.AddSlots slots -> Stream.of(slots.node());
                    case PlanStep.ClaimSlots slots -> Stream.of(slots.node());
                    case PlanStep.YieldSlots slots -> Stream.of(slots.node());
                    case PlanStep.CloseSlots slots -> Stream.of(slots.node());
                    case PlanStep.MoveKeys keys -> Stream.of(keys.source());
                    case PlanStep.DeleteCopies copies -> Stream.of(copies.node());
                    default -> Stream.<NodeId>empty();
                })
                .distinct()
                .flatMap(id -> plan.node(id).stream())
                .map(node -> node.address().hostAndPort())
                .toList();
        return addresses.size() <= MAX_NAMED
                ? String.join(", ", addresses)
                : String.join(", ", addresses.subList(0, MAX_NAMED)) + ", …";
    }

    private static Change.Operated operation(OperationJournal journal) {
        Plan plan = journal.state().operation().plan();
        String setting = plan.steps().stream()
                .flatMap(step -> switch (step) {
                    case PlanStep.Configure set -> Stream.of(set.parameter() + " " + set.value());
                    case SentinelStep.Set set
                    when plan.steps().stream().allMatch(SentinelStep.Set.class::isInstance)
                            && !SecretParameters.isSecret(set.option()) -> Stream.of(set.option() + " " + set.value());
                    default -> Stream.<String>empty();
                })
                .findFirst()
                .orElseGet(() -> plan.moves().isEmpty() ? changedNodes(plan) : "");
        return new Change.Operated(
                journal.entries().getFirst().timeMillis() * 1_000,
                journal.entries().getLast().timeMillis() * 1_000,
                plan.kind(),
                journal.state().phase() == OperationState.OperationPhase.DONE,
                setting,
                plan.movedSlots().size());
    }
}
