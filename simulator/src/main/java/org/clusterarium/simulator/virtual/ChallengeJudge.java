package org.clusterarium.simulator.virtual;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Challenge.Verdict;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.twin.Scenario;

/** Judges an attempt at a challenge. Each check runs in its own fork of the simulation, so the user's lab stays as it is. */
public final class ChallengeJudge {
    private ChallengeJudge() {}

    /**
     * Replays the user's actions once for each check. That can take some seconds.
     *
     * @param scenario of the user's lab, up to the moment of the origin
     * @param sinceMicros when the challenge began, on the clock of the lab
     * @throws IllegalArgumentException if a step of a check cannot be done; the message is for the author
     */
    public static Verdict judge(Challenge challenge, Scenario scenario, Origin attempt, long sinceMicros) {
        Timeline played = attempt.from().timeline();
        Optional<Verdict> objection = challenge.ruleViolation(
                Challenge.moves(played, sinceMicros),
                played.snapshotAt(attempt.atMicros()).hosts());
        if (objection.isPresent()) {
            return objection.get();
        }
        Scenario past = scenario.fork(attempt.atMicros() - VirtualClock.START_MICROS, List.of(), false);
        Iterator<Challenge.Check> checks = challenge.checks().iterator();
        while (true) {
            Challenge.Check check = checks.next();
            VirtualLab future = VirtualLab.form(new VirtualLab.Options("check", past, Optional.of(attempt)));
            play(
                    check.steps(),
                    future,
                    TimeUnit.MILLISECONDS.toMicros(scenario.stage().recoveryMillis()));
            if (!check.expected().holds(future.timeline(), sinceMicros, future.nowMicros())) {
                return new Verdict.Missed(check, future.timeline(), sinceMicros);
            } else if (!checks.hasNext()) {
                return new Verdict.Solved(check, future.timeline(), sinceMicros);
            }
        }
    }

    /** Plays the steps, and then gives the lab as much time as a failover may take. */
    private static void play(Experiment steps, VirtualLab lab, long recoveryMicros) {
        String problem = VirtualExperiment.play(steps, lab, (steps.steps().size() + 1) * recoveryMicros)
                .problem();
        if (!problem.isEmpty()) {
            throw new IllegalArgumentException(problem);
        }
        VirtualExperiment.play(new Experiment(List.of(new Experiment.Wait(recoveryMicros))), lab, recoveryMicros);
    }
}
