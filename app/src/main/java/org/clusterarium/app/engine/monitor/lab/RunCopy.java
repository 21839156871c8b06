package org.clusterarium.app.engine.monitor.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualRun;

/** Builds a scenario from the history of a lab: its state before the first fault, and all faults with their original timing. */
public final class RunCopy {
    private static final long BEFORE_FIRST_MICROS = 3_000_000;

    private RunCopy() {}

    /**
     * Returns the scenario. If there were no faults, it is just the latest state.
     *
     * @param copy creates a scenario from a snapshot
     */
    public static Scenario of(Timeline timeline, Function<DeploymentSnapshot, Scenario> copy) {
        List<TraceEvent.FaultInjected> faults = timeline.events(timeline.startMicros(), Long.MAX_VALUE).stream()
                .filter(TraceEvent.FaultInjected.class::isInstance)
                .map(TraceEvent.FaultInjected.class::cast)
                .toList();
        if (faults.isEmpty()) {
            return copy.apply(timeline.snapshotAt(Long.MAX_VALUE));
        }
        long first = faults.getFirst().timeMicros();
        Scenario scenario = copy.apply(timeline.snapshotAt(first - 1));
        VirtualRun run = VirtualRun.of(scenario);
        run.form();
        long start = run.elapsedMicros() + BEFORE_FIRST_MICROS;
        List<Scenario.Moment> moments = new ArrayList<>();
        faults.forEach(fault -> moments.add(
                new Scenario.Moment(start + fault.timeMicros() - first, new Happening.Injected(fault.fault()))));
        return scenario.with(moments);
    }
}
