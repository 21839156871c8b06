package org.clusterarium.model.check;

import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/** Finds the writes of a lab's client that fail because of a slow or lossy line. Polls do not use that line, so every node looks well. */
public final class ClientTimeouts {
    /** The client of a lab finds a new master within this time, in microseconds. */
    public static final long RETRY_MICROS = 2_500_000;

    private ClientTimeouts() {}

    /** The slots that have taken no write for {@link #RETRY_MICROS} while a line is slow; empty if a recent failover or fault explains that. */
    public static SlotSet slots(DeploymentSnapshot now, Timeline timeline) {
        long sinceMicros = now.timeMicros() - RETRY_MICROS;
        SlotSet refused = now.probe().refusedSince(sinceMicros);
        boolean isSlow = !refused.isEmpty()
                && cause(LastingFaults.at(timeline, now.timeMicros())).isPresent()
                && timeline.events(sinceMicros, now.timeMicros() + 1).stream()
                        .noneMatch(event ->
                                event instanceof TraceEvent.Promoted || event instanceof TraceEvent.ProcessChanged);
        return isSlow ? refused : SlotSet.EMPTY;
    }

    /** The latest fault that delays or drops packets without cutting a link. */
    public static Optional<Fault.Lasting> cause(LastingFaults faults) {
        return faults.all().stream()
                .filter(fault -> fault instanceof Fault.OfNetwork && !(fault instanceof Fault.Cut))
                .findFirst();
    }
}
