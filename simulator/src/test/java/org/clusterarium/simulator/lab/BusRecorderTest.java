package org.clusterarium.simulator.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.clusterarium.embeddednode.driver.NodeTap.BusEnd;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.junit.jupiter.api.Test;

class BusRecorderTest {
    private static final NodeId A = new NodeId("a".repeat(40));
    private static final NodeId B = new NodeId("b".repeat(40));
    private static final BusMessage MESSAGE = new BusMessage.LightPublish(false, new byte[] {'c'}, new byte[] {'m'});

    private final RecordedTimeline timeline = new RecordedTimeline();
    private final BusRecorder recorder = new BusRecorder(timeline);

    private static BusEnd end(int local, int remote) {
        InetAddress address = InetAddress.getLoopbackAddress();
        return new BusEnd(new InetSocketAddress(address, local), new InetSocketAddress(address, remote));
    }

    private void exchange(NodeId opener, int ephemeralPort, NodeId listener, int busPort, long micros) {
        recorder.listens(end(busPort, 0).local(), listener);
        recorder.sent(opener, end(ephemeralPort, busPort), MESSAGE, micros);
        recorder.received(listener, end(busPort, ephemeralPort), micros + 1);
        recorder.sent(listener, end(busPort, ephemeralPort), MESSAGE, micros + 2);
        recorder.received(opener, end(ephemeralPort, busPort), micros + 3);
    }

    @Test
    void twoNodesOnOneAddressCanUseTheSameEphemeralPort() {
        exchange(A, 40_000, B, 17_001, 10);
        exchange(B, 40_000, A, 17_000, 20);

        assertThat(timeline.traffic(0, Long.MAX_VALUE))
                .allMatch(message -> message.receivedMicros().isPresent())
                .extracting(BusTraffic::from, BusTraffic::to)
                .containsExactly(tuple(A, B), tuple(B, A), tuple(B, A), tuple(A, B));
    }
}
