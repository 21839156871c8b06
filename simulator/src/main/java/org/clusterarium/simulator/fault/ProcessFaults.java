package org.clusterarium.simulator.fault;

import java.util.List;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;

/**
 * What the faults of {@link org.clusterarium.model.deployment.Lab#inject} do to the processes of a lab.
 *
 * @param hosts also those without a process
 * @param <P> a process of the lab
 */
public record ProcessFaults<E extends Exception, P extends FaultTarget<E>>(List<Host> hosts, List<P> processes) {
    /**
     * The processes that a fault applies to; at least one, except for healing.
     *
     * @throws IllegalArgumentException for an unknown host or node
     * @throws IllegalStateException if it does not apply, such as killing a dead process
     */
    public List<P> targets(Fault.OfProcesses fault) {
        List<P> addressed =
                processes.stream().filter(process -> isFor(fault, process)).toList();
        String what = requireTargetName(fault, addressed);
        List<P> targets = addressed.stream()
                .filter(process -> fault.change().appliesTo(process.state()))
                .toList();
        boolean movesRunningProcess = fault.change() == Fault.Change.MOVE && targets.size() < addressed.size();
        if (movesRunningProcess || targets.isEmpty() && fault.change() != Fault.Change.HEAL) {
            throw new IllegalStateException(what + " " + complaint(fault.change()));
        }
        return targets;
    }

    private static boolean isFor(Fault.OfProcesses fault, FaultTarget<?> process) {
        return switch (fault) {
            case Fault.OfHost ofHost -> ofHost.host().equals(process.host().name());
            case Fault.OfNode ofNode -> ofNode.node().equals(process.id());
            case Fault.HealAll heal -> true;
        };
    }

    private String requireTargetName(Fault.OfProcesses fault, List<P> addressed) {
        return switch (fault) {
            case Fault.OfHost ofHost -> {
                if (hosts.stream().noneMatch(host -> host.name().equals(ofHost.host()))) {
                    throw new IllegalArgumentException("No host of this lab: " + ofHost.host());
                }
                yield "Host " + ofHost.host();
            }
            case Fault.OfNode ofNode -> {
                if (addressed.isEmpty()) {
                    throw new IllegalArgumentException(
                            "No node of this lab: " + ofNode.node().value());
                }
                yield "Node " + addressed.getFirst().address().hostAndPort();
            }
            case Fault.HealAll heal -> "";
        };
    }

    private static String complaint(Fault.Change change) {
        return switch (change) {
            case KILL -> "is dead already";
            case BOOT, HEAL -> "runs already";
            case EMPTY, MOVE -> "still runs";
            case PAUSE -> "does not run";
            case RESUME -> "is not paused";
        };
    }

    /** Applies a fault's change to a process, in labs and in simulations.  A power cut is no change of one process. */
    public static <E extends Exception> void carryOut(Fault.Change change, FaultTarget<E> target) throws E {
        switch (change) {
            case KILL -> target.kill();
            case EMPTY -> target.empty();
            case MOVE -> target.moved();
            case PAUSE -> target.pause();
            case BOOT, RESUME, HEAL -> revive(target);
        }
    }

    private static <E extends Exception> void revive(FaultTarget<E> target) throws E {
        if (target.state() == ProcessState.KILLED) {
            target.start();
        } else {
            target.resume();
        }
    }
}
