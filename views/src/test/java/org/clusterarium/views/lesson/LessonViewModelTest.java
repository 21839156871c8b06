package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Condition;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.lesson.Lesson.Choice;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class LessonViewModelTest {
    private final List<Object> asked = new ArrayList<>();
    private final List<Consumer<String>> failures = new ArrayList<>();
    private boolean isLabOpen = true;
    private Executor windowThread = Runnable::run;
    private final MomentViewModel moment = new MomentViewModel();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL - 1_000_000);
    private final SampleDeployment foreignLab = new SampleDeployment(SampleDeployment.KILL);
    private final LessonViewModel lesson = new LessonViewModel(
            moment,
            new SimpleObjectProperty<>(Optional.of(new Labs() {
                @Override
                public void start(NewLab wanted) {
                    asked.add(wanted);
                }

                @Override
                public void start(NewLab wanted, Consumer<String> onFailure) {
                    start(wanted);
                    failures.add(onFailure);
                }

                @Override
                public boolean canEnd(Deployment deployment) {
                    return isLabOpen;
                }

                @Override
                public boolean isStartedFor(Deployment deployment, NewLab wanted) {
                    return !deployment.equals(foreignLab);
                }

                @Override
                public void end(Deployment deployment) {
                    asked.add(deployment);
                }
            })),
            task -> this.windowThread.execute(task));

    private static Lesson given() {
        return LessonCatalog.lesson("a-host-dies", Locale.ENGLISH);
    }

    private List<Choice> choices() {
        return ((Lesson.Question) lesson.current().blocks().get(1)).choices();
    }

    @Test
    void theLabComesAndGoesWithTheLesson() {
        lesson.open(given());
        assertThat(asked).containsExactly(given().lab().withTitle("8. A host dies"));
        assertThat(lesson.isReady()).isFalse();

        moment.deployment().set(Optional.of(sample));
        assertThat(lesson.isReady()).isTrue();
        lesson.close();
        assertThat(asked).last().isEqualTo(sample);
        assertThat(lesson.lesson().get()).isEmpty();
    }

    @Test
    void theLabThatTheWindowShowsWhenOneEndsIsNotTakenForTheNextLessons() {
        List<Runnable> later = new ArrayList<>();
        windowThread = later::add;

        lesson.open(given());
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL)));
        later.forEach(Runnable::run);
        moment.deployment().set(Optional.of(sample));

        assertThat(lesson.lab().get()).contains(sample);
        assertThat(lesson.isBeside().get()).isTrue();
    }

    @Test
    void aLabThatCannotStartIsNoLongerAwaitedUntilTheLessonStartsAgain() {
        Messages texts = Messages.of(LessonView.class, "Lesson", Locale.ENGLISH);
        lesson.open(given());
        assertThat(lesson.lab().isStarting()).isTrue();

        failures.getFirst().accept("The disk is full");
        lesson.turnPage(1);
        assertThat(lesson.lab().isStarting()).isFalse();
        assertThat(lesson.warning(texts)).isEqualTo("The disk is full");

        lesson.startAgain();
        assertThat(lesson.lab().isStarting()).isTrue();
        assertThat(lesson.warning(texts)).isEmpty();
    }

    @Test
    void aSkippedExperimentIsNamedOnLaterPagesUntilTheLessonStartsAgain() {
        Messages texts = Messages.of(LessonView.class, "Lesson", Locale.ENGLISH);
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        while (lesson.pendingExperiment().isEmpty()) {
            lesson.leavePage();
        }
        assertThat(lesson.warning(texts)).isEmpty();

        lesson.leavePage();
        assertThat(lesson.warning(texts)).startsWith("You skipped an experiment");
        lesson.turnPage(-1);
        assertThat(lesson.warning(texts)).isEmpty();

        lesson.startAgain();
        lesson.turnPage(given().pages().size());
        assertThat(lesson.warning(texts)).isEmpty();
    }

    @Test
    void anotherDeploymentIsShownWithoutTheLesson() {
        lesson.open(given());
        assertThat(lesson.isBeside().get()).as("while its lab starts").isTrue();
        moment.deployment().set(Optional.of(sample));
        assertThat(lesson.isBeside().get()).isTrue();

        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL)));
        assertThat(lesson.isBeside().get()).isFalse();
        moment.deployment().set(Optional.of(sample));
        assertThat(lesson.isBeside().get()).isTrue();
        lesson.close();
        assertThat(lesson.isBeside().get()).isFalse();
    }

    @Test
    void theRightAnswerIsShownWhenTheExperimentIsOver() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.turnPage(1);
        lesson.vote(choices().getFirst(), 1);
        lesson.vote(choices().getFirst(), 1);
        lesson.vote(choices().getFirst(), -1);
        assertThat(lesson.votes().of(choices().getFirst())).isEqualTo(1);

        Experiment experiment = lesson.current().experiment().orElseThrow();
        lesson.begin(experiment);
        lesson.pulse(1_000_000);
        assertThat(sample.injected()).containsExactly(new Fault.PowerOffHost("host02"));
        assertThat(lesson.isRevealed()).isFalse();

        sample.setNow(SampleDeployment.KILL + 1_500_000);
        lesson.pulse(1_000_000);
        assertThat(lesson.waited().get()).isEqualTo(2);

        sample.setNow(SampleDeployment.END);
        lesson.pulse(1_000_000);
        lesson.pulse(1_000_000);
        assertThat(lesson.isRevealed()).isTrue();
        assertThat(lesson.result(experiment).orElseThrow().outageMicros()).isPositive();
    }

    @Test
    void aRemoteLeadsThroughTheLesson() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.goForward();
        assertThat(lesson.page().get()).isEqualTo(1);
        assertThat(lesson.isAsking()).isTrue();
        lesson.vote(2);
        lesson.vote(9);
        assertThat(choices().stream().map(lesson.votes()::of)).containsExactly(0, 1, 0);

        lesson.goForward();
        lesson.pulse(1_000_000);
        assertThat(lesson.page().get()).as("the experiment comes first").isEqualTo(1);
        assertThat(sample.injected()).hasSize(1);

        lesson.goForward();
        lesson.goBack();
        assertThat(lesson.page().get()).as("pressed too often").isEqualTo(1);
        assertThat(lesson.run(lesson.current().experiment().orElseThrow())
                        .orElseThrow()
                        .waitsFor())
                .contains(new Experiment.Until(Condition.PROMOTED));

        sample.setNow(SampleDeployment.END);
        lesson.pulse(1_000_000);
        lesson.pulse(1_000_000);
        lesson.goForward();
        assertThat(lesson.page().get()).isEqualTo(2);
        assertThat(lesson.isAsking()).isFalse();
    }

    @Test
    void anErrorStaysIfThereIsNoPageToTurnTo() {
        lesson.open(LessonCatalog.lesson("split-brain", Locale.ENGLISH));
        lesson.turnPage(Integer.MAX_VALUE);
        lesson.showProblem("No host of this lab: host09");

        lesson.turnPage(1);

        assertThat(lesson.problem().get()).contains("host09");
    }

    @Test
    void aRemoteLeadsPastAnExperimentThatFails() {
        // this lab has no terminal, so the command of the experiment fails
        lesson.open(LessonCatalog.lesson("split-brain", Locale.ENGLISH));
        moment.deployment().set(Optional.of(sample));
        lesson.goForward();
        lesson.goForward();
        IntStream.range(0, 5).forEach(second -> {
            sample.setNow(SampleDeployment.KILL + second * 1_000_000L);
            lesson.pulse(1_000_000);
        });
        assertThat(lesson.problem().get()).contains("Commands can be typed");
        assertThat(lesson.isRevealed()).isFalse();

        lesson.goForward();
        assertThat(lesson.isRevealed()).isTrue();
        lesson.goForward();
        assertThat(lesson.page().get()).isEqualTo(2);
    }

    @Test
    void anExperimentIsNotSkippedWhileItsLabStarts() {
        lesson.open(given());

        IntStream.range(0, 5).forEach(press -> lesson.goForward());

        assertThat(lesson.page().get()).isEqualTo(1);
    }

    /** The page of that experiment asks about a pause of one second, so the time is the fault itself. */
    @Test
    void theOnlyTimeThatAnExperimentOfTheCatalogWaitsForIsTheLengthOfAPause() {
        assertThat(LessonCatalog.IDS.stream()
                        .flatMap(id -> LessonCatalog.lesson(id, Locale.ENGLISH).pages().stream())
                        .flatMap(page -> page.experiment().stream()
                                .flatMap(experiment -> experiment.steps().stream())
                                .filter(Experiment.Wait.class::isInstance)
                                .map(wait -> Map.entry(page.title(), wait))))
                .containsExactly(Map.entry("One second", new Experiment.Wait(1_000_000)));
    }

    @Test
    void theNextLessonIsOneKeyAway() {
        lesson.open(LessonCatalog.lesson("a-host-dies", Locale.SIMPLIFIED_CHINESE));
        lesson.turnPage(9);

        lesson.goForward();

        assertThat(lesson.lesson().get())
                .contains(LessonCatalog.lesson("partial-and-full-sync", Locale.SIMPLIFIED_CHINESE));
    }

    @Test
    void anOldErrorIsGoneAfterANewStart() {
        lesson.open(given());
        lesson.showProblem("There is no node 3 in this lab");

        lesson.startAgain();

        assertThat(lesson.problem().get()).isEmpty();
    }

    @Test
    void aLessonGoesOnInAnotherLanguage() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.goForward();
        lesson.vote(2);
        lesson.goForward();

        lesson.setLanguage(Locale.SIMPLIFIED_CHINESE);

        assertThat(lesson.lesson().get()).contains(LessonCatalog.lesson("a-host-dies", Locale.SIMPLIFIED_CHINESE));
        assertThat(choices().stream().map(lesson.votes()::of)).containsExactly(0, 1, 0);
        assertThat(lesson.run(lesson.current().experiment().orElseThrow())).isPresent();
    }

    @Test
    void anEventThatNeverComesCanBeSkipped() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.turnPage(1);
        Experiment experiment = lesson.current().experiment().orElseThrow();
        lesson.begin(experiment);
        lesson.pulse(1_000_000);
        assertThat(lesson.run(experiment).orElseThrow().waitsFor()).contains(new Experiment.Until(Condition.PROMOTED));

        lesson.skip(experiment);
        lesson.skip(experiment);

        assertThat(lesson.isRevealed()).isTrue();
    }

    @Test
    void aRemoteSkipsAConditionOnlyAfterTwoMinutes() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.turnPage(1);
        Experiment experiment = lesson.current().experiment().orElseThrow();
        lesson.begin(experiment);
        lesson.pulse(1_000_000);
        ExperimentRun run = lesson.run(experiment).orElseThrow();

        sample.setNow(sample.nowMicros() + 119_000_000);
        lesson.goForward();
        assertThat(run.hasSkippedCondition()).isFalse();

        sample.setNow(sample.nowMicros() + 1_000_000);
        lesson.goForward();
        assertThat(run.hasSkippedCondition()).isTrue();
    }

    @Test
    void theHandoutHasThePagesTheAnswersAndWhatHappened() {
        Messages texts = Messages.of(LessonView.class, "Lesson", Locale.ENGLISH);
        assertThat(lesson.handout(texts, new byte[0])).isEmpty();
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.turnPage(1);
        lesson.begin(lesson.current().experiment().orElseThrow());
        lesson.pulse(1_000_000);
        sample.setNow(SampleDeployment.END);
        lesson.pulse(1_000_000);
        lesson.pulse(1_000_000);

        String html = lesson.handout(texts, new byte[] {1, 2, 3}).orElseThrow();
        assertThat(html)
                .contains(
                        "<h1>8. A host dies</h1>",
                        "<h2>Why it takes some seconds</h2>",
                        "<strong>node timeout</strong>")
                .contains("✓ For some seconds", "What happened", "data:image/png;base64,AQID")
                .doesNotContain("kill host02");
    }

    @Test
    void votesOutliveAChangeOfAnotherPage() {
        String text = "# Title\n## First\nIs it **so**?\n\n[(X)] yes\n[( )] no\n## Second\n";
        lesson.open(LessonReader.read(text + "old"));
        lesson.vote(1);
        lesson.revise(LessonReader.read(text + "new"));
        assertThat(lesson.votes().of(lesson.current().choices().getFirst())).isEqualTo(1);
    }

    @Test
    void votesAndResultsOutliveAChangeOfTheWordsBesideThem() {
        String text = "# Title\n## First\nIs it %s?\n\n[(X)] yes\n[( )] no\n```experiment\nwait 1\n```";
        lesson.open(LessonReader.read(text.formatted("so")));
        moment.deployment().set(Optional.of(sample));
        lesson.vote(1);
        lesson.goForward();

        lesson.revise(LessonReader.read(text.formatted("true")));

        assertThat(lesson.votes().of(lesson.current().choices().getFirst())).isEqualTo(1);
        assertThat(lesson.pendingExperiment()).isEmpty();
    }

    @Test
    void aPageKeepsItsVotesAndStaysInSightWhenAnotherIsInserted() {
        String text = "# Title\n%s## Vote\n[(X)] yes\n[( )] no\n```experiment\nwait 1\n```";
        lesson.open(LessonReader.read(text.formatted("")));
        moment.deployment().set(Optional.of(sample));
        lesson.vote(1);
        lesson.goForward();

        lesson.revise(LessonReader.read(text.formatted("## Intro\nHello\n")));

        assertThat(lesson.current().title()).isEqualTo("Vote");
        assertThat(lesson.votes().of(lesson.current().choices().getFirst())).isEqualTo(1);
        assertThat(lesson.pendingExperiment()).isEmpty();
    }

    @Test
    void withoutAnExperimentTheWholeClassVotesBeforeTheAnswerAppears() {
        lesson.open(LessonReader.read("# Title\n## First\n[(X)] yes\n[( )] no\n## Second\nwhy"));
        lesson.vote(1);
        assertThat(lesson.isRevealed()).isFalse();

        lesson.goForward();
        assertThat(lesson.isRevealed()).isTrue();
        assertThat(lesson.page().get()).isZero();

        lesson.goForward();
        assertThat(lesson.page().get()).isEqualTo(1);
    }

    @Test
    void aRevisedExperimentIsNoMoveOfAChallenge() {
        String text =
                "# Title\n## First\n```experiment\nwait %s\n```\n## Second\n```challenge\nmoves 1\nallow kill\nexpect writes stop\n```";
        lesson.open(LessonReader.read(text.formatted(1)));
        moment.deployment().set(Optional.of(sample));
        lesson.goForward();
        sample.setNow(SampleDeployment.END);
        lesson.pulse(1_000_000);
        lesson.goForward();

        lesson.revise(LessonReader.read(text.formatted(2)));

        ChallengeViewModel attempt = lesson.attempt().orElseThrow();
        attempt.refresh();
        assertThat(Challenge.moves(sample.timeline(), 0)).isNotEmpty();
        assertThat(attempt.moves()).isEmpty();
    }

    @Test
    void aChangedLabIsStarted() {
        lesson.open(given());
        NewLab other = LessonCatalog.lesson("sentinels-vote", Locale.ENGLISH).lab();
        lesson.revise(new Lesson(given().title(), given().minutes(), other, given().pages()));
        assertThat(asked).last().isEqualTo(other.withTitle(given().title()));
    }

    @Test
    void aChangedLessonKeepsThePage() {
        lesson.open(given());
        lesson.turnPage(2);
        lesson.showProblem("Line 3: …");
        assertThat(lesson.problem().get()).isEqualTo("Line 3: …");

        lesson.revise(given());
        assertThat(lesson.page().get()).isEqualTo(2);
        assertThat(lesson.problem().get()).isEmpty();
        lesson.turnPage(-5);
        assertThat(lesson.page().get()).isZero();
    }

    @Test
    void noExperimentWaitsForALabThatTheUserHasEnded() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.turnPage(1);
        lesson.begin(lesson.current().experiment().orElseThrow());
        lesson.pulse(1_000_000);
        assertThat(lesson.lesson().get()).isPresent();

        isLabOpen = false;
        lesson.pulse(1_000_000);

        assertThat(lesson.lesson().get()).isEmpty();
    }

    @Test
    void aLessonEndsWithItsLabAndSaysNothingAboutTheNextDeployment() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));

        isLabOpen = false;
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.KILL)));
        assertThat(lesson.isBeside().get()).isFalse();

        lesson.pulse(1_000_000);
        assertThat(lesson.lesson().get()).isEmpty();
    }

    @Test
    void aLabThatWasStartingAlreadyIsNotTakenForTheLessons() {
        lesson.open(given());

        moment.deployment().set(Optional.of(foreignLab));
        moment.deployment().set(Optional.of(sample));

        assertThat(lesson.lab().get()).contains(sample);
    }

    @Test
    void theRemoteChecksAChallengeBeforeItTurnsThePage() {
        lesson.setJudge((challenge, lab, since) -> new CompletableFuture<>());
        lesson.open(LessonReader.read(
                "# Title\n## First\n```challenge\nmoves 1\nallow kill\nexpect writes stop\n```\n## Second\nText"));
        moment.deployment().set(Optional.of(sample));
        sample.setNow(SampleDeployment.END);
        lesson.attempt().orElseThrow().refresh();

        lesson.goForward();

        assertThat(lesson.page().get()).isZero();
        assertThat(lesson.attempt().orElseThrow().isChecking()).isTrue();
    }

    @Test
    void theRemoteEndsAPauseInAnExperiment() {
        lesson.open(given());
        moment.deployment().set(Optional.of(sample));
        lesson.goForward();
        lesson.goForward();
        moment.togglePlaying();
        assertThat(moment.playing().get()).isFalse();

        lesson.goForward();

        assertThat(moment.playing().get()).isTrue();
    }

    @Test
    void aHostBootsOnlyAfterThePictureHasShownThePromotion() {
        lesson.open(
                LessonReader.read("# Title\n## First\n```experiment\nkill host02\nuntil promoted\nboot host02\n```"));
        moment.deployment().set(Optional.of(sample));
        lesson.goForward();
        lesson.pulse(1_000_000);
        sample.setNow(SampleDeployment.END);

        lesson.pulse(1_000_000);
        assertThat(sample.injected()).hasSize(1);

        moment.pulse(1_000_000);
        lesson.pulse(1_000_000);
        assertThat(sample.injected()).hasSize(2);
    }
}
