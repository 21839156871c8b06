package org.clusterarium.views.whatif;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.Histogram;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.model.watch.Variant;
import org.clusterarium.model.watch.WhatIfQuestion;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Forecasts how long an outage would last by running simulations, and compares the result with other timeouts and topologies. */
public final class ForecastViewModel {
    /** The number of simulation runs for a single question; {@link #RUNS_TO_COMPARE} applies to each question of a comparison. */
    static final int RUNS = 200;

    static final int RUNS_TO_COMPARE = 60;

    /** The number of runs of a rolling restart. It is low because each run simulates a whole maintenance plan, and runs hardly differ. */
    static final int RUNS_OF_RESTARTS = 12;

    private static final int MAX_ANSWERS = 20;
    private static final long MIN_TIMEOUT_MILLIS = 500;
    private static final int MAX_BARS = 24;

    private final MomentViewModel moment;
    private final ObservableValue<Optional<Simulations>> port;
    private final Supplier<List<String>> lost;
    private final Supplier<Optional<Plan>> staged;
    private final ObservableValue<Number> deploymentTimeout;
    private Messages texts;
    private ForecastWriter writer;
    private final Executor windowThread;
    private final IntegerProperty timeoutMillis = new SimpleIntegerProperty();
    private final BooleanProperty cut = new SimpleBooleanProperty();
    private final ReadOnlyObjectWrapper<Optional<Answer>> shown = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<Answer>> answers = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<Progress>> progress = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper problem = new ReadOnlyStringWrapper("");
    private Optional<String> failureReason = Optional.empty();
    private final Deque<QueuedQuestion> queue = new ArrayDeque<>();
    private int latestRequest;

    /** Which timeout decides when a master is replaced. */
    enum TimeoutKind {
        /** {@code cluster-node-timeout}. */
        NODE,
        /** {@code down-after-milliseconds} of Sentinels. */
        DOWN_AFTER,
        /** No replica is promoted. */
        NONE;

        static TimeoutKind of(DeploymentSnapshot moment) {
            return moment.topology().has(Capability.SLOTS)
                    ? NODE
                    : moment.sentinels().isEmpty() ? NONE : DOWN_AFTER;
        }
    }

    /** How far the simulation is. */
    public record Progress(int done, int wanted, int questionsLeft) {}

    /** @param isShown whether its answer is displayed in full. Of a comparison, only the first one is; the others go into the list */
    private record QueuedQuestion(WhatIfQuestion question, int runs, boolean isShown) {}

    /**
     * A question and its forecast so far.
     *
     * @param title the question in a few words
     * @param brief the answer in a few words
     */
    public record Answer(WhatIfQuestion question, Forecast forecast, String title, String brief) {
        /** Runs by the length of their outage. */
        Histogram histogram() {
            return forecast.histogram(MAX_BARS);
        }
    }

    /**
     * @param port the simulation service; empty while there is none
     * @param lost supplies the hosts and nodes that fail; called for each question
     * @param staged the plan that waits to be applied
     * @param deploymentTimeout node timeout of the cluster in milliseconds
     * @param texts of the bundle {@code Forecast}
     */
    public ForecastViewModel(
            MomentViewModel moment,
            ObservableValue<Optional<Simulations>> port,
            Supplier<List<String>> lost,
            Supplier<Optional<Plan>> staged,
            ObservableValue<Number> deploymentTimeout,
            Messages texts,
            Executor windowThread) {
        this.moment = moment;
        this.port = port;
        this.lost = lost;
        this.staged = staged;
        this.deploymentTimeout = deploymentTimeout;
        this.texts = texts;
        this.windowThread = windowThread;
        writer = new ForecastWriter(texts);
        moment.deployment().subscribe(another -> reset());
        deploymentTimeout.subscribe((before, now) -> {
            if (timeoutMillis.get() == before.intValue()) {
                timeoutMillis.set(now.intValue());
            }
        });
    }

    /** Switches to the texts of another language. Questions and answers are kept, and a running simulation continues. */
    public void setTexts(Messages other) {
        texts = other;
        writer = new ForecastWriter(other);
        answers.set(answers.get().stream().map(this::reworded).toList());
        shown.set(shown.get().map(this::reworded));
        setFailure(failureReason);
    }

    private Answer reworded(Answer answer) {
        return answer(answer.question(), answer.forecast());
    }

    private void setFailure(Optional<String> reason) {
        failureReason = reason;
        problem.set(reason.map(why -> texts.get("problem", why)).orElse(""));
    }

    /** Whether clusters can be simulated here. */
    public ObservableValue<Boolean> isOffered() {
        return port.map(Optional::isPresent);
    }

    /** Which setting {@link #timeoutMillis} stands for. */
    ObservableValue<TimeoutKind> timeoutKind() {
        return moment.snapshot().map(TimeoutKind::of);
    }

