package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.lesson.ExperimentRun.Result;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What the experiments of each lesson must lead to, so that its answers are true. The same claims are tested in labs and on real servers. */
@Execution(ExecutionMode.CONCURRENT)
abstract class LessonClaims {
    private final List<Result> noted = new ArrayList<>();
    private final List<String> printed = new ArrayList<>();
    private final List<DeploymentSnapshot> after = new ArrayList<>();

    /** Empty in a lab. */
    abstract Optional<TestServer> server();

    /** Carries out the experiments, and calls {@link #note} after each. */
    abstract void play(Lesson lesson, List<Experiment> experiments);

    final void note(Result result, ExperimentRun run, DeploymentSnapshot now) {
        noted.add(result);
        run.typed().forEach(one -> printed.add(one.output()));
        after.add(now);
    }

    /** What each experiment led to, in order. */
    private List<Result> give(String id) {
        return give(id, Map.of());
    }

    /** @param readingSeconds by experiment, from 0: for so long the class looks at its end. An outage that a lesson calls lasting must outlast that */
    private List<Result> give(String id, Map<Integer, Integer> readingSeconds) {
        Lesson lesson = LessonCatalog.lesson(id, Locale.ENGLISH);
        List<Experiment> experiments = new ArrayList<>();
        for (Lesson.Page page : lesson.pages()) {
            page.experiment().ifPresent(own -> {
                List<Experiment.Step> steps = new ArrayList<>(own.steps());
                steps.add(new Experiment.Wait(readingSeconds.getOrDefault(experiments.size(), 0) * 1_000_000L));
                experiments.add(new Experiment(steps));
            });
        }
        play(lesson, experiments);
        return noted;
    }

    /** The number of the host of each master that answers after an experiment. Real servers have no host names: host01 has the address ….11. */
    private List<Integer> masters(int experiment) {
        DeploymentSnapshot now = after.get(experiment);
        return now.topology().masters().stream()
                .filter(master -> now.answers(master.id()))
                .map(master -> Integer.parseInt(hostOf(now, master).replaceAll(".*\\.1|host", "")))
                .toList();
    }

    private static String hostOf(DeploymentSnapshot now, ClusterNode node) {
        return now.hostAt(node.address()).orElseThrow().name();
    }

    @Test
    void aDeadHostCostsSomeSeconds() {
        List<Result> results = give("a-host-dies");

        assertThat(results.getFirst().outageMicros()).isBetween(2_000_000L, 8_000_000L);
        assertThat(results.getLast().lost()).isPresent();
        assertThat(masters(1)).hasSize(3).doesNotContain(2);
    }

    @Test
    void aShortPauseIsForgivenAndALongOneIsNot() {
        List<Result> results = give("false-alarm");

        assertThat(results.getFirst().outageMicros()).isLessThan(2_500_000);
        assertThat(results.getLast().outageMicros()).isGreaterThan(3_000_000);
        assertThat(masters(0)).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(masters(1)).hasSize(3).doesNotContain(2);
    }

    @Test
    void whatWasOnItsWayToTheReplicaIsLost() {
        List<Result> results = give("far-away");

        assertThat(results.getFirst().lost().orElseThrow()).isBetween(1L, 1_000L);
    }

    @Test
    void withoutAMajorityNothingTakesOver() {
        List<Result> results = give("why-three-hosts", Map.of(0, 15));

        assertThat(results.getFirst().outageMicros()).isGreaterThan(15_000_000L);
        // a second of writes was not on the disk yet
        assertThat(results.getLast().lost().orElseThrow()).isLessThan(1_100);
        assertThat(masters(0)).containsExactly(2);
    }

    @Test
    void theHigherEpochWins() {
        List<Result> results = give("who-is-right");

        assertThat(results.getFirst().outageMicros()).isBetween(2_000_000L, 8_000_000L);
        // only one master of the slots is left, or what was lost would not be known
        assertThat(results.getFirst().lost()).isPresent();
        assertThat(masters(0)).hasSize(3).doesNotContain(1);
    }

