package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.deployment.Fault;

/**
 * The faults that are still in effect on the network, the disks and the clocks of a lab.
 *
 * @param all at most one for each subject, the latest first
 */
public record LastingFaults(List<Fault.Lasting> all) {
    public static final LastingFaults NONE = new LastingFaults(List.of());

    public LastingFaults {
        all = List.copyOf(all);
    }

    /** The faults in effect at a moment. Network conditions with which a simulation began are not included, only later changes. */
    public static LastingFaults at(Timeline timeline, long timeMicros) {
        List<Fault.Lasting> lasting = new ArrayList<>();
        Set<String> seenSubjects = new HashSet<>();
        List<TraceEvent> events = timeline.events(Long.MIN_VALUE, timeMicros + 1);
        for (int i = events.size() - 1; i >= 0; i--) {
            if (!(events.get(i) instanceof TraceEvent.FaultInjected injected)) {
                continue;
            }
            if (injected.fault() instanceof Fault.HealAll) {
                break;
            }
            // only the latest fault of a subject counts, and it may be a repair
            if (injected.fault() instanceof Fault.Lasting fault
                    && seenSubjects.add(fault.subject())
                    && fault.healedBy().isPresent()) {
                lasting.add(fault);
            }
        }
        return new LastingFaults(lasting);
    }

    /** The network conditions between all hosts. */
    public Fault.NetworkLatency weather() {
        return all.stream()
                .filter(Fault.NetworkLatency.class::isInstance)
                .map(Fault.NetworkLatency.class::cast)
                .findFirst()
                .orElse(Fault.NetworkLatency.QUIET);
    }

    /** Hosts that are cut off from the others, in one direction at least. */
    public Set<String> cutOff() {
        return all.stream()
                .filter(Fault.Cut.class::isInstance)
                .findFirst()
                .map(cut -> Set.copyOf(((Fault.Cut) cut).hosts()))
                .orElse(Set.of());
    }

    /** What is wrong with one host. */
    public List<Fault.Lasting> of(String host) {
        return all.stream().filter(fault -> fault.isAbout(host)).toList();
    }

    /** The fault that toggles whether the host is cut off, and leaves the other hosts as they are. */
    public Fault toggleCutOff(String host) {
        Set<String> others = new TreeSet<>(cutOff());
        if (!others.remove(host)) {
            others.add(host);
        }
        return others.isEmpty() ? new Fault.HealPartition() : new Fault.Partition(List.copyOf(others));
    }
}