    /** The timeout that the copy shall have, in milliseconds; that of the deployment until the user chooses another. */
    public IntegerProperty timeoutMillis() {
        return timeoutMillis;
    }

    /** Whether hosts are cut off from each other instead of killed; nodes alone always die. */
    public BooleanProperty cut() {
        return cut;
    }

    /** The displayed answer; it is updated while the simulation runs. */
    public ReadOnlyObjectProperty<Optional<Answer>> shown() {
        return shown.getReadOnlyProperty();
    }

    /** Whether the displayed answer is outdated: since it was computed, nodes have joined, left, failed, changed roles, or changed whether they can take over. */
    ObservableValue<Boolean> isOutdated() {
        return shown.flatMap(known -> moment.snapshot()
                .map(now -> known.filter(
                                answer -> !roles(answer.question().moment()).equals(roles(now)))
                        .isPresent()));
    }

    private static Set<List<Object>> roles(DeploymentSnapshot snapshot) {
        return snapshot.topology().nodes().stream()
                .map(node -> List.<Object>of(
                        node.id(),
                        node.masterId(),
                        node.has(NodeFlag.FAIL),
                        node.has(NodeFlag.NOFAILOVER),
                        node.masterId()
                                .filter(master -> snapshot.hasLostLink(node.id(), master))
                                .isPresent()))
                .collect(Collectors.toSet());
    }

    /** All answers for this deployment, the newest last. */
    public ReadOnlyObjectProperty<List<Answer>> answers() {
        return answers.getReadOnlyProperty();
    }

    /** The simulation's progress; empty while none is running. */
    public ReadOnlyObjectProperty<Optional<Progress>> progress() {
        return progress.getReadOnlyProperty();
    }

    /** The error message of a failed forecast; "" if there is none. */
    public ReadOnlyStringProperty problem() {
        return problem.getReadOnlyProperty();
    }

    /** Displays an earlier answer. */
    public void show(Answer answer) {
        shown.set(Optional.of(answer));
    }

    /** Clears all questions and answers, because another deployment is shown. */
    private void reset() {
        cancel();
        answers.set(List.of());
        shown.set(Optional.empty());
        setFailure(Optional.empty());
        timeoutMillis.set(deploymentTimeout.getValue().intValue());
    }

    private Optional<WhatIfQuestion> question() {
        int wanted = timeoutMillis.get();
        return moment.deployment()
                .get()
                .map(about -> new WhatIfQuestion(
                        about,
                        moment.snapshot().get(),
                        lost.get(),
                        wanted == deploymentTimeout.getValue().intValue()
                                ? Variant.SAME
                                : Variant.SAME.withTimeout(wanted),
                        cut.get(),
                        false,
                        Optional.empty()));
    }

    /** Starts the forecast for the selected failure. */
    public void ask() {
        cancel();
        if (lost.get().isEmpty()) {
            failureReason = Optional.empty();
            problem.set(texts.get("nothingChosen"));
            return;
        }
        question().ifPresent(asked -> enqueue(asked, RUNS));
        runNextQuestion();
    }

    /** Call this when the user has chosen other hosts or nodes. It removes the request to choose some. */
    public void noteChoice() {
        setFailure(failureReason);
    }

    /**
     * Simulates the selected failure as it is, with half of the node timeout, with one more replica, and with replicas on other hosts. Also simulates the death of
     * each host alone, and a rolling restart.
     */
    public void compare() {
        cancel();
        question().ifPresent(asked -> {
            if (!asked.lost().isEmpty()) {
                queueForComparison(asked);
                if (TimeoutKind.of(asked.moment()) != TimeoutKind.NONE) {
                    queueForComparison(asked.with(asked.variant().withTimeout(halfTimeout(asked))));
                }
                queueForComparison(asked.with(asked.variant().withMoreReplicas(1)));
                if (asked.canSpread()) {
                    queueForComparison(asked.with(asked.variant().spread()));
                }
            }
            for (HostStatus host : asked.moment().hosts()) {
                List<String> alone = List.of(host.host().name());
                if (!host.nodes().isEmpty() && !alone.equals(asked.lost())) {
                    queueForComparison(asked.losing(alone));
                }
            }
            enqueue(asked.restarting(maintenance(asked)), RUNS_OF_RESTARTS);
        });
        runNextQuestion();
    }

    /** The staged plan, if it is one for maintenance: it names nodes by their ids, which only copies of clusters keep. */
    private Optional<Plan> maintenance(WhatIfQuestion asked) {
        return staged.get()
                .filter(plan -> plan.kind() == PlanKind.MAINTENANCE
                        && asked.moment().topology().has(Capability.SLOTS));
    }

    private void queueForComparison(WhatIfQuestion question) {
        enqueue(question, RUNS_TO_COMPARE);
    }

