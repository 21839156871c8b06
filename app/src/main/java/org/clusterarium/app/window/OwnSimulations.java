package org.clusterarium.app.window;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterarium.app.engine.monitor.lab.RunCopy;
import org.clusterarium.app.engine.monitor.lab.SimulatedSession;
import org.clusterarium.app.engine.monitor.lab.TwinMaker;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.engine.session.RestartTrial;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.model.watch.Variant;
import org.clusterarium.model.watch.WhatIfQuestion;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.forecast.Forecaster;
import org.clusterarium.simulator.forecast.InjectedFault;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.ReplicationTwin;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.simulator.twin.TwinAddresses;
import org.clusterarium.simulator.virtual.ChallengeJudge;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.jspecify.annotations.Nullable;

/** The window's simulations: copies of clusters, forks of simulations, and forecasts. */
final class OwnSimulations implements Simulations, Challenge.Judge {
    /** Maximum writes per second in a watched simulation. More would show nothing new, and cost time. */
    private static final int MAX_WATCHED_WRITES = 1_000;

    /** Maximum masters for a start without a progress notice. A larger cluster can take longer than a second to form. */
    private static final int MAX_QUICK_MASTERS = 5;

    private static final long SURVEY_SECONDS = 10;
    private static final long UPDATE_INTERVAL_NANOS = 100_000_000;

    private final RunningLabs running;
    private final Map<Deployment, SimulatedSession> sessions = new ConcurrentHashMap<>();
    private final AtomicInteger forecastCancellations = new AtomicInteger();
    private volatile @Nullable Forecaster forecaster;

    OwnSimulations(RunningLabs running) {
        this.running = running;
    }

    /**
     * Simulates a scenario, and shows it when it has formed.
     *
     * @param name builds the name from the texts, so that it follows the window's language
     * @throws RuntimeException with the reason if it cannot be simulated
     */
    VirtualLab start(Function<Messages, String> name, Scenario scenario, Optional<Origin> origin) {
        boolean takesLong = origin.isPresent() || scenario.stage().masters() > MAX_QUICK_MASTERS;
        return start(
                name, scenario, origin, 1, takesLong ? running.prepare(name.apply(running.texts())) : running::show);
    }

