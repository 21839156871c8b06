package org.clusterarium.app.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** What follows from the answers of servers, as Valkey 9.1.2 and others give them. */
class ServerFeaturesTest {
    private static final String VALKEY = "redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.1.2\r\n";
    private static final String KEYS = "db0:keys=5,expires=0,avg_ttl=0\r\n";
    private static final NodeReply KNOWN =
            new NodeReply.Array(List.of(new NodeReply.Nil(), new NodeReply.Array(List.of())));

    private static ServerFeatures asked(String info, String databases) {
        return asked(info, databases, "");
    }

    private static ServerFeatures asked(String info, String databases, String commands) {
        return ServerFeatures.of(List.of(
                KNOWN,
                NodeReply.Text.of(info),
                pair("cluster-databases", databases),
                pair("cluster-node-timeout", "2000"),
                pair("databases", "16"),
                NodeReply.Text.of(commands),
                new NodeReply.Array(List.of()),
                new NodeReply.Nil(),
                new NodeReply.Nil()));
    }

    private static NodeReply pair(String name, String value) {
        return new NodeReply.Array(
                value.isEmpty() ? List.of() : List.of(NodeReply.Text.of(name), NodeReply.Text.of(value)));
    }

    private static MoveEnds ends(ServerFeatures source, ServerFeatures target) {
        return new MoveEnds(
                new SlotMove(new NodeId("a".repeat(40)), new NodeId("b".repeat(40)), SlotSet.ALL), source, target);
    }

    /** Empty if atomic migration is not refused. */
    private static String refusal(ServerFeatures source, ServerFeatures target) {
        return ends(source, target).atomicObstacle().map(Reason::text).orElse("");
    }

    @Test
    void severalDatabasesRuleOutAtomicMigrationUntilValkeyHasTheFix() {
        ServerFeatures one = asked(VALKEY + KEYS, "1");
        assertThat(ends(one, one).atomicDriver()).isEqualTo(MoveDriver.MIGRATESLOTS);
        assertThat(refusal(one, one)).isEmpty();

        ServerFeatures several = asked(VALKEY + KEYS, "16");
        assertThat(several.databases()).isEqualTo(16);
        assertThat(refusal(several, one)).contains("several databases", "Valkey 9.1.2", "the wrong database");

        ServerFeatures silent = asked(VALKEY + KEYS + "db3:keys=1,expires=0,avg_ttl=0\r\n", "");
        assertThat(silent.tells()).isTrue();
        assertThat(silent.databases()).as("in use").isEqualTo(4);
        assertThat(refusal(silent, silent)).contains("several databases");

        ServerFeatures fixed = asked(VALKEY.replace("9.1.2", "9.1.3") + KEYS, "16");
        assertThat(refusal(fixed, fixed)).isEmpty();
    }

    @Test
    void msetexRulesOutAtomicMigrationOnRedisAndBothMethodsOnValkey() {
        String info = "redis_version:8.6.3\r\n" + KEYS;
        String msetex = "cmdstat_msetex:calls=3,usec=9\r\n";
        ServerFeatures usual = asked(info, "1", "cmdstat_mset:calls=3,usec=9\r\n");
        ServerFeatures risky = asked(info, "1", msetex);
        assertThat(refusal(usual, usual)).isEmpty();
        assertThat(refusal(risky, usual)).contains("has run MSETEX", "Redis 8.6.3");
        assertThat(ends(risky, usual).obstacleToAnyMove()).isEmpty();

        ServerFeatures valkey = asked(VALKEY, "1", msetex);
        assertThat(ends(valkey, valkey).obstacleToAnyMove().orElseThrow().text())
                .contains("Upgrade to Valkey 9.1.5");
        ServerFeatures forbidden = asked(VALKEY, "1", "cmdstat_msetex:calls=0,usec=0,rejected_calls=3\r\n");
        ServerFeatures fixed = asked(VALKEY.replace("9.1.2", "9.1.5"), "1", msetex);
        assertThat(ends(forbidden, fixed).obstacleToAnyMove()).isEmpty();
    }

    @Test
    void scriptsAndTransactionsRuleOutAtomicMigrationOnValkey() {
        String exec = "cmdstat_exec:calls=3,usec=9\r\n";
        String eval = "cmdstat_eval:calls=3,usec=9\r\n";
        ServerFeatures calm = asked(VALKEY + KEYS, "1", exec);
        ServerFeatures risky = asked(VALKEY + KEYS, "1", exec + eval);
        assertThat(refusal(calm, calm)).isEmpty();
        assertThat(refusal(calm, risky)).contains("scripts and transactions");
        assertThat(refusal(risky, calm)).contains("scripts and transactions");
    }

    @Test
    void aLimitIsAnEndOfRoomWhetherKeysAreDeletedThenOrWritesRefused() {
        String memory = VALKEY + "used_memory:60\r\nmaxmemory:100\r\nmaxmemory_policy:";
        ServerFeatures cache = asked(memory + "allkeys-lru\r\n", "1");
        assertThat(cache.roomBytes()).isEqualTo(40);
        assertThat(cache.evicts()).isTrue();
        ServerFeatures store = asked(memory + "noeviction\r\n", "1");
        assertThat(store.roomBytes()).isEqualTo(40);
        assertThat(store.evicts()).isFalse();
        assertThat(asked(VALKEY, "1").roomBytes()).as("without a limit").isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aServerOutsideAClusterHasAsManyDatabasesAsConfigured() {
        assertThat(asked("redis_version:8.0.6\r\ncluster_enabled:0\r\n", "").databases())
                .isEqualTo(16);
        assertThat(asked("redis_version:8.0.6\r\ncluster_enabled:1\r\n", "").databases())
                .isEqualTo(1);
    }

    @Test
    void unreportedFeaturesGetHarmlessDefaults() {
        NodeReply refused = new NodeReply.Error("NOPERM no permissions");
        ServerFeatures server = ServerFeatures.of(Collections.nCopies(ServerFeatures.QUESTIONS.size(), refused));
        assertThat(server).isEqualTo(ServerFeatures.UNKNOWN);
        assertThat(server.mayHoldKeyThatStalls()).isFalse();
    }

    @Test
    void onlyAServerWithSoMuchMemoryInUseMayHoldAKeyThatOutlastsTheNodeTimeout() {
        assertThat(asked(VALKEY + "used_memory:50000000\r\n", "1").mayHoldKeyThatStalls())
                .isFalse();
        assertThat(asked(VALKEY + "used_memory:60000000\r\n", "1").mayHoldKeyThatStalls())
                .isTrue();
    }
}
