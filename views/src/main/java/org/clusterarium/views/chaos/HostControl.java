package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.lesson.FaultLines;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;

/**
 * What can be done to a host.
 *
 * @param state of the host as a whole
 * @param canKill whether a process on it is still running or paused
 * @param canBoot whether something on it is killed
 * @param activeFaults its active faults, such as a partition, a slow link or a full disk
 * @param networkToggle the fault that cuts it off, or reconnects it
 */
public record HostControl(
        String name,
        ProcessState state,
        boolean canKill,
        boolean canBoot,
        List<NodeControl> nodes,
        List<Fault.Lasting> activeFaults,
        Fault networkToggle) {

    public HostControl {
        nodes = List.copyOf(nodes);
        activeFaults = List.copyOf(activeFaults);
    }

    /** All hosts of a snapshot. */
    static List<HostControl> of(DeploymentSnapshot snapshot, LastingFaults faults) {

        NodeNames names = NodeNames.of(snapshot);

        return snapshot.hosts().stream()
                .map(host -> control(host, snapshot, names, faults))
                .toList();
    }

    /** All hosts at the moment shown. */
    public static List<HostControl> of(MomentViewModel moment) {
        return of(moment.snapshot().get(), faults(moment));
    }

    /** What is wrong with network, disks and clocks at the moment shown. */
    static LastingFaults faults(MomentViewModel moment) {
        return moment.timeline()
                .map(timeline ->
                        LastingFaults.at(timeline, moment.snapshot().get().timeMicros()))
                .orElse(LastingFaults.NONE);
    }

    private static HostControl control(
            HostStatus host, DeploymentSnapshot snapshot, NodeNames names, LastingFaults faults) {
        List<NodeControl> nodes = new ArrayList<>();
        for (NodeId id : host.nodes()) {
            nodes.add(new NodeControl(id, names.of(id), snapshot.process(id)));
        }
        return new HostControl(
                host.host().name(),
                host.state(),
                // the host's state also covers its Sentinels
                host.state() == ProcessState.RUNNING
                        || host.state() == ProcessState.PAUSED
                        || nodes.stream().anyMatch(NodeControl::canKill),
                host.state() == ProcessState.KILLED || nodes.stream().anyMatch(NodeControl::canBoot),
                nodes,
                faults.of(host.host().name()),
                faults.toggleCutOff(host.host().name()));
    }

    /** The faults that stop its processes or let them run again, the usual one first. */
    public List<Fault> power() {
        if (!canKill) {
            return List.of(new Fault.BootHost(name));
        }
        List<Fault> ends = List.of(new Fault.KillHost(name), new Fault.PowerOffHost(name));
        return state == ProcessState.PAUSED
                ? Stream.concat(Stream.of(new Fault.ResumeHost(name)), ends.stream())
                        .toList()
                : ends;
    }

    /** Whether the host is partitioned: it reaches only hosts that are cut off as well. */
    public boolean isCutOff() {
        return activeFaults.stream().anyMatch(Fault.Cut.class::isInstance);
    }

    /** The faults besides {@link #power} and {@link #networkToggle}; some apply to dead hosts only. */
    public List<Fault> otherFaults() {
        return FaultLines.usual(name, canKill).stream()
                .filter(fault -> !power().contains(fault) && !(fault instanceof Fault.Partition))
                .filter(fault -> state != ProcessState.PAUSED || !(fault instanceof Fault.PauseHost))
                .toList();
    }

    /** What can be done to a node: follows from the state of its process. */
    public record NodeControl(NodeId id, String name, ProcessState process) {
        public boolean canKill() {
            return process == ProcessState.RUNNING || process == ProcessState.PAUSED;
        }

        public boolean canBoot() {
            return process == ProcessState.KILLED;
        }

        public boolean canResume() {
            return process == ProcessState.PAUSED;
        }
    }
}
