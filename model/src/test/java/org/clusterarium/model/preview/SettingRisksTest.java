package org.clusterarium.model.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.ConfigurationPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingRisksTest {
    /** Masters 0 to 2, with one replica each. */
    private static final ClusterTopology CLUSTER = Clusters.fresh(3, 0, 1);

    /** Each node uses 10 MB. */
    private static ClusterPicture picture(String version, long maxMemoryMegabytes) {
        Map<NodeId, ServerState> facts = new TreeMap<>();
        CLUSTER.nodes()
                .forEach(node -> facts.put(
                        node.id(),
                        ServerState.of(
                                NodeInfo.parse(String.join(
                                        "\r\n",
                                        "redis_version:" + version,
                                        "role:" + (node.isMaster() ? "master" : "slave"),
                                        "master_link_status:up",
                                        "connected_clients:40",
                                        "repl_backlog_active:1",
                                        "repl_backlog_size:" + (1 << 19),
                                        "used_memory:" + (10 << 20),
                                        "maxmemory:" + (maxMemoryMegabytes << 20))),
                                false)));
        return new ClusterPicture(CLUSTER, Map.of(), facts, SlotFigures.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "8.8.0, 0, 0, maxmemory, 0, 1mb, MEMORY_FULL",
        "8.8.0, 0, 3, maxmemory, 0, 1mb, MEMORY_FULL_AFTER_FAILOVER",
        "8.8.0, 0, 0, maxmemory, 0, 11MB, MEMORY_TIGHT",
        "8.8.0, 0, 0, maxmemory, 0, 1gb,",
        "8.8.0, 9, 0, maxmemory, 9437184, 10mb,",
        "8.8.0, 0, 0, maxmemory, 0, much, NOT_EXAMINED",
        "8.8.0, 0, 0, maxmemory-policy, noeviction, allkeys-lru, EVICTION",
        "8.8.0, 10, 0, maxmemory-policy, noeviction, allkeys-lru, MEMORY_FULL",
        "8.8.0, 10, 0, maxmemory-policy, allkeys-lru, noeviction, MEMORY_FULL",
        "8.8.0, 10, 0, maxmemory-policy, allkeys-lru, allkeys-lfu,",
        "8.8.0, 0, 0, min-replicas-to-write, 0, 2, TOO_FEW_REPLICAS",
        "4.0.7, 0, 0, min-slaves-to-write, 0, 2, TOO_FEW_REPLICAS",
        "8.8.0, 0, 0, min-replicas-to-write, 0, 1, NO_SPARE_REPLICA",
        "8.8.0, 0, 0, min-replicas-to-write, 1, 0,",
        "8.8.0, 0, 0, appendonly, no, yes, AOF_STARTS",
        "8.8.0, 0, 0, appendonly, yes, no, PERSISTENCE_ENDS",
        "8.8.0, 0, 0, save, 3600 1, '', PERSISTENCE_ENDS",
        "8.8.0, 0, 0, save, '', 1 1, SNAPSHOTS",
        "8.8.0, 0, 3, cluster-replica-no-failover, no, yes, NO_FAILOVER",
        "8.8.0, 0, 3, cluster-replica-no-failover, yes, no,",
        "8.8.0, 0, 0, client-output-buffer-limit, normal 0 0 0, normal 1 1 0, CLIENTS_DROPPED",
        "8.8.0, 0, 0, client-output-buffer-limit, normal 0 0 0, pubsub 0 1kb 5, CLIENTS_DROPPED",
        "8.8.0, 0, 0, client-output-buffer-limit, normal 1 1 0, normal 0 0 0,",
        "8.8.0, 0, 3, masteruser, '', ann, LOGIN",
        "8.8.0, 0, 0, maxclients, 10000, 11, NO_CONNECTIONS",
        "8.8.0, 0, 3, maxclients, 10000, 45, NO_CONNECTIONS",
        "8.8.0, 0, 0, maxclients, 10000, 100, FEWER_CONNECTIONS",
        "8.8.0, 0, 0, maxclients, 10000, 20000,",
        "8.8.0, 0, 0, cluster-node-timeout, 15000, 1000, TIMEOUTS_DIFFER",
        "6.2.6, 0, 0, repl-backlog-size, 1048576, 10mb, BACKLOG_LOST",
        "7.0.15, 0, 0, repl-backlog-size, 1048576, 10mb,",
        "6.2.6, 0, 3, proto-max-bulk-len, 536870912, 1mb, REPLICA_DROPS_WRITES",
        "6.2.6, 0, 0, client-output-buffer-limit, slave 0 0 0, replica 1kb 0 0, REPLICATION_BUFFER",
        "8.8.0, 0, 0, port, 6379, 6380, BUS_STAYS",
        "8.8.0, 0, 0, bind, 10.0.0.1, 10.0.0.9, BUS_STAYS",
        "8.8.0, 0, 0, cluster-announce-port, 0, 6380, ADDRESS_ANNOUNCED",
        "8.8.0, 0, 0, cluster-announce-port, 6380, 0,",
        "8.8.0, 3, 3, replica-ignore-maxmemory, yes, no, MEMORY_FULL",
        "8.8.0, 0, 0, maxmemory, 0, 10500kb, BACKLOG_FILLS",
        "8.8.0, 20, 0, repl-backlog-size, 1048576, 100mb, BACKLOG_FILLS",
        "8.8.0, 0, 0, hz, 10, 100, NOT_EXAMINED"
    })
    void aValueIsJudgedAgainstTheStateOfItsNode(
            String version,
            long maxMemory,
            int node,
            String option,
            String before,
            String value,
            SettingEffect effect) {
        ClusterPicture picture = picture(version, maxMemory);
        Plan plan = ConfigurationPlanner.plan(picture, option, value, new TreeMap<>(Map.of(id(node), before)));

        assertThat(RiskAssessor.assess(plan, picture, CLUSTER).risks())
                .isEqualTo(effect == null ? List.of() : List.of(new Risk.Setting(effect, option, List.of(id(node)))));
    }

    @Test
    void aPreviewNamesOnlyTheChecksThatRanAndHadTheirFacts() {
        ClusterPicture told = picture("8.8.0", 0);
        Plan memory = ConfigurationPlanner.plan(told, "maxmemory", "1gb", new TreeMap<>(Map.of(id(0), "0")));
        Plan unknown = ConfigurationPlanner.plan(told, "hz", "20", new TreeMap<>(Map.of(id(0), "10")));

        assertThat(PlanPreview.of(memory, told, MoveRates.DEFAULT).checks(true))
                .contains(RiskCheck.SETTINGS, RiskCheck.REQUIRED_REPLICAS)
                .doesNotContain(RiskCheck.LAG, RiskCheck.FORMATS);
        assertThat(PlanPreview.of(unknown, told, MoveRates.DEFAULT).checks(false))
                .containsExactly(RiskCheck.SETTINGS);
        assertThat(PlanPreview.of(memory, ClusterPicture.of(CLUSTER), MoveRates.DEFAULT)
                        .checks(false))
                .containsExactly(RiskCheck.REQUIRED_REPLICAS, RiskCheck.SETTINGS);
    }

    @ParameterizedTest
    @CsvSource({"15, true", "5000, false"})
    void aNodeTimeoutForAllNodesIsExamined(String millis, boolean isShort) {
        ClusterPicture picture = picture("8.8.0", 0);
        TreeMap<NodeId, String> before = new TreeMap<>();
        CLUSTER.nodes().forEach(node -> before.put(node.id(), "15000"));
        Plan plan = ConfigurationPlanner.plan(picture, "cluster-node-timeout", millis, before);

        assertThat(RiskAssessor.assess(plan, picture, CLUSTER).risks())
                .map(risk -> ((Risk.Setting) risk).effect())
                .isEqualTo(isShort ? List.of(SettingEffect.TIMEOUT_SHORT) : List.of());
    }

    @Test
    void aValueGoesToAMasterFirst() {
        Plan plan = ConfigurationPlanner.plan(
                picture("8.8.0", 0), "hz", "20", new TreeMap<>(Map.of(id(3), "10", id(1), "10", id(2), "10")));

        assertThat(plan.steps())
                .map(step -> ((PlanStep.Configure) step).isTrial())
                .containsExactly(true, true, true);
        assertThat(CLUSTER.node(((PlanStep.Configure) plan.steps().getFirst()).node())
                        .orElseThrow()
                        .isMaster())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"requirepass", "masterauth"})
    void aPasswordIsNotPlannedAtAll(String option) {
        assertThatThrownBy(() ->
                        ConfigurationPlanner.plan(picture("8.8.0", 0), option, "x", new TreeMap<>(Map.of(id(0), ""))))
                .hasMessageContaining("is a secret");
    }
}
