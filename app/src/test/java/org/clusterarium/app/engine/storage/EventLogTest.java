package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventLogTest {
    private static final long SECOND = 1_000_000;
    private static final NodeId NODE = new NodeId("a".repeat(40));

    @TempDir
    Path folder;

    private final RecordedTimeline timeline = new RecordedTimeline();

    private static DeploymentSnapshot at(long micros) {
        DeploymentSnapshot none = DeploymentSnapshot.EMPTY;
        return new DeploymentSnapshot(micros, none.topology(), List.of(), Map.of(), none.health(), none.probe());
    }

    private EventLog opened(long nowMicros) {
        EventLog log = new EventLog(folder, "shop / prod*");
        log.read(nowMicros);
        return log;
    }

    @Test
    void eventsReachTheNextConnectionEvenIfTheFileWasDamaged() throws Exception {
        TraceEvent silent = new TraceEvent.Answering(20 * SECOND, NODE, false);
        TraceEvent promoted = new TraceEvent.Promoted(28 * SECOND, NODE, NODE, 7);
        timeline.append(new TraceEvent.Answering(5 * SECOND, NODE, true));
        timeline.append(silent);
        EventLog log = opened(10 * SECOND);
        log.add(timeline, at(30 * SECOND));
        timeline.append(promoted);
        timeline.append(new TraceEvent.CoverageChanged(29 * SECOND, 3));
        log.finish(timeline, at(31 * SECOND));
        Path file = folder.toFile().listFiles()[0].toPath();
        Files.writeString(file, "event something-new 1 2\nevent prom", StandardOpenOption.APPEND);

        PastEvents kept = new EventLog(folder, "shop / prod*").read(40 * SECOND);

        assertThat(kept.events()).containsExactly(silent, promoted);
        EventLog.delete(folder, "shop / prod*");
        assertThat(folder).isEmptyDirectory();
    }

    private void keepOneEventOf(String connection) {
        EventLog log = new EventLog(folder, connection);
        log.read(10 * SECOND);
        log.finish(timeline, at(30 * SECOND));
    }

    @Test
    void namesOfFilesDifferInMoreThanCaseAndAreNotReservedOnWindows() {
        timeline.append(new TraceEvent.Answering(20 * SECOND, NODE, false));
        List.of("Orders", "orders", "aux", "10.0.0.1:6379").forEach(this::keepOneEventOf);

        assertThat(folder.toFile().list())
                .extracting(name -> name.toLowerCase(Locale.ROOT))
                .hasSize(4)
                .doesNotHaveDuplicates()
                .noneMatch(name -> name.startsWith("aux.") || name.contains(":"));
    }

    @Test
    void theFileOfAnEarlierVersionIsStillRead() throws Exception {
        timeline.append(new TraceEvent.Answering(20 * SECOND, NODE, false));
        keepOneEventOf("Orders");
        Files.move(folder.toFile().listFiles()[0].toPath(), folder.resolve("Orders.events"));

        assertThat(new EventLog(folder, "Orders").read(40 * SECOND).events()).hasSize(1);
    }

    @Test
    void onlyTheNewestAreKept() {
        for (int i = 0; i < 10_050; i++) {
            timeline.append(new TraceEvent.FaultInjected(20 * SECOND + i, new Fault.HealAll()));
        }
        opened(10 * SECOND).finish(timeline, at(30 * SECOND));

        assertThat(new EventLog(folder, "shop / prod*").read(40 * SECOND).events())
                .hasSize(5_000)
                .endsWith(new TraceEvent.FaultInjected(20 * SECOND + 10_049, new Fault.HealAll()));
    }
}