    @Test
    void withoutOneThirdOfTheSlotsNothingIsWritten() {
        List<Result> results = give("one-gap", Map.of(0, 10));

        assertThat(results.getFirst().outageMicros()).isGreaterThan(10_000_000L);
        assertThat(results.getLast().lost()).isPresent();
        // the other slots stop only when the failure is noticed
        assertThat(results.getFirst().allSlotsMicros())
                .isStrictlyBetween(
                        results.getFirst().outageMicros() / 2,
                        results.getFirst().outageMicros());
        assertThat(results).extracting(Result::isClusterDown).containsExactly(true, false);
        assertThat(masters(1)).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aMinorityLosesWhatItAcknowledged() {
        List<Result> results = give("split-brain");

        assertThat(results.getLast().lost().orElseThrow()).isPositive();
        assertThat(RivalOwners.of(after.getFirst()).slots()).hasSize(2);
        assertThat(masters(1)).hasSize(3).doesNotContain(1);
    }

    @Test
    void writesAreDownForAboutTheNodeTimeout() {
        List<Result> results = give("how-long");

        assertThat(results.getFirst().outageMicros()).isBetween(15_000_000L, 25_000_000L);
    }

    @Test
    void anEmptyMasterEmptiesItsReplica() {
        List<Result> results = give("came-back-empty");

        assertThat(results.getFirst().outageMicros()).isLessThan(5_000_000L);
        assertThat(results.getFirst().lost().orElseThrow()).isGreaterThan(100);
        assertThat(masters(0)).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void oneOfTwoReplicasTakesOver() {
        List<Result> results = give("which-replica");

        assertThat(results.getFirst().outageMicros()).isBetween(2_000_000L, 8_000_000L);
        assertThat(results.getLast().lost()).isPresent();
        assertThat(masters(1)).hasSize(3).doesNotContain(1);
    }

    @Test
    void oneSentinelOfThreeReplacesNobody() {
        List<Result> results = give("one-sentinel-left", Map.of(1, 15));

        assertThat(results).hasSize(3);
        assertThat(results.get(0).outageMicros()).isLessThan(2_000_000L);
        assertThat(results.get(1).outageMicros()).isGreaterThan(12_000_000L);
        assertThat(masters(1)).isEmpty();
    }

    @Test
    void sentinelsReplaceTheirMaster() {
        List<Result> results = give("sentinels-vote");

        // each split vote costs twice the failover-timeout of 10 s, as the lesson says
        assertThat(results.getFirst().outageMicros()).isBetween(1_000_000L, 60_000_000L);
        assertThat(masters(1)).hasSize(1).doesNotContain(1);
    }

    @Test
    void oneCommandMakesACluster() {
        give("one-command");

        assertThat(printed.get(0)).contains("cluster_state:fail");
        assertThat(after.getLast().topology().masters()).hasSize(3);
        assertThat(printed.get(2)).isEqualTo("(integer) 12182");
        assertThat(printed.get(3)).startsWith("(error) MOVED 12182 ");
        // the real redis-cli tells of redirections only at its own prompt
        assertThat(printed.get(4))
                .startsWith(server().isEmpty() ? "-> Redirected to slot [12182]" : "OK")
                .endsWith("OK");
    }

    @Test
    void aClusterIsMadeByHand() {
        List<Result> results = give("by-hand");

        assertThat(printed.get(5).lines()).hasSize(6);
        assertThat(printed.get(9)).contains("cluster_state:ok", "cluster_size:3");
        assertThat(printed).anyMatch(answer -> answer.startsWith("(error) CLUSTERDOWN"));
        assertThat(results.reversed()).extracting(Result::isClusterDown).startsWith(false, true);
        assertThat(results.getLast().outageMicros()).isPositive();
    }

    @Test
    void aClusterSurvivesTheRestartOfAllItsHosts() {
        List<Result> results = give("restart-everything");
        DeploymentSnapshot made = after.getFirst();
        assertThat(made.topology().masters())
                .hasSize(3)
                .allSatisfy(master -> assertThat(made.topology().nodes())
                        .filteredOn(node -> node.masterId().equals(Optional.of(master.id())))
                        .as("replicas are on other hosts")
                        .noneMatch(replica -> hostOf(made, replica).equals(hostOf(made, master))));

        assertThat(results).hasSize(3);
        assertThat(results.getLast().lost().orElseThrow()).isLessThan(2_000);
    }

    @Test
    void aReplicaWithoutThePasswordOfItsMasterStaysAway() {
        give("password-later");

        assertThat(printed.get(1)).startsWith("(error) NOAUTH");
        assertThat(printed.get(2)).contains("connected_slaves:1");
        assertThat(printed.get(4)).contains("connected_slaves:0");
        assertThat(printed.getLast()).contains("connected_slaves:1");
    }

    @Test
    void aServerComesAndGoes() {
        give("grow-and-shrink");

        if (server().isPresent()) {
            // the real redis-cli prints no plan, but a line for each source
            assertThat(Pattern.compile("Moving (\\d+) slots")
                            .matcher(printed.get(1))
                            .results()
                            .mapToInt(moved -> Integer.parseInt(moved.group(1)))
                            .sum())
                    .as(printed.get(1))
                    .isEqualTo(4_096);
        } else {
            assertThat(printed.get(1)).contains("[OK] 4096 slots", "has no replica");
        }
        assertThat(printed).noneMatch(text -> text.contains("(error)") || text.contains("ERR"));
        assertThat(masters(2)).hasSize(3);
    }

    @Test
    void aSlotMovesWhileClientsWrite() {
        give("moved-and-ask");

        assertThat(printed.get(1)).startsWith("(error) MOVED 12182 ");
        assertThat(printed.subList(4, 6))
                .satisfiesExactly(
                        there -> assertThat(there).isEqualTo("bar"),
                        asked -> assertThat(asked).startsWith("(error) ASK 12182 "));
        assertThat(printed.get(6)).isEqualTo("bar");
        assertThat(printed.get(7)).contains("foo");
        assertThat(printed.get(9)).doesNotContain("foo");
        assertThat(printed.get(10)).startsWith("(error) ASK 12182 ");
        assertThat(printed.get(11)).endsWith("bar");
        assertThat(printed.get(14)).startsWith("(error) MOVED 12182 ");
        assertThat(printed.getLast()).isEqualTo("bar");
    }

    @Test
    void oneFullDiskAndOneDeadHostStopEverything() {
        List<Result> results = give("full-disk", Map.of(0, 5, 1, 12));

        assertThat(results.get(1).outageMicros()).isGreaterThan(8_000_000L);
        assertThat(results).hasSize(3);
        assertThat(results.get(0).isDown()).isTrue();
        assertThat(masters(0)).containsExactlyInAnyOrder(1, 2, 3);
        if (server().equals(Optional.of(TestServer.REDIS_7))) {
            assertThat(masters(1)).hasSize(3).contains(1, 3);
        } else {
            assertThat(masters(1)).containsExactly(3);
        }
    }

    @Test
    void sentinelsNameTheNewMaster() {
        give("ask-the-sentinels");

        assertThat(printed.get(1)).startsWith("OK 3 usable Sentinels");
        assertThat(printed.get(3)).isNotEqualTo(printed.get(0));
        assertThat(printed.getLast()).startsWith("1) \"slave\"");
    }
}
