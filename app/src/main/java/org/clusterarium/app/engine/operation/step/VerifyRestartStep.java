package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.VerifyRestart}. While something differs, it polls every second and continues once the difference is gone or the user accepts it. */
final class VerifyRestartStep implements Step {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final List<NodeCommand> QUESTIONS = Stream.concat(
                    ServerNotes.QUESTIONS.stream(), Stream.of(ServerQuery.VIEW))
            .toList();

    private final List<NodeId> nodes;
    private final boolean isCluster;
    private final RestartCheck check;
    private final Set<Reason> accepted = new HashSet<>();

    /** The servers as they were at the last comparison. */
    private final List<Noted> notes = new ArrayList<>();

    /** Run ids of servers that were seen without data. A full sync from their master would hide that a moment later. */
    private final Set<String> emptyRunIds = new HashSet<>();

    VerifyRestartStep(StepContext context, PlanStep.VerifyRestart step) {
        nodes = step.nodes();
        isCluster = context.isCluster();
        check = new RestartCheck(context.notes(), step.version());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.atEach(nodes, "info");
    }

    @Override
    public void run(StepIo io) {
        Deadline deadline = io.deadline(StepIo.LOADING_TIMEOUT);
        List<Reason> open = new ArrayList<>();
        // poll until nothing differs, or the user has accepted each difference
        while (!isLastAccepted(io, open)) {
            List<List<NodeReply>> replies = ServerNotes.ask(io, nodes, QUESTIONS);
            Optional<Reason> notReady = whyNotReady(io, replies);
            if (notReady.isEmpty()) {
                open = differences(replies);
            }
            if (notReady.isEmpty() && open.isEmpty()) {
                break;
            } else if (open.isEmpty()) {
                deadline.retry(notReady.get());
            } else {
                io.askPerson(Optional.of(open.getFirst()));
                io.sleep(POLL_INTERVAL);
            }
        }
        // an accepted difference becomes the expected state for the next servers
        io.progress().notes.addAll(notes);
    }

    /**
     * Returns the reason for the first server that has not loaded its data; empty if all are ready.
     *
     * @param replies the replies of each node; the last one is its view
     */
    private Optional<Reason> whyNotReady(StepIo io, List<List<NodeReply>> replies) {
        List<ClusterTopology> views = ServerQuery.views(
                        replies.stream().map(List::getLast).toList())
                .stream()
                .map(NodeView::topology)
                .filter(view -> view.has(Capability.BUS))
                .toList();
        AwaitReturnStep.requireSameIds(nodes, io.context(), views);
        return IntStream.range(0, nodes.size())
                .mapToObj(i ->
                        AwaitReturnStep.notLoaded(nodes.get(i), replies.get(i).getFirst()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Takes the user's consent, which is only for the difference that was shown. Returns whether that leaves none open. */
    private boolean isLastAccepted(StepIo io, List<Reason> open) {
        if (!io.takeProceed() || open.isEmpty()) {
            return false;
        }
        accepted.add(withoutNodes(open.getFirst()));
        open.removeIf(this::isAccepted);
        return open.isEmpty();
    }

    private boolean isAccepted(Reason difference) {
        return accepted.contains(withoutNodes(difference));
    }

    /** The same difference on another server of the host needs no second question. */
    private static Reason withoutNodes(Reason difference) {
        return new Reason(
                difference.what(),
                difference.facts().stream()
                        .filter(fact -> !(fact instanceof NodeId))
                        .toList());
    }

    private List<Reason> differences(List<List<NodeReply>> replies) {
        List<Reason> found = new ArrayList<>();
        notes.clear();
        for (int i = 0; i < nodes.size(); i++) {
            Noted now = ServerNotes.read(nodes.get(i), true, replies.get(i)).orElseThrow();
            if (InfoReply.of(replies.get(i).getFirst()).startedEmpty()) {
                emptyRunIds.add(now.runId());
            }
            notes.add(now);
            if (isNeeded(now, replies.get(i))) {
                found.addFirst(Reason.of(StepObstacle.NEEDED_NOW, now.node()));
            }
            if (isCluster) {
                check.otherBus(now).ifPresent(found::add);
            }
            found.addAll(check.differences(now, emptyRunIds.contains(now.runId())));
        }
        found.removeIf(this::isAccepted);
        return found;
    }

    /** Whether a server that is still to be restarted has meanwhile become the one that has its shard's keys. */
    private boolean isNeeded(Noted now, List<NodeReply> replies) {
        NodeInfo info = NodeInfo.of(InfoReply.of(replies.getFirst()));
        return check.before(now.node())
                        .filter(before -> before.runId().equals(now.runId()))
                        .isPresent()
                && now.keys() > 0
                && (info.master() || !info.masterLinkUp());
    }
}
