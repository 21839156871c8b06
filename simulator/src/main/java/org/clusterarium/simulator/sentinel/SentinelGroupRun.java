package org.clusterarium.simulator.sentinel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.simulator.engine.CoreFactory;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.engine.TraceRecorder;
import org.clusterarium.simulator.fault.ChaosPlan;
import org.clusterarium.simulator.fault.FaultInjector;
import org.clusterarium.simulator.invariant.Invariant;
import org.clusterarium.simulator.invariant.InvariantViolation;
import org.clusterarium.simulator.invariant.LeaderNeedsMajorityOfSentinels;
import org.clusterarium.simulator.invariant.ObjectiveDownNeedsQuorum;
import org.clusterarium.simulator.invariant.OneFailoverLeaderPerEpoch;
import org.clusterarium.simulator.network.Latency;

/**
 * Simulates Sentinels with replicated servers under random faults. After healing, all must agree on each master, and the other servers must follow it. The
 * invariants watch every event.
 */
public final class SentinelGroupRun {
    private static final long SECOND = 1_000_000;
    private static final long MILLISECOND = 1_000;
    private static final long SETTLE_LIMIT = 300 * SECOND;
    /** Replies count for five seconds; the worst latency and TCP retransmissions can delay them by a few more. */
    private static final long OPINION_MICROS = 10 * SECOND;

    private final SentinelGroupOptions options;
    private final Simulation simulation;
    private final FaultInjector injector;
    private final SentinelGroup group;
    private final TraceRecorder recorder = new TraceRecorder();
    private int promotions;

    SentinelGroupRun(SentinelGroupOptions options, CoreFactory cores) {
        this.options = options;
        this.simulation = new Simulation(options.seed(), Latency.LAN, cores);
        this.group = new SentinelGroup(simulation, options);
        this.injector = new FaultInjector(simulation, node -> {});
        List<Invariant> invariants = new ArrayList<>();
        invariants.add(new OneFailoverLeaderPerEpoch());
        invariants.add(new ObjectiveDownNeedsQuorum(options.quorum(), OPINION_MICROS));
        if (options.masters() == 1) {
            invariants.add(new LeaderNeedsMajorityOfSentinels(options.sentinels()));
        }
        simulation.observe(recorder);
        invariants.forEach(simulation::observe);
        simulation.observe(new SimulationObserver() {
            @Override
            public void effect(long nowMicros, SimulatedNode node, Effect effect) {
                if (effect instanceof Effect.Log log && log.text().startsWith("+promoted-slave ")) {
                    promotions++;
                }
            }
        });
    }

    /** Runs a group to its end. */
    public static SentinelVerdict run(SentinelGroupOptions options) {
        return new SentinelGroupRun(options, SentinelGroup.cores(options)).run();
    }

    SentinelVerdict run() {
        int hosts = options.sentinels();
        return run(ChaosPlan.draw(
                new NodeRandom(options.seed()).fork(),
                injector.targets(Math.max(1, (int) (hosts * options.killFraction()))),
                options.durationSeconds() * SECOND,
                SentinelGroupOptions.DOWN_AFTER_MILLIS * MILLISECOND));
    }

    /** Runs with these faults instead of drawn ones. */
    SentinelVerdict run(ChaosPlan plan) {
        Optional<String> failure;
        Optional<String> violated = Optional.empty();
        try {
            failure = phases(plan);
        } catch (InvariantViolation violation) {
            failure = Optional.of("at " + simulation.nowMicros() + ": " + violation.getMessage());
            violated = Optional.of(violation.invariant());
        }
        return new SentinelVerdict(options, failure, violated, promotions, recorder.hash());
    }

    private Optional<String> phases(ChaosPlan plan) {
        simulation.nodes().forEach(simulation::boot);
        if (!group.awaitAgreement(SETTLE_LIMIT)) {
            return Optional.of("the group did not come together: " + group.disagreement());
        }
        injector.schedule(plan);
        simulation.runFor(options.durationSeconds() * SECOND);
        injector.healAll();
        return group.awaitAgreement(SETTLE_LIMIT)
                ? Optional.empty()
                : Optional.of(String.format(Locale.ROOT, "no agreement after healing: %s", group.disagreement()));
    }
}
