package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.support.DatabaseCluster;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A slot has keys in every database of its cluster, and all of them move with it. */
class DatabasesTest {
    @TempDir
    private Path folder;

    @Test
    void keysOfEveryDatabaseMoveIntoTheSameDatabase() {
        try (DatabaseCluster cluster = new DatabaseCluster(3, 3);
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            session.switchMode(ConnectionMode.OPERATE, "");
            cluster.put(0, "{tag}first");
            cluster.put(2, "{tag}third");
            cluster.put(2, "stays");
            Operations operations = session.operations().orElseThrow();
            ClusterPicture picture =
                    done(operations.inspection().survey(Set.of())).picture();
            TestOperations.run(operations, toSecond(cluster, picture));
            assertThat(cluster.keys(1)).isEqualTo(List.of(Set.of("{tag}first"), Set.of(), Set.of("{tag}third")));
            assertThat(cluster.keys(0)).isEqualTo(List.of(Set.of(), Set.of(), Set.of("stays")));
        }
    }

    /** As after a restart of some with another number. */
    @Test
    void aNewOwnerMayHaveMoreDatabases() {
        try (DatabaseCluster cluster = new DatabaseCluster(1, 4);
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            session.switchMode(ConnectionMode.OPERATE, "");
            cluster.put(0, "{tag}first");
            Operations operations = session.operations().orElseThrow();
            ClusterPicture picture =
                    done(operations.inspection().survey(Set.of())).picture();
            TestOperations.run(operations, toSecond(cluster, picture));
            assertThat(cluster.keys(1)).isEqualTo(List.of(Set.of("{tag}first"), Set.of(), Set.of(), Set.of()));
        }
    }

    private static Plan toSecond(DatabaseCluster cluster, ClusterPicture picture) {
        SlotSet slots = SlotSet.ofSlots(List.of(HashSlot.of("tag".getBytes(StandardCharsets.UTF_8))));
        return ReshardPlanner.plan(picture, new ReshardRequest.Chosen(new NodeId(cluster.id(1)), slots));
    }
}
