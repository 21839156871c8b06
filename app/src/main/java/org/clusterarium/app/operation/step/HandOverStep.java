package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link PlanStep.HandOver}: notes how the servers are, then waits for the person who works on them. Meanwhile it notes servers that start without
 * their keys.
 */
final class HandOverStep extends NodeStep {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final List<NodeId> nodes;
    private final List<NodeId> unknown;
    private final List<Noted> known;
    private final List<Noted> notes = new ArrayList<>();
    private boolean isWaiting;

    HandOverStep(StepContext context, PlanStep.HandOver step) {
        super(context);
        // since a note from before an interruption, a server may have been restarted
        List<Noted> earlier = context.notes();
        nodes = step.nodes();
        known = new ArrayList<>(earlier);
        unknown = nodes.stream()
                .filter(node -> earlier.stream().noneMatch(note -> note.node().equals(node)))
                .toList();
    }

    @Override
    public void needs(RequiredRights rights) {
        // a server that tells nothing is handed over all the same
    }

    @Override
    public void begin() {
        List<Question> questions = unknown.stream()
                .flatMap(node -> ServerNotes.QUESTIONS.stream().map(command -> new Question(addressOf(node), command)))
                .toList();
        askPatiently(questions, replies -> {
            int each = ServerNotes.QUESTIONS.size();
            for (int i = 0; i < unknown.size(); i++) {
                ServerNotes.read(unknown.get(i), false, replies.subList(i * each, (i + 1) * each))
                        .ifPresent(this::note);
            }
            isWaiting = true;
            nodes.stream().filter(new RestartCheck(known, "")::keepsData).forEach(this::watch);
        });
    }

    private void watch(NodeId node) {
        askPatiently(List.of(new Question(addressOf(node), INFO)), replies -> {
            ServerNotes.read(node, false, replies)
                    .filter(now -> now.keys() == 0 && !ServerNotes.isLoading(replies) && !known.contains(now))
                    .ifPresent(this::note);
            if (!isFinished()) {
                later(PAUSE_NANOS, () -> watch(node));
            }
        });
    }

    private void note(Noted server) {
        known.add(server);
        notes.add(server);
    }

    @Override
    public List<Noted> takeNotes() {
        List<Noted> taken = List.copyOf(notes);
        notes.clear();
        return taken;
    }

    @Override
    public boolean waitsForPerson() {
        return isWaiting && !isFinished();
    }

    @Override
    public void proceed() {
        complete();
    }

    @Override
    public void stop() {
        super.stop();
        stopsHere();
    }
}
