package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class ChallengeViewModelTest {
    private static final Challenge.Verdict VERDICT = new Challenge.Verdict.WrongCount(1, 2);

    private final SampleDeployment lab = new SampleDeployment(SampleDeployment.END);
    private final CompletableFuture<Challenge.Verdict> said = new CompletableFuture<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final ChallengeViewModel attempt = new ChallengeViewModel(
            Challenge.read("moves 2\nexpect writes lost", 1), lab, SampleDeployment.END, () -> {});

    private void check() {
        attempt.check((challenge, simulation, since) -> said, Runnable::run, failures::add);
    }

    private void move() {
        ((RecordedTimeline) lab.timeline())
                .append(new TraceEvent.FaultInjected(SampleDeployment.END + 1, new Fault.KillHost("host01")));
        attempt.refresh();
    }

    @Test
    void aVerdictGoesWithTheNextMove() {
        check();
        assertThat(attempt.isChecking()).isTrue();
        said.complete(VERDICT);
        assertThat(attempt.verdict()).contains(VERDICT);

        move();

        assertThat(attempt.moves())
                .as("faults before the challenge are no moves")
                .containsExactly(new Fault.KillHost("host01"));
        assertThat(attempt.verdict()).isEmpty();
    }

    @Test
    void aVerdictAboutEarlierMovesIsNotShown() {
        check();
        move();
        said.complete(VERDICT);

        assertThat(attempt.verdict()).isEmpty();
        assertThat(attempt.isChecking()).isFalse();
    }

    @Test
    void aCheckThatFailsIsReported() {
        check();
        said.completeExceptionally(new IllegalArgumentException("There is no host09"));

        assertThat(failures).hasSize(1);
        assertThat(attempt.isChecking()).isFalse();
    }

    @Test
    void anAuthorLearnsTheLineOfAMistake() {
        for (String wrong : List.of("moves many", "allow dance", "expect luck", "dance")) {
            assertThatThrownBy(() -> Challenge.read("# rules\n" + wrong + "\nexpect healed", 7))
                    .isInstanceOfSatisfying(
                            ExperimentProblem.class,
                            problem -> assertThat(problem.line()).isEqualTo(8));
        }
        assertThatThrownBy(() -> Challenge.read("expect healed\nkill host01", 1))
                .hasMessageContaining("ends with");
    }
}
