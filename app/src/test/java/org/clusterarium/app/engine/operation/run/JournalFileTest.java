package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationJournal;
import org.clusterarium.model.operation.OperationJournal.JournalEntry;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFileTest {
    private static final NodeId NODE = new NodeId("a".repeat(40));

    @TempDir
    private Path folder;

    private JournalFile journal() throws IOException {
        Plan plan = new Plan(
                PlanKind.CONFIGURE,
                DeploymentIdentity.of(ClusterTopology.EMPTY),
                List.of(),
                List.of(new PlanStep.Configure(NODE, "maxclients", "100", "10")));
        return JournalFile.create(folder, Operation.prepare("1", plan, ClusterTopology.EMPTY, 1));
    }

    @Test
    void aLineThatAFullDiskRefusedIsWrittenBeforeTheNext() throws IOException {
        try (JournalFile journal = journal()) {
            journal.append(new OperationEvent.Begun(0), 1);
            journal.appendLater(new OperationEvent.Stopped(0), 2);
            journal.append(new OperationEvent.Resume(), 3);
            journal.append(new OperationEvent.Begun(0), 4);

            OperationJournal read = JournalFile.read(journal.path());
            assertThat(read.entries()).extracting(JournalEntry::timeMillis).containsExactly(1L, 2L, 3L, 4L);
            assertThat(read.state()).isNotNull();
        }
    }

    @Test
    void aFailedOperationIsNotUnderWayAlthoughItsJournalIsOpen() throws IOException {
        try (JournalFile journal = journal()) {
            journal.append(new OperationEvent.Begun(0), 1);
            assertThat(JournalFile.isUnderWay(journal.path())).isTrue();

            journal.append(new OperationEvent.Failed(0, Reason.of(PlanObstacle.NO_NODE_ANSWERS)), 2);
            assertThat(JournalFile.isUnderWay(journal.path())).isFalse();
        }
    }

    @Test
    void aJournalThatEndsWithinALetterCanBeRead() throws IOException {
        Path path;
        try (JournalFile journal = journal()) {
            path = journal.path();
            journal.append(new OperationEvent.Begun(0), 1);
        }
        byte[] letter = "5 Noted 主".getBytes(StandardCharsets.UTF_8);
        Files.write(path, Arrays.copyOf(letter, letter.length - 1), StandardOpenOption.APPEND);

        OperationJournal read = JournalFile.read(path);

        assertThat(read.torn()).isTrue();
        assertThat(read.entries()).hasSize(1);
    }
}
