package org.clusterarium.test.bench;

import java.io.IOException;
import java.util.OptionalLong;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;

/** What the 500 messages of a frame cost in a long timeline, compared with a short one. A search through all messages would give a ratio of 100. */
class TimelineBenchmark {
    private static final int FRAMES = 20_000;
    private static final long FRAME_MICROS = 500_000;
    private static final NodeId NODE = new NodeId("a".repeat(NodeId.LENGTH));

    @Test
    void frames() throws IOException {
        nanosPerFrame(2_500);
        double few = nanosPerFrame(2_500);
        double many = nanosPerFrame(250_000);
        BenchReport report = new BenchReport("timeline");
        report.put("a frame of 2,500 messages, ns", few);
        report.put("a frame of 250,000 messages, ns", many);
        report.put("ratio", many / few);
        report.write();
    }

    private static double nanosPerFrame(int messages) {
        RecordedTimeline timeline = new RecordedTimeline();
        for (int i = 0; i < messages; i++) {
            timeline.append(new TraceEvent.BusTraffic(
                    i * 1_000L,
                    BusMessageType.PING,
                    NODE,
                    NODE,
                    OptionalLong.empty(),
                    false,
                    2_256,
                    TraceEvent.Evidence.EXACT));
        }
        double[] nanos = new double[FRAMES];
        for (int frame = 0; frame < FRAMES; frame++) {
            long from = frame * 100_000L % (messages * 1_000L - FRAME_MICROS);
            long start = System.nanoTime();
            timeline.traffic(from, from + FRAME_MICROS);
            nanos[frame] = System.nanoTime() - start;
        }
        return BenchReport.median(nanos);
    }
}
