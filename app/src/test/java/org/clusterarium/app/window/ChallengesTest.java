package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Challenge.Verdict;
import org.clusterarium.model.lesson.Condition;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.ChallengeJudge;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.lesson.ChallengeWords;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Each challenge that comes with the program has a solution, and the simulator tells it from a near miss. */
class ChallengesTest {
    private static final long LIMIT_MICROS = 120_000_000;
    private static final String FOLLOW = "redis-cli -h {%1$d.ip} -p {%1$d.port} cluster replicate {%2$d.id}\n";

    /** @param missed what the simulator says about the near miss */
    record Attempts(String id, String solution, String nearMiss, String missed) {}

    static final List<Attempts> ATTEMPTS = List.of(
            new Attempts(
                    "lose-a-write",
                    "cut off host01\nuntil promoted\nconnect",
                    "cut off host01\nwait 1\nconnect",
                    "No acknowledged write was lost."),
            new Attempts("stop-the-cluster", "kill host03", "kill host01", "All slots are served."),
            new Attempts(
                    "place-six-nodes",
                    FOLLOW.formatted(2, 3) + FOLLOW.formatted(4, 5) + FOLLOW.formatted(6, 1) + "until healed",
                    FOLLOW.formatted(2, 3) + FOLLOW.formatted(4, 1) + "until healed",
                    "The simulator tried this: host03 killed."),
            new Attempts("two-sentinel-masters", "cut off host01", "cut off host03", "A is the master."),
            new Attempts(
                    "replace-a-living-master",
                    "cut off host01\nuntil promoted\nconnect",
                    "cut off host01\nwait 1\nconnect",
                    "No replica was promoted."),
            new Attempts(
                    "kill-every-master",
                    "kill host01\nuntil promoted\nkill host02\nuntil promoted\nkill host03",
                    "kill host01\nuntil promoted\nkill host02\nkill host03",
                    "1 of 3 masters is left to vote."));

    private static List<String> judge(String id, String moves, Class<? extends Verdict> expected) {
        Lesson lesson = LessonCatalog.lesson(id, Locale.ENGLISH);
        Scenario scenario =
                Scenario.of(LabOptions.of(lesson.lab()), lesson.lab().seed()).withWrites(100);
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(id, scenario));
        lesson.pages().stream().flatMap(page -> page.experiment().stream()).forEach(setUp -> play(setUp, lab));
        long since = lab.nowMicros();
        play(Experiment.read("wait 1\n" + moves, 1), lab);
        Challenge challenge =
                ((Lesson.ChallengeBlock) lesson.pages().getLast().blocks().getLast()).challenge();

        Verdict verdict = ChallengeJudge.judge(challenge, lab.scenario(), new Origin(lab, lab.nowMicros()), since);

        List<String> words = new ChallengeWords(Locale.ENGLISH).verdict(verdict, NodeNames.of(lab.latest()));
        assertThat(verdict).as(words.toString()).isInstanceOf(expected);
        return words;
    }

    private static void play(Experiment experiment, VirtualLab lab) {
        assertThat(VirtualExperiment.play(experiment, lab, LIMIT_MICROS).result())
                .isPresent();
    }

    @Tag("nightly")
    @ParameterizedTest
    @FieldSource("ATTEMPTS")
    void theSolutionWinsAndTheNearMissIsExplained(Attempts attempts) {
        assertThat(judge(attempts.id(), attempts.solution(), Verdict.Solved.class))
                .startsWith("Solved.");
        assertThat(String.join(" ", judge(attempts.id(), attempts.nearMiss(), Verdict.Missed.class)))
                .startsWith("Not solved yet.")
                .contains(attempts.missed());
    }

    @Test
    void writesThatAnExperimentHasLostSolveNoChallenge() {
        Lesson lesson = LessonCatalog.lesson("lose-a-write", Locale.ENGLISH);
        Scenario scenario = Scenario.of(LabOptions.of(lesson.lab()), 6).withWrites(100);
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("prepared", scenario));
        play(Experiment.read("cut off host01\nuntil promoted\nheal\nuntil writes lost\nuntil healed", 1), lab);
        long now = lab.nowMicros();

        Verdict verdict = ChallengeJudge.judge(
                Challenge.read("expect writes lost", 1), lab.scenario(), new Origin(lab, now), now);

        assertThat(new ChallengeWords(Locale.ENGLISH).verdict(verdict, NodeNames.of(lab.latest())))
                .startsWith("Not solved yet.")
                .endsWith("No acknowledged write was lost.");
        assertThat(Condition.WRITES_LOST.holds(lab.timeline(), 0, now)).isTrue();
        assertThat(Condition.WRITES_LOST.holds(lab.timeline(), now, now))
                .as("for the next experiment")
                .isFalse();
    }

    @Test
    void everyChallengeIsTried() {
        assertThat(ATTEMPTS).map(Attempts::id).isEqualTo(LessonCatalog.Chapter.CHALLENGES.ids());
    }

    @Test
    void movesAgainstTheRulesAreNamed() {
        assertThat(judge("stop-the-cluster", "kill host01\nkill host02", Verdict.WrongCount.class))
                .contains("The challenge needs 1 move, and you made 2.");
        assertThat(judge("kill-every-master", "kill host04\nkill host05\nkill host06", Verdict.NotAllowed.class))
                .contains("This move is not allowed: host04 killed.");
    }
}
