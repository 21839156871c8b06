package org.clusterarium.simulator.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.NodeId;

/**
 * A schedule of random faults drawn from a seed, mostly one after the other, some overlapping. Every fault is healed before the plan ends.
 *
 * @param steps in the order of time
 */
public record ChaosPlan(List<Step> steps) {
    /**
     * The faults that are injected at one moment.
     *
     * @param atMicros since the start of the plan
     * @param faults in the order of injection
     */
    public record Step(long atMicros, List<Fault> faults) {}

    private static final long MILLISECOND = 1_000;

    public ChaosPlan {
        steps = List.copyOf(steps);
    }

    /**
     * The hosts and nodes that faults may hit.
     *
     * @param nodes by the names that the injector knows
     * @param maxHosts most hosts to kill or cut off with one fault; with 0 only node faults and network degradation occur
     */
    public record Targets(List<String> hosts, List<NodeId> nodes, int maxHosts) {}

    /**
     * Draws a plan.
     *
     * @param durationMicros length of the plan
     * @param nodeTimeoutMicros scale of the pauses: faults last one to four node timeouts
     */
    public static ChaosPlan draw(NodeRandom random, Targets targets, long durationMicros, long nodeTimeoutMicros) {
        List<Step> steps = new ArrayList<>();
        long at = between(random, nodeTimeoutMicros / 4, nodeTimeoutMicros);
        long end = at + between(random, nodeTimeoutMicros, 4 * nodeTimeoutMicros);
        while (end < durationMicros) {
            addFault(steps, random, targets, at, end);
            boolean overlapping = random.nextInt(4) == 0;
            at = (overlapping ? at : end) + between(random, nodeTimeoutMicros / 4, nodeTimeoutMicros);
            end = at + between(random, nodeTimeoutMicros, 4 * nodeTimeoutMicros);
        }
        steps.sort(Comparator.comparingLong(Step::atMicros));
        return new ChaosPlan(steps);
    }

    private static void addFault(List<Step> steps, NodeRandom random, Targets targets, long at, long end) {
        int kind = random.nextInt(10);
        List<Fault> faults;
        if (kind < 4 && targets.maxHosts() > 0) {
            faults = randomHosts(random, targets).stream()
                    .<Fault>map(Fault.KillHost::new)
                    .toList();
        } else if (kind < 6 && targets.maxHosts() > 0) {
            faults = List.of(new Fault.Partition(randomHosts(random, targets)));
        } else if (kind < 7) {
            faults = List.of(randomLatency(random));
        } else if (kind < 9) {
            faults = List.of(new Fault.KillNode(randomNode(random, targets)));
        } else {
            faults = List.of(new Fault.PauseNode(randomNode(random, targets)));
        }
        steps.add(new Step(at, faults));
        steps.add(new Step(
                end, faults.stream().flatMap(fault -> fault.healedBy().stream()).toList()));
    }

    private static NodeId randomNode(NodeRandom random, Targets targets) {
        return targets.nodes().get(random.nextInt(targets.nodes().size()));
    }

    private static List<String> randomHosts(NodeRandom random, Targets targets) {
        int wanted = 1 + random.nextInt(targets.maxHosts());
        List<String> group = new ArrayList<>(targets.hosts());
        while (group.size() > wanted) {
            group.remove(random.nextInt(group.size()));
        }
        return group;
    }

    private static Fault randomLatency(NodeRandom random) {
        long min = between(random, 1, 20 * MILLISECOND);
        return new Fault.NetworkLatency(min, min + between(random, 1, 80 * MILLISECOND), random.nextInt(20_000));
    }

    private static long between(NodeRandom random, long min, long max) {
        return min + Long.remainderUnsigned(random.nextLong(), max - min + 1);
    }
}
