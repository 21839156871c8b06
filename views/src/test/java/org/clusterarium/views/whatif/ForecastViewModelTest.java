package org.clusterarium.views.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.model.watch.WhatIfQuestion;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.whatif.ForecastViewModel.Answer;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

class ForecastViewModelTest {
    private static final int OWN_TIMEOUT = 5_000;

    private final Port port = new Port();
    private final MomentViewModel moment = new MomentViewModel();
    private final SimpleIntegerProperty ownTimeout = new SimpleIntegerProperty(15_000);
    private final List<String> lost = new ArrayList<>(List.of("host02"));
    private Optional<Plan> staged = Optional.empty();
    private final ForecastViewModel forecast = new ForecastViewModel(
            moment,
            new SimpleObjectProperty<>(Optional.of(port)),
            () -> lost,
            () -> staged,
            ownTimeout,
            Messages.of(WhatIfView.class, "Forecast", Locale.ENGLISH),
            Runnable::run);

    ForecastViewModelTest() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        ownTimeout.set(OWN_TIMEOUT);
    }

    /** Simulations that are finished when the test says so. */
    private static final class Port implements Simulations {
        private final List<WhatIfQuestion> asked = new ArrayList<>();
        private final List<Integer> wanted = new ArrayList<>();
        private final List<Consumer<Forecast>> news = new ArrayList<>();
        private final List<CompletableFuture<Forecast>> answers = new ArrayList<>();
        private final List<Long> watched = new ArrayList<>();

        @Override
        public CompletionStage<Forecast> forecast(WhatIfQuestion question, int runs, Consumer<Forecast> listener) {
            asked.add(question);
            wanted.add(runs);
            news.add(listener);
            answers.add(new CompletableFuture<>());
            return answers.getLast();
        }

        @Override
        public void watch(WhatIfQuestion question, long seed) {
            watched.add(seed);
        }

        @Override
        public CompletionStage<Deployment> copy(Deployment shown) {
            return new CompletableFuture<>();
        }

        @Override
        public void fork(Deployment simulation, long atMicros) {}

        @Override
        public void watch(WhatIfQuestion question) {}

        @Override
        public void cancel() {}

        @Override
        public CompletionStage<String> describe(Deployment simulation) {
            return CompletableFuture.completedFuture("");
        }

        @Override
        public void expectFork(Deployment simulation, long atMicros) {}

        @Override
        public void open(String text) {}
    }

    private Forecast outage(int wanted, long... micros) {
        List<ForecastRun> runs = new ArrayList<>();
        ClusterNode master = moment.snapshot().get().topology().nodes().getFirst();
        for (long one : micros) {
            runs.add(new ForecastRun(
                    runs.size() + 1,
                    List.of(new ForecastRun.Outage(master.address(), one)),
                    OptionalLong.of(one / 2),
                    OptionalLong.of(one),
                    OptionalLong.of(0),
                    true));
        }
        return new Forecast(wanted, 1_000, 1, runs);
    }

    @Test
    void aQuestionWithoutALostHostAsksForOneUntilItIsChosen() {
        lost.clear();
        forecast.ask();
        assertThat(forecast.problem().get()).isEqualTo("First choose a host or a node above.");
        assertThat(forecast.progress().get()).isEmpty();

        forecast.noteChoice();
        assertThat(forecast.problem().get()).isEmpty();
    }

    @Test
    void aNodeOfALabOnOneAddressKeepsItsNameAlthoughItsCopyHasAnotherAddress() {
        forecast.ask();
        WhatIfQuestion asked = port.asked.getFirst();
        DeploymentSnapshot seen = asked.moment();
        ClusterNode master = seen.topology().nodes().getFirst();
        List<HostStatus> hosts = seen.hosts().stream()
                .map(host -> new HostStatus(
                        host.host(),
                        host.state(),
                        0,
                        host.nodes(),
                        Optional.of(List.of(master.address())),
                        Optional.empty(),
                        Optional.empty()))
                .toList();
        DeploymentSnapshot shared =
                new DeploymentSnapshot(0, seen.topology(), hosts, seen.nodes(), seen.health(), seen.probe());
        ForecastRun.Outage ofCopy = new ForecastRun.Outage(
                NodeAddress.of("127.0.0.99", master.address().port()), 6_000_000);
        ForecastRun run =
                new ForecastRun(1, List.of(ofCopy), OptionalLong.of(1), OptionalLong.of(2), OptionalLong.of(0), true);
        WhatIfQuestion question = new WhatIfQuestion(
                asked.about(), shared, asked.lost(), asked.variant(), false, false, Optional.empty());

        assertThat(forecast.details(new Answer(question, new Forecast(1, 1_000, 1, List.of(run)), "", "")))
                .anyMatch(line ->
                        line.startsWith("Keys of " + NodeNames.of(shared).of(master.id()) + ":"));
    }

    @Test
    void theAnswerGrowsWhileTheSimulationRunsAndCanBeWatched() {
        forecast.ask();
        assertThat(port.asked.getFirst().lost()).containsExactly("host02");
        assertThat(port.asked.getFirst().variant().timeoutMillis()).isEmpty();

        port.news.getFirst().accept(outage(200, 6_000_000));
        assertThat(forecast.progress().get().orElseThrow().done()).isEqualTo(1);
        port.answers.getFirst().complete(outage(3, 6_000_000, 6_500_000, 9_000_000));

        Answer answer = forecast.shown().get().orElseThrow();
        assertThat(forecast.progress().get()).isEmpty();
        assertThat(forecast.sentence(answer)).contains("6.5", "9.0");
        assertThat(answer.title()).isEqualTo("host02");
        forecast.watch(answer, answer.histogram().bars().length - 1);
        assertThat(port.watched).containsExactly(3L);
    }

    @Test
    void anAnswerAboutTheClusterBeforeAFailoverIsOutdated() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        moment.seek(SampleDeployment.START);
        forecast.ask();
        port.answers.getLast().complete(outage(1, 6_000_000));
        assertThat(forecast.isOutdated().getValue()).isFalse();

        List<Boolean> told = new ArrayList<>();
        forecast.isOutdated().subscribe(value -> told.add(value));
        moment.seek(SampleDeployment.END);
        forecast.ask();
        port.answers.getLast().complete(outage(1, 6_000_000));
        assertThat(told).as("the new answer is about the cluster as it is").containsExactly(false, true, false);
    }

    @Test
    void aNodeTimeoutIsAskedForOnlyIfItIsAnother() {
        assertThat(forecast.timeoutMillis().get()).isEqualTo(OWN_TIMEOUT);
        forecast.timeoutMillis().set(2_000);
        forecast.ask();
        assertThat(port.asked.getLast().variant().timeoutMillis()).hasValue(2_000);

        ownTimeout.set(7_000);
        assertThat(forecast.timeoutMillis().get())
                .as("what a person chose stays")
                .isEqualTo(2_000);
        forecast.timeoutMillis().set(7_000);
        forecast.ask();
        assertThat(port.asked.getLast().variant().timeoutMillis()).isEmpty();
    }

    @Test
    void theTableComparesSettingsAndTheDeathOfEachHost() {
        forecast.compare();
        while (port.answers.stream().anyMatch(answer -> !answer.isDone())) {
            port.answers.getLast().complete(outage(1, 1_000_000L * port.answers.size()));
        }

        assertThat(forecast.answers().get())
                .extracting(Answer::title)
                .containsExactly(
                        "host02",
                        "host02 · node timeout 2500 ms",
                        "host02 · one more replica",
                        "host01",
                        "host03",
                        "rolling restart");
        assertThat(port.asked.get(2).variant().moreReplicas()).isEqualTo(1);
        assertThat(port.wanted).containsOnly(ForecastViewModel.RUNS_TO_COMPARE, ForecastViewModel.RUNS_OF_RESTARTS);
        assertThat(port.asked.getLast().isRestart()).isTrue();
        assertThat(forecast.shown().get())
                .as("the failure that was chosen")
                .map(Answer::title)
                .contains("host02");
    }

    @Test
    void aPlanForMaintenanceThatIsStagedIsTriedInsteadOfTheUsualRestart() {
        DeploymentSnapshot now = moment.snapshot().get();
        staged = Optional.of(
                new Plan(PlanKind.MAINTENANCE, DeploymentIdentity.of(now.topology()), List.of(), List.of()));
        forecast.compare();
        while (port.answers.stream().anyMatch(answer -> !answer.isDone())) {
            port.answers.getLast().complete(outage(1, 1_000_000L));
        }
        assertThat(forecast.answers().get().getLast().title()).isEqualTo("rolling restart by the staged plan");
        assertThat(port.asked.getLast().plan()).isEqualTo(staged);
    }

    @Test
    void aFailedForecastGivesItsReasonAndACancelledOneStaysSilent() {
        forecast.ask();
        port.answers.getLast().completeExceptionally(new IllegalArgumentException("no node is reachable"));
        assertThat(forecast.problem().get()).endsWith("no node is reachable");

        forecast.ask();
        assertThat(forecast.problem().get()).isEmpty();
        forecast.cancel();
        port.answers.getLast().complete(outage(1, 1_000));
        assertThat(forecast.shown().get()).isEmpty();
        assertThat(forecast.answers().get()).isEmpty();
    }

    @Test
    void answersAndErrorsFollowAChangeOfLanguage() {
        forecast.ask();
        port.answers.getLast().complete(outage(1, 6_000_000));
        forecast.timeoutMillis().set(2_000);
        forecast.ask();
        port.answers.getLast().complete(outage(1, 4_000_000));
        forecast.ask();
        port.answers.getLast().completeExceptionally(new IllegalArgumentException("no node is reachable"));
        String english = forecast.problem().get();
        forecast.ask();

        forecast.setTexts(Messages.of(WhatIfView.class, "Forecast", Locale.SIMPLIFIED_CHINESE));
        assertThat(forecast.answers().get())
                .extracting(Answer::title)
                .containsExactly("host02", "host02 · 节点超时 2000 毫秒");
        assertThat(forecast.shown().get()).contains(forecast.answers().get().getLast());
        assertThat(forecast.progress().get()).as("the simulation goes on").isPresent();
        port.answers.getLast().completeExceptionally(new IllegalArgumentException("no node is reachable"));
        assertThat(forecast.problem().get()).endsWith("no node is reachable").isNotEqualTo(english);
    }
}
