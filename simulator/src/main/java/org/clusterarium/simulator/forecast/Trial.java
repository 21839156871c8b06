package org.clusterarium.simulator.forecast;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.forecast.ForecastRun.Outage;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualRun;

/** One run of a forecast: the cluster forms, suffers the fault at a random moment, and then gets time to fail over. */
final class Trial implements SimulationObserver {
    private static final long SECOND = 1_000_000;
    private static final long POLL_MICROS = 100_000;
    /** Writes must succeed for this long before an outage counts as over. */
    private static final long STABLE_MICROS = SECOND / 2;
    /** Writes that the dead masters acknowledged within this time before the fault may not have reached a replica. */
    private static final long UNREPLICATED_MICROS = 2 * SECOND;

    private final VirtualRun run;
    private final Scenario scenario;
    private final InjectedFault injectedFault;
    private long faultMicros = Long.MAX_VALUE;

    /** The time from the fault to the first FAIL or +odown. */
    private OptionalLong agreedMicros = OptionalLong.empty();

    /** The time from the fault to the last promotion. */
    private OptionalLong promotedMicros = OptionalLong.empty();

    private Trial(Scenario scenario, InjectedFault injectedFault) {
        this.scenario = scenario;
        this.injectedFault = injectedFault;
        run = VirtualRun.of(scenario);
        run.simulation().observe(this);
    }

    static ForecastRun play(Scenario scenario, InjectedFault injectedFault) {
        return new Trial(scenario, injectedFault).play();
    }

    /** The scenario with the fault in it, so that users can watch the same run. */
    static Scenario withFault(Scenario scenario, InjectedFault injectedFault) {
        Trial trial = new Trial(scenario, injectedFault);
        trial.formAndInject();
        return trial.run.scenario();
    }

    /** Forms the cluster and injects the fault. Returns the slots of each master before the fault. */
    private Map<NodeAddress, SlotSet> formAndInject() {
        run.form();
        Map<NodeAddress, SlotSet> shards = run.slotsByNode();
        // randomize the phase of the nodes' timers at the fault
        run.runFor(Long.remainderUnsigned(new NodeRandom(scenario.seed()).nextLong(), SECOND));
        faultMicros = run.simulation().nowMicros();
        for (Fault fault : injectedFault.toFaults(run)) {
            run.happen(new Happening.Injected(fault));
        }
        // a master that is cut off acknowledges writes that get lost, so each of them counts
        if (injectedFault.cutOff().isEmpty()) {
            run.happen(new Happening.WritesSpared());
        }
        return shards;
    }

    private ForecastRun play() {
        Map<NodeAddress, SlotSet> before = formAndInject();
        long timeout = scenario.stage().timeoutMillis() * 1_000;
        // do not stop before the nodes have had time to detect the fault
        long earliestEnd = faultMicros + timeout + 2 * SECOND;
        long end = faultMicros + scenario.stage().recoveryMillis() * 1_000;
        long writableSince = Long.MAX_VALUE;
        while (run.simulation().nowMicros() < end) {
            run.runFor(POLL_MICROS);
            long now = run.simulation().nowMicros();
            writableSince = run.hasOutage() ? Long.MAX_VALUE : Math.min(writableSince, now);
            if (writableSince != Long.MAX_VALUE && now >= Math.max(earliestEnd, writableSince + STABLE_MICROS)) {
                break;
            }
        }
        boolean isRecovered = !run.hasOutage();
        long endMicros = run.simulation().nowMicros();
        OptionalLong lost = isRecovered ? lostWrites() : OptionalLong.empty();
        List<Outage> outages = Downtime.of(run.report(), before, faultMicros, endMicros);
        return new ForecastRun(scenario.seed(), outages, agreedMicros, promotedMicros, lost, isRecovered);
    }

    private OptionalLong lostWrites() {
        run.stopWrites();
        CompletableFuture<ProbeReport> found = run.verifySince(faultMicros - UNREPLICATED_MICROS);
        run.runFor(SECOND + POLL_MICROS);
        return found.isDone() && !found.isCompletedExceptionally()
                ? found.join().lost()
                : OptionalLong.empty();
    }

    @Override
    public void effect(long nowMicros, SimulatedNode node, Effect effect) {
        if (nowMicros < faultMicros) {
            return;
        }
        switch (effect) {
            case Effect.Trace(TraceEvent.Failed failed) when failed.failed() -> recordAgreement(nowMicros);
            case Effect.Trace(TraceEvent.Promoted promoted) -> recordPromotion(nowMicros);
            // the Sentinels' events are read from their logs
            case Effect.Log log when log.text().startsWith("+odown ") -> recordAgreement(nowMicros);
            case Effect.Log log when log.text().startsWith("+promoted-slave ") -> recordPromotion(nowMicros);
            default -> {}
        }
    }

    private void recordAgreement(long nowMicros) {
        if (agreedMicros.isEmpty()) {
            agreedMicros = OptionalLong.of(nowMicros - faultMicros);
        }
    }

    private void recordPromotion(long nowMicros) {
        promotedMicros = OptionalLong.of(nowMicros - faultMicros);
    }
}
