package org.clusterarium.views.lesson;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.watch.Deployment;

/** An attempt at the challenge of a lesson: the moves so far, and what the simulator says about them. Needs no toolkit. */
public final class ChallengeViewModel {
    private final Challenge challenge;
    private final Deployment lab;
    private final long sinceMicros;
    private final Runnable changed;
    private List<Fault> moves = List.of();
    private List<Object> placement = List.of();
    private Optional<Challenge.Verdict> verdict = Optional.empty();
    private boolean isChecking;
    private boolean hasUncheckedMoves;
    /** Incremented with each move and check, so that a verdict about earlier moves is dropped. */
    private int revision;

    /**
     * @param sinceMicros when the challenge began, on the clock of the lab
     * @param changed called when the view must be updated
     */
    ChallengeViewModel(Challenge challenge, Deployment lab, long sinceMicros, Runnable changed) {
        this.challenge = challenge;
        this.lab = lab;
        this.sinceMicros = sinceMicros;
        this.changed = changed;
    }

    Challenge challenge() {
        return challenge;
    }

    /** The newest snapshot of the lab. */
    DeploymentSnapshot now() {
        return ExperimentDriver.latest(lab);
    }

    List<Fault> moves() {
        return moves;
    }

    /** The simulator's verdict; empty until the current moves have been checked. */
    public Optional<Challenge.Verdict> verdict() {
        return verdict;
    }

    boolean isChecking() {
        return isChecking;
    }

    boolean hasUncheckedMoves() {
        return hasUncheckedMoves;
    }

    /** Looks for new moves, and for replicas with another master. */
    void refresh() {
        List<Fault> made = Challenge.moves(lab.timeline(), sinceMicros);
        List<Object> masters = now().topology().nodes().stream()
                .filter(any -> challenge.allowsReplicate())
                .<Object>map(ClusterNode::masterId)
                .toList();
        if (!made.equals(moves) || !masters.equals(placement)) {
            hasUncheckedMoves = !made.isEmpty() || !placement.isEmpty();
            moves = made;
            placement = masters;
            verdict = Optional.empty();
            isChecking = false;
            revision++;
            changed.run();
        }
    }

    /** @param failed called on the window's thread if the challenge cannot be judged */
    void check(Challenge.Judge judge, Executor windowThread, Consumer<Throwable> failed) {
        refresh();
        int asked = ++revision;
        isChecking = true;
        hasUncheckedMoves = false;
        verdict = Optional.empty();
        changed.run();
        judge.judge(challenge, lab, sinceMicros)
                .whenComplete((result, failure) -> windowThread.execute(() -> {
                    if (asked == revision) {
                        isChecking = false;
                        verdict = Optional.ofNullable(result);
                        Optional.ofNullable(failure).ifPresentOrElse(failed, changed);
                    }
                }));
    }
}
