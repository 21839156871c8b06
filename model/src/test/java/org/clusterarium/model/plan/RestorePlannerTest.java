package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.RestorePlanner.BackupContent;
import org.clusterarium.model.plan.RestorePlanner.Reader;
import org.clusterarium.model.plan.RestorePlanner.RestoreFacts;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class RestorePlannerTest {
    private static final long MEMORY = 30 << 20;

    private static RestoreFacts content(Map<Integer, Long> versions, Map<String, Long> modules, int databases) {
        SortedMap<Integer, RestorePlanner.Keys> keys = new TreeMap<>();
        versions.forEach((version, count) -> keys.put(version, new RestorePlanner.Keys(count, "key:" + version)));
        return new RestoreFacts(
                new BackupContent(
                        "/backup",
                        "f00d",
                        5,
                        keys,
                        new TreeMap<>(modules),
                        databases,
                        MEMORY,
                        Collections.nCopies(HashSlot.COUNT, 1L)),
                Map.of());
    }

    private static ClusterPicture cluster(String info) {
        Map<NodeId, ServerState> facts = new TreeMap<>();
        ServerState told = ServerState.of(NodeInfo.of(InfoReply.parse(info)), false);
        for (int i = 0; i < 3; i++) {
            facts.put(id(i), told);
        }
        return new ClusterPicture(Clusters.fresh(3, 0, 0), Map.of(), facts, SlotFigures.UNKNOWN);
    }

    private static void assertRefused(ClusterPicture cluster, RestoreFacts content, String reason) {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> RestorePlanner.plan(cluster, content, 1, false))
                .withMessageContaining(reason);
    }

    @Test
    void anEmptyClusterGetsEverything() {
        ClusterPicture cluster = cluster("redis_version:7.0.15\nmaxmemory:20000000\nused_memory:1000000\n");
        assertThat(RestorePlanner.plan(cluster, content(Map.of(9, 3L, 10, 2L), Map.of(), 1), 1, false)
                        .steps())
                .containsExactly(new PlanStep.RestoreData("/backup", 5, false, Optional.of("f00d")));
    }

    @Test
    void anUnknownVersionReadsOnlyWhatIsProven() {
        RestoreFacts ofRedis = content(Map.of(14, 5L), Map.of(), 1);
        RestoreFacts ofValkey = content(Map.of(80, 5L), Map.of(), 1);
        ClusterPicture redis = cluster("redis_version:12.0.0\n");
        ClusterPicture valkey = cluster("redis_version:7.2.4\nvalkey_version:12.0.0\n");

        assertThat(RestorePlanner.plan(redis, ofRedis, 1, false).isEmpty()).isFalse();
        assertThat(RestorePlanner.plan(valkey, ofValkey, 1, false).isEmpty()).isFalse();
        assertRefused(redis, ofValkey, "One of them is key:80");
        assertRefused(valkey, ofRedis, "One of them is key:14");
        assertRefused(cluster("role:master\n"), ofRedis, "RDB version 14");
    }

    private static RestoreFacts told(RestoreFacts facts, int format, String... moduleTypes) {
        Reader reader = new Reader(Optional.of(new RdbVersions(format, format, format)), Set.of(moduleTypes));
        return new RestoreFacts(facts.content(), Map.of(id(0), reader, id(1), reader, id(2), reader));
    }

    @Test
    void repliesOfTheServersCountMoreThanTheirVersion() {
        RestoreFacts backup = content(Map.of(14, 5L), Map.of("vectorset", 2L), 1);

        assertThat(RestorePlanner.plan(cluster("role:master\n"), told(backup, 14, "vectorset"), 1, false)
                        .steps())
                .containsExactly(new PlanStep.RestoreData("/backup", 7, false, Optional.of("f00d")));
        assertRefused(cluster("redis_version:8.8.0\n"), told(backup, 13, "vectorset"), "RDB version 14");
        assertRefused(cluster("redis_version:8.8.0\n"), told(backup, 14), "vectorset (2)");
    }

    @Test
    void dataThatTheServersCannotStoreIsNamed() {
        RestoreFacts plain = content(Map.of(9, 5L), Map.of(), 1);
        assertRefused(cluster("redis_version:7.0.15\ndb0:keys=7,expires=0,avg_ttl=0\n"), plain, "has 7 keys");
        assertRefused(
                cluster("redis_version:7.0.15\nmaxmemory:2000000\nused_memory:1000000\n"),
                plain,
                "would get about 10 MB");
        ClusterPicture old = cluster("redis_version:7.0.15\n");
        assertRefused(old, content(Map.of(9, 3L, 12, 2L), Map.of(), 1), "cannot read 2 keys");
        assertRefused(old, content(Map.of(9, 5L), Map.of(), 3), "there is no database 2");
        RestoreFacts ofModule = content(Map.of(9, 5L), Map.of("ReJSON-RL", 4L), 1);
        assertRefused(old, ofModule, "ReJSON-RL (4)");
        assertThat(RestorePlanner.plan(old, ofModule, 1, true).isEmpty()).isFalse();
    }
}