    private void enqueue(WhatIfQuestion question, int runs) {
        queue.add(new QueuedQuestion(question, runs, queue.isEmpty()));
    }

    private long halfTimeout(WhatIfQuestion question) {
        long now = question.variant()
                .timeoutMillis()
                .orElse(deploymentTimeout.getValue().longValue());
        return Math.max(MIN_TIMEOUT_MILLIS, now / 2);
    }

    private void runNextQuestion() {
        QueuedQuestion asked = queue.poll();
        Optional<Simulations> simulations = port.getValue();
        if (asked == null || simulations.isEmpty()) {
            progress.set(Optional.empty());
            return;
        }
        setFailure(Optional.empty());
        int request = ++latestRequest;
        progress.set(Optional.of(new Progress(0, asked.runs(), queue.size())));
        simulations
                .get()
                .forecast(
                        asked.question(),
                        asked.runs(),
                        partialForecast -> windowThread.execute(() -> {
                            if (request == latestRequest && !partialForecast.isComplete()) {
                                showPartial(asked, partialForecast);
                            }
                        }))
                .whenComplete((forecast, failure) -> windowThread.execute(() -> {
                    if (request == latestRequest) {
                        if (failure == null) {
                            keep(answer(asked.question(), forecast), asked.isShown());
                        } else {
                            setFailure(Optional.of(Failures.message(failure)));
                        }
                        runNextQuestion();
                    }
                }));
    }

    private void showPartial(QueuedQuestion asked, Forecast partialForecast) {
        progress.set(Optional.of(new Progress(partialForecast.runs().size(), partialForecast.wanted(), queue.size())));
        if (asked.isShown()) {
            show(answer(asked.question(), partialForecast));
        }
    }

    private void keep(Answer answer, boolean isShown) {
        if (isShown) {
            show(answer);
        }
        List<Answer> all = new ArrayList<>(answers.get());
        all.removeIf(before -> before.title().equals(answer.title()));
        all.add(answer);
        answers.set(List.copyOf(all.subList(Math.max(0, all.size() - MAX_ANSWERS), all.size())));
    }

    private Answer answer(WhatIfQuestion question, Forecast forecast) {
        return new Answer(question, forecast, title(question), writer.brief(forecast));
    }

    private String title(WhatIfQuestion question) {
        List<String> parts = new ArrayList<>(question.lost());
        if (question.isRestart()) {
            parts.add(texts.get(question.plan().isPresent() ? "title.restart.staged" : "title.restart"));
        }
        if (question.isCut()) {
            parts.add(texts.get("title.cut"));
        }
        question.variant()
                .timeoutMillis()
                .ifPresent(millis -> parts.add(
                        texts.get("title.timeout." + TimeoutKind.of(question.moment()), Long.toString(millis))));
        if (question.variant().moreReplicas() > 0) {
            parts.add(texts.get("title.replicas", question.variant().moreReplicas()));
        }
        if (question.variant().isSpread()) {
            parts.add(texts.get("title.spread"));
        }
        return String.join(" · ", parts);
    }

    /** Cancels the simulation; the results so far are kept. */
    public void cancel() {
        queue.clear();
        latestRequest++;
        progress.set(Optional.empty());
        port.getValue().ifPresent(Simulations::cancel);
    }

    /** Plays the selected failure in the window: in a simulation from the displayed moment on, otherwise in a simulated copy. */
    public void watch() {
        port.getValue().ifPresent(simulations -> question().ifPresent(simulations::watch));
    }

    /** Shows a run whose outage lies in a bar of the answer's histogram. */
    public void watch(Answer answer, int bar) {
        long seed = answer.forecast().seedIn(answer.histogram(), bar);
        if (seed > 0) {
            port.getValue().ifPresent(simulations -> simulations.watch(answer.question(), seed));
        }
    }

    /** The answer in one sentence. */
    String sentence(Answer answer) {
        return writer.sentence(answer.forecast());
    }

    /** The facts of the answer, with the names of nodes that the window uses. */
    List<String> details(Answer answer) {
        DeploymentSnapshot shown = answer.question().moment();
        NodeNames names = NodeNames.of(shown);
        // match lab nodes by port, which is unique: the simulation gives new IP addresses to hosts that share one
        boolean isByPort =
                shown.hosts().stream().anyMatch(host -> host.listeners().isPresent());
        return writer.details(
                answer.forecast(),
                address -> shown.topology().nodes().stream()
                        .filter(node -> isByPort
                                ? address.endsWith(":" + node.address().port())
                                : node.address().hostAndPort().equals(address))
                        .findFirst()
                        .map(node -> names.of(node.id()))
                        .orElse(address));
    }

    /** The assumptions behind the answer, as text. */
    String assumptions(Answer answer) {
        return writer.assumptions(answer.forecast());
    }
}
