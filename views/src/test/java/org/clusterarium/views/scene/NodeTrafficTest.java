package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.AbstractList;
import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.model.trace.TraceEvent.Evidence;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeTrafficTest {
    private static final long NOW = 2_450_000;
    private static final int MESSAGES = 25_000;
    private static final NodeId OBSERVED = SampleShapes.id(7);

    private final RecordedTimeline recorded = new RecordedTimeline();
    private final NodeTraffic traffic = new NodeTraffic();
    private int reads;

    @BeforeEach
    void record() {
        for (int i = 0; i < MESSAGES; i++) {
            recorded.append(ping(i * 100L, i % 200, (i + 1) % 200));
        }
    }

    private static BusTraffic ping(long micros, int from, int to) {
        return new BusTraffic(
                micros,
                BusMessageType.PING,
                SampleShapes.id(from),
                SampleShapes.id(to),
                OptionalLong.empty(),
                false,
                2_256,
                Evidence.EXACT);
    }

    private List<BusTraffic> all(long now) {
        return recorded.traffic(0, now + 1).stream()
                .filter(message ->
                        message.from().equals(OBSERVED) || message.to().equals(OBSERVED))
                .toList();
    }

    private List<BusTraffic> counting(List<BusTraffic> messages) {
        return new AbstractList<>() {
            @Override
            public BusTraffic get(int index) {
                reads++;
                return messages.get(index);
            }

            @Override
            public int size() {
                return messages.size();
            }
        };
    }

    @Test
    void theNextFrameReadsOnlyTheNewestMessagesOfOtherNodes() {
        Timeline timeline = (Timeline) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Timeline.class},
                (self, method, arguments) -> method.getName().equals("traffic")
                        ? counting(recorded.traffic((long) arguments[0], (long) arguments[1]))
                        : method.invoke(
                                recorded, method.getName().equals("equals") ? new Object[] {recorded} : arguments));
        traffic.until(timeline, OBSERVED, NOW);
        reads = 0;

        assertThat(traffic.until(timeline, OBSERVED, NOW + 33_000)).isEqualTo(all(NOW + 33_000));
        assertThat(reads).isLessThan(MESSAGES / 10);
    }

    @Test
    void anOldMessageIsShownAsItArrivesOrIsRecordedLate() {
        BusTraffic first = traffic.until(recorded, OBSERVED, NOW).getFirst();
        recorded.received(first, NOW);
        recorded.append(ping(1_000_050, 3, 7));

        assertThat(traffic.until(recorded, OBSERVED, NOW)).isEqualTo(all(NOW)).doesNotContain(first);
    }
}
