package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link PlanStep.VerifyRestart}. While something differs it looks again every second, so that it goes on by itself as soon as the difference is gone; a
 * person can also accept it.
 */
final class VerifyRestartStep extends NodeStep {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<NodeId> nodes;
    private final RestartCheck check;
    private final List<Noted> notes = new ArrayList<>();
    /** Run ids of servers that were seen without data: a copy from their master hides that a moment later. */
    private final Set<String> emptyRuns = new HashSet<>();

    private List<Reason> differences = List.of();

    VerifyRestartStep(StepContext context, PlanStep.VerifyRestart step) {
        super(context);
        nodes = step.nodes();
        check = new RestartCheck(context.notes(), step.version());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.atEach(nodes, "info");
    }

    @Override
    public void begin() {
        List<Question> questions = nodes.stream()
                .flatMap(node -> Stream.concat(ServerNotes.QUESTIONS.stream(), Stream.of(VIEW))
                        .map(command -> new Question(addressOf(node), command)))
                .toList();
        askPatiently(questions, replies -> {
            if (!isFinished()) {
                int each = replies.size() / nodes.size();
                look(IntStream.range(0, nodes.size())
                        .mapToObj(i -> replies.subList(i * each, (i + 1) * each))
                        .toList());
            }
        });
    }

    /** @param answers of each node, the last of them its view */
    private void look(List<List<NodeReply>> answers) {
        List<ClusterTopology> views = ServerQuery.views(
                        answers.stream().map(List::getLast).toList())
                .stream()
                .map(NodeView::topology)
                .filter(view -> view.has(Capability.BUS))
                .toList();
        Optional<NodeId> stranger = AwaitReturnStep.stranger(nodes, this::addressOf, views);
        Optional<Reason> missing = IntStream.range(0, nodes.size())
                .mapToObj(i ->
                        AwaitReturnStep.notLoaded(nodes.get(i), answers.get(i).getFirst()))
                .flatMap(Optional::stream)
                .findFirst();
        if (stranger.isPresent()) {
            fail(why(PlanObstacle.NEW_ID, addressOf(stranger.get()).hostAndPort()));
        } else if (missing.isEmpty()) {
            compare(answers);
        } else if (differences.isEmpty()) {
            laterWithin(LOADING_SECONDS, this::begin, missing.get());
        } else {
            // the person corrects it
            later(PAUSE_NANOS, this::begin);
        }
    }

    private void compare(List<List<NodeReply>> answers) {
        List<Reason> found = new ArrayList<>();
        notes.clear();
        for (int i = 0; i < nodes.size(); i++) {
            Noted now = ServerNotes.read(nodes.get(i), true, answers.get(i)).orElseThrow();
            if (ServerNotes.startedEmpty(answers.get(i))) {
                emptyRuns.add(now.runId());
            }
            notes.add(now);
            found.addAll(check.differences(now, emptyRuns.contains(now.runId())));
        }
        differences = List.copyOf(found);
        if (found.isEmpty()) {
            complete();
        } else {
            later(PAUSE_NANOS, this::begin);
        }
    }

    /** Servers as they were accepted: what differs is expected of the next ones. */
    @Override
    public List<Noted> takeNotes() {
        return isComplete() ? List.copyOf(notes) : List.of();
    }

    @Override
    public boolean waitsForPerson() {
        return !differences.isEmpty() && !isFinished();
    }

    @Override
    public Optional<Reason> awaited() {
        return isFinished()
                ? Optional.empty()
                : differences.stream().findFirst().or(super::awaited);
    }

    @Override
    public void proceed() {
        if (!differences.isEmpty()) {
            complete();
        }
    }
}