    /**
     * Simulates a scenario, and shows it when it has formed.
     *
     * @param speed the initial speed of a fork
     * @param ready receives the formed simulation, and the action that ends it
     */
    private VirtualLab start(
            Function<Messages, String> name,
            Scenario scenario,
            Optional<Origin> origin,
            double speed,
            RunningLabs.StartListener ready) {
        Scenario watched = scenario.withWrites(Math.min(MAX_WATCHED_WRITES, scenario.writesPerSecond()));
        VirtualLab.Options options = new VirtualLab.Options(name.apply(running.texts()), watched, origin);
        SimulatedSession session = origin.map(turn -> sessions.get(turn.from()))
                .map(from -> from.branch(options, OperationService::onLab, speed, ready::reached))
                .orElseGet(() -> SimulatedSession.start(options, OperationService::onLab));
        try {
            VirtualLab lab = session.lab().toCompletableFuture().join();
            Supplier<String> plainName = () -> name.apply(running.texts());
            lab.setName(running.names().add(plainName));
            sessions.put(lab, session);
            ready.accept(lab, () -> {
                running.names().remove(plainName);
                sessions.remove(lab);
                session.close();
            });
            return lab;
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    private void inBackground(Runnable task) {
        Thread.ofVirtual().name("simulation-starter").start(() -> {
            try {
                task.run();
            } catch (CancellationException byTheUser) {
                // the user cancelled, and that click has already closed the notice
            } catch (RuntimeException failure) {
                running.warn(running.texts().get("simulation.notStarted", Failures.message(failure)));
            }
        });
    }

    /** Supplies a deployment's name, or its last known name once it is gone. Holds it weakly, so that a copy does not keep its history in memory. */
    private static Supplier<String> nameOf(Deployment deployment) {
        WeakReference<Deployment> reference = new WeakReference<>(deployment);
        String last = deployment.name();
        return () -> Optional.ofNullable(reference.get()).map(Deployment::name).orElse(last);
    }

    @Override
    public CompletionStage<Deployment> copy(Deployment shown) {
        CompletableFuture<Deployment> copy = new CompletableFuture<>();
        Supplier<String> original = nameOf(shown);
        inBackground(() -> copy.complete(start(
                texts -> texts.get("simulation.copy", original.get()),
                copyOf(shown, shown.timeline().snapshotAt(shown.nowMicros())),
                Optional.empty())));
        return copy;
    }

    /** Builds the scenario that copies a deployment at a moment. Blocks while it reads the servers' settings; without them, it uses a lab's node timeout. */
    private static Scenario copyOf(Deployment shown, DeploymentSnapshot moment) {
        Map<NodeId, Map<String, String>> assumed = new HashMap<>();
        shown.lab()
                .map(Lab::timeoutMillis)
                .orElse(OptionalLong.empty())
                .ifPresent(millis -> moment.nodes()
                        .keySet()
                        .forEach(node -> assumed.put(node, Map.of(Twin.NODE_TIMEOUT, Long.toString(millis)))));
        Map<NodeId, Map<String, String>> configuration = shown.inspection()
                // skip the survey in a paused simulation, because its nodes do not answer
                .filter(work ->
                        shown.clock().filter(clock -> clock.speed() == 0).isEmpty())
                .map(work -> work.survey(Set.of())
                        .thenApply(survey -> survey.observation().configuration())
                        .exceptionally(failed -> Map.of())
                        .toCompletableFuture()
                        .completeOnTimeout(assumed, SURVEY_SECONDS, TimeUnit.SECONDS)
                        .join())
                .orElse(assumed);
        return TwinMaker.of(moment, configuration, TwinMaker.roundTrips(shown.commandLog()));
    }

    @Override
    public void expectFork(Deployment simulation, long atMicros) {
        SimulatedSession session = sessions.get(simulation);
        if (session != null) {
            session.prepareBranchAt(atMicros);
        }
    }

    @Override
    public void fork(Deployment simulation, long atMicros) {
        long since = atMicros - VirtualClock.START_MICROS;
        Function<Messages, String> name = name(since, texts -> texts.get("fork.free"));
        RunningLabs.StartListener ready = running.prepare(simulation, name.apply(running.texts()));
        inBackground(() -> start(
                name,
                scenarioOf(simulation).fork(since, List.of(), false),
                Optional.of(new Origin(simulation, atMicros)),
                0,
                ready));
    }

    private Scenario scenarioOf(Deployment simulation) {
        SimulatedSession session = sessions.get(simulation);
        if (session == null) {
            throw new IllegalArgumentException(simulation.name() + " is no simulation of this window");
        }
        return session.scenario().toCompletableFuture().join();
    }

    private void startFork(Deployment from, long atMicros, Scenario scenario, Function<Messages, String> change) {
        start(name(atMicros - VirtualClock.START_MICROS, change), scenario, Optional.of(new Origin(from, atMicros)));
    }

    private static Function<Messages, String> name(long sinceMicros, Function<Messages, String> change) {
        return texts ->
                texts.get("fork.name", change.apply(texts), new Quantities(texts.locale()).seconds(sinceMicros));
    }

    @Override
    public void watch(WhatIfQuestion question) {
        inBackground(() -> {
            Function<Messages, String> change = change(question);
            Deployment about = question.about();
            if (sessions.containsKey(about) && !question.variant().isRebuilt()) {
                long atMicros = Math.min(question.moment().timeMicros(), about.nowMicros());
                Scenario scenario = scenarioOf(about)
                        .fork(
                                atMicros - VirtualClock.START_MICROS,
                                happenings(question),
                                question.lost().isEmpty());
                startFork(about, atMicros, scenario, change);
            } else {
                Scenario copy = scenario(question);
                Supplier<String> original = nameOf(about);
                start(
                        texts -> texts.get("simulation.whatIf", original.get(), change.apply(texts)),
                        question.lost().isEmpty() ? copy : Forecaster.scenarioOf(copy, injectedFault(question), 1),
                        Optional.empty());
            }
        });
    }

    private static List<Happening> happenings(WhatIfQuestion question) {
        List<Happening> happenings = new ArrayList<>();
        question.variant()
                .timeoutMillis()
                .ifPresent(millis -> happenings.add(new Happening.Configured(
                        isCluster(question) ? Twin.NODE_TIMEOUT : ReplicationTwin.DOWN_AFTER, Long.toString(millis))));
        if (question.lost().isEmpty()) {
            return happenings;
        }
        InjectedFault injectedFault = injectedFault(question);
        killed(question).forEach(name -> happenings.add(new Happening.Injected(fault(question, name))));
        if (!injectedFault.cutOff().isEmpty()) {
            happenings.add(new Happening.Injected(new Fault.Partition(injectedFault.cutOff())));
        }
        return happenings;
    }

    private static boolean isCluster(WhatIfQuestion question) {
        return question.moment().topology().has(Capability.SLOTS);
    }

    /** The node with this address; empty if {@code name} is that of a host. */
    private static Optional<ClusterNode> node(WhatIfQuestion question, String name) {
        return question.moment().topology().nodes().stream()
                .filter(node -> node.address().hostAndPort().equals(name))
                .findFirst();
    }

    private static Fault fault(WhatIfQuestion question, String name) {
        return node(question, name)
                .map(node -> isCluster(question) ? node.id() : AddressId.of(addressInCopy(question, node)))
                .<Fault>map(Fault.KillNode::new)
                .orElseGet(() -> new Fault.KillHost(name));
    }

    private static NodeAddress addressInCopy(WhatIfQuestion question, ClusterNode node) {
        return TwinAddresses.of(question.moment(), node.address());
    }

    private static List<String> killed(WhatIfQuestion question) {
        return question.lost().stream()
                .filter(name -> !question.isCut() || node(question, name).isPresent())
                .toList();
    }

    private static InjectedFault injectedFault(WhatIfQuestion question) {
        List<String> killed = killed(question);
        return new InjectedFault(
                killed.stream()
                        .map(name -> node(question, name)
                                .map(node -> addressInCopy(question, node).hostAndPort())
                                .orElse(name))
                        .toList(),
                question.lost().stream().filter(name -> !killed.contains(name)).toList());
    }

    /** Describes the question's changes in a given language. The function lives long, so it captures only names, not the cluster. */
    private static Function<Messages, String> change(WhatIfQuestion question) {
        List<String> lost = question.lost();
        boolean isRestart = question.isRestart();
        boolean isCut = question.isCut();
        Variant variant = question.variant();
        String timeout = isCluster(question) ? "change.timeout" : "change.downAfter";
        return texts -> {
            List<String> parts = new ArrayList<>();
            if (isRestart) {
                parts.add(texts.get("change.restart"));
            }
            if (!lost.isEmpty()) {
                parts.add(texts.get(isCut ? "change.cut" : "change.lost", String.join(", ", lost)));
            }
            variant.timeoutMillis().ifPresent(millis -> parts.add(texts.get(timeout, Long.toString(millis))));
            if (variant.moreReplicas() > 0) {
                parts.add(texts.get("change.replicas", variant.moreReplicas()));
            }
            if (variant.isSpread()) {
                parts.add(texts.get("change.spread"));
            }
            return parts.isEmpty() ? texts.get("fork.free") : String.join(", ", parts);
        };
    }

    @Override
    public void watch(WhatIfQuestion question, long seed) {
        Function<Messages, String> change = change(question);
        inBackground(() -> start(
                texts -> texts.get("simulation.run", change.apply(texts), "" + seed),
                question.isRestart()
                        ? RestartTrial.scenarioOf(Forecaster.scenarioOf(scenario(question), seed), question.plan())
                        : Forecaster.scenarioOf(scenario(question), injectedFault(question), seed),
                Optional.empty()));
    }

    /** A copy of the question's cluster, with the question's variant applied. */
    private static Scenario scenario(WhatIfQuestion question) {
        Scenario copy = copyOf(question.about(), question.moment());
        return copy.with(copy.stage().changed(question.variant()));
    }

    @Override
    public CompletionStage<Forecast> forecast(WhatIfQuestion question, int runs, Consumer<Forecast> updates) {
        cancel();
        int cancellationsAtStart = forecastCancellations.get();
        CompletableFuture<Forecast> done = new CompletableFuture<>();
        Thread.ofVirtual().name("forecast-waiter").start(() -> {
            try (Forecaster made = forecaster(question, runs, new ThrottledUpdates(updates))) {
                forecaster = made;
                if (cancellationsAtStart != forecastCancellations.get()) {
                    // it was cancelled while the cluster was still being copied
                    made.close();
                }
                done.complete(made.await());
            } catch (RuntimeException failure) {
                done.completeExceptionally(failure);
            }
        });
        return done;
    }

    private static Forecaster forecaster(WhatIfQuestion question, int runs, Consumer<Forecast> updates) {
        return question.isRestart()
                ? new Forecaster(scenario(question), one -> RestartTrial.play(one, question.plan()), runs, updates)
                : new Forecaster(scenario(question), injectedFault(question), runs, updates);
    }

    /** Passes on at most ten forecast updates per second, because each one redraws the window. */
    private static final class ThrottledUpdates implements Consumer<Forecast> {
        private final Consumer<Forecast> updates;
        private long lastUpdateNanos = System.nanoTime() - UPDATE_INTERVAL_NANOS;

        ThrottledUpdates(Consumer<Forecast> updates) {
            this.updates = updates;
        }

        @Override
        public synchronized void accept(Forecast forecast) {
            long now = System.nanoTime();
            if (now - lastUpdateNanos >= UPDATE_INTERVAL_NANOS) {
                lastUpdateNanos = now;
                updates.accept(forecast);
            }
        }
    }

    @Override
    public void cancel() {
        forecastCancellations.incrementAndGet();
        Forecaster current = forecaster;
        if (current != null) {
            current.close();
        }
    }

    @Override
    public CompletionStage<String> describe(Deployment shown) {
        SimulatedSession session = sessions.get(shown);
        if (session != null) {
            return session.scenario().thenApply(ScenarioText::line);
        }
        CompletableFuture<String> copy = new CompletableFuture<>();
        Thread.ofVirtual().name("simulation-writer").start(() -> {
            try {
                copy.complete(ScenarioText.line(RunCopy.of(shown.timeline(), moment -> copyOf(shown, moment))));
            } catch (RuntimeException failure) {
                copy.completeExceptionally(failure);
            }
        });
        return copy;
    }

    @Override
    public CompletionStage<Challenge.Verdict> judge(Challenge challenge, Deployment simulation, long sinceMicros) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Origin now = new Origin(simulation, simulation.nowMicros());
                    return ChallengeJudge.judge(challenge, scenarioOf(simulation), now, sinceMicros);
                },
                task -> Thread.ofPlatform().daemon().name("challenge").start(task));
    }

    @Override
    public void open(String text) {
        inBackground(() -> begin(ScenarioText.read(text)));
    }

    /** Shows the simulation of a scenario. */
    void open(Scenario scenario) {
        inBackground(() -> begin(scenario));
    }

    /** Simulates a scenario under its default name, which follows added and removed nodes. */
    void begin(Scenario scenario) {
        VirtualLab lab = start(texts -> name(scenario, DeploymentSnapshot.EMPTY, texts), scenario, Optional.empty());
        lab.setName(() -> name(scenario, lab.timeline().snapshotAt(Long.MAX_VALUE), running.texts()));
    }

    /** The default name of a scenario. */
    private static String name(Scenario scenario, DeploymentSnapshot now, Messages texts) {
        String what = switch (scenario.stage()) {
            case Scenario.NewDeployment sized -> OwnLabs.name(sized.options(), now, texts);
            case Scenario.ClusterCopy copied ->
                texts.get(
                        "lab.cluster",
                        copied.twin().members().size(),
                        copied.twin().hosts().size());
            case Scenario.ReplicationCopy copied ->
                texts.get(
                        copied.twin().sentinels().isEmpty() ? "lab.replication" : "lab.sentinels",
                        copied.masters(),
                        copied.twin().sentinels().size(),
                        copied.twin().servers().size());
        };
        return texts.get("simulation.name", what, Long.toString(scenario.seed()));
    }
}
