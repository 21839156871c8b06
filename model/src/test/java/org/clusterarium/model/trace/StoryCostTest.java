package org.clusterarium.model.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.clusterarium.model.Sample;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** The window builds a story many times a second. Its searches of the timeline must not grow with the number of masters. */
class StoryCostTest {
    private static final long KILL = 1_000_000;

    @Test
    void aHundredMastersNeedNoMoreSearchesThanTen() {
        assertThat(searches(100)).isEqualTo(searches(10));
    }

    /** Counts the searches for the story in which two masters die. */
    private static int searches(int masters) {
        List<ClusterNode> nodes =
                IntStream.range(0, masters).mapToObj(i -> master(i, masters)).toList();
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(Sample.snapshot(0, new ClusterTopology(Shape.CLUSTER, nodes)));
        for (ClusterNode dead : nodes.subList(0, 2)) {
            timeline.append(new TraceEvent.FaultInjected(KILL, new Fault.KillNode(dead.id())));
            timeline.append(new TraceEvent.ProcessChanged(KILL, dead.id(), ProcessState.KILLED));
        }
        AtomicInteger searches = new AtomicInteger();
        Timeline counted = (Timeline) Proxy.newProxyInstance(
                Timeline.class.getClassLoader(), new Class<?>[] {Timeline.class}, (self, method, arguments) -> {
                    searches.incrementAndGet();
                    return method.invoke(timeline, arguments);
                });
        assertThat(FailoverStory.since(counted, KILL, 2 * KILL).steps())
                .filteredOn(step -> step.kind() == StoryKind.NO_REPLICA)
                .hasSize(2);
        return searches.get();
    }

    private static ClusterNode master(int index, int all) {
        NodeAddress address = NodeAddress.of("127.0.0.1", 7_000 + index);
        SlotRange slots = new SlotRange(index * HashSlot.COUNT / all, (index + 1) * HashSlot.COUNT / all - 1);
        return ClusterNode.of(AddressId.of(address), address, NodeFlag.MASTER, Optional.empty(), SlotSet.of(slots));
    }
}
