package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SecretLabels;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.topology.ClusterTopology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States that CONFIG SET accepts with OK. Node 3 is the replica of master 0. */
class ReplicaSettingCheckTest {
    private static final ClusterTopology CLUSTER = Clusters.fresh(3, 0, 1);
    /** SHA-256 of "secret". */
    private static final String HASH = "#2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";

    private static final NodeReply DENIED = new NodeReply.Error("NOPERM");

    private final SecretLabels labels = new SecretLabels();

    @ParameterizedTest
    @CsvSource({
        "'',     '',   default on nopass,                    false",
        "secret, '',   default on nopass,                    true",
        "'',     '',   default on HASH,                      true",
        "secret, '',   default on HASH,                      false",
        "older,  '',   default on HASH,                      true",
        "secret, '',   default on OTHER HASH,                false",
        "secret, '',   default off HASH;sync on HASH,        true",
        "secret, sync, default off nopass;sync on HASH,      false",
        "'',     sync, default off nopass;sync on nopass,    true",
        "older,  sync, default off nopass;sync on nopass,    false",
        "secret, sync, default on HASH,                      true"
    })
    void aLoginIsComparedWithTheRulesOfTheMaster(String password, String user, String rules, boolean isRefused) {
        NodeReply list = texts(Stream.of(rules.split(";"))
                .map(rule -> "user " + rule.replace("HASH", HASH).replace("OTHER", "#" + "a".repeat(64)) + " +@all")
                .toArray(String[]::new));
        assertThat(isRefused(login(password, user, "", DENIED), login("", "", "", list)))
                .isEqualTo(isRefused);
    }

    @ParameterizedTest
    @CsvSource({
        "+@all,                              false",
        "+@all -sync,                        false",
        "+@all -psync,                       true",
        "+@all -@dangerous,                  true",
        "+@all -@admin +psync,               true",
        "+@all -replconf,                    true",
        "+@all -@admin +psync +replconf,     false",
        "-@all +psync +replconf +ping,       false",
        "-@all +@read +@write,               true",
        "-@all +@slow,                       false",
        "-@all (~* resetchannels -@all +psync +replconf), false",
        "+@all (~* resetchannels -@all +get), false",
        "-@all (~* resetchannels -@all +get), true"
    })
    void theUserOfAReplicaNeedsPsyncAndReplconf(String rules, boolean isRefused) {
        Map<String, String> named =
                login("", "", "", texts("user default on nopass -@all", "user sync on " + HASH + " " + rules));
        assertThat(isRefused(login("secret", "sync", "", DENIED), named)).isEqualTo(isRefused);

        Map<String, String> open = login("", "", "", texts("user default on nopass " + rules));
        assertThat(isRefused(login("", "", "", DENIED), open)).isEqualTo(isRefused);
    }

    @Test
    void withoutTheRulesOnlyAMissingPasswordIsKnownToFail() {
        Map<String, String> master = login("", "", "secret", DENIED);
        assertThat(isRefused(login("", "", "", DENIED), master)).isTrue();
        assertThat(isRefused(login("second", "", "", DENIED), master)).isFalse();
        assertThat(isRefused(Map.of(), master)).isFalse();
    }

    @Test
    void anOldMasterWithoutMasterauthIsNamedBeforeTheFailover() {
        Map<String, String> master = before6("", "secret");
        Map<String, String> replica = before6("secret", "secret");
        assertThat(check("5.0.14", master, replica))
                .containsExactly(new ReplicationFinding.ReplicaLoginRefused(id(0), List.of(id(3))));
        assertThat(check("5.0.14", replica, before6("older", "secret")))
                .containsExactly(new ReplicationFinding.ReplicaLoginRefused(id(3), List.of(id(0))));
        assertThat(check("5.0.14", replica, replica)).isEmpty();
        assertThat(replica.toString()).doesNotContain("secret");
    }

    @Test
    void limitsHarmReplicationBeforeRedis7() {
        Map<String, String> master = Map.of(
                "repl-backlog-size",
                "4000",
                "proto-max-bulk-len",
                "9000",
                "client-output-buffer-limit",
                "slave 8000 3000 60");
        Map<String, String> replica = Map.of("proto-max-bulk-len", "5000", "client-query-buffer-limit", "2000");
        assertThat(check("6.2.14", master, replica))
                .containsExactly(
                        new ReplicationFinding.BufferBelowBacklog(id(0), "client-output-buffer-limit", 3000, 4000),
                        new ReplicationFinding.BufferBelowBacklog(id(3), "client-query-buffer-limit", 2000, 4000),
                        new ReplicationFinding.ReplicaDropsWrites(id(3), id(0), 5000));
        assertThat(check("7.0.15", master, replica)).isEmpty();
        assertThat(check("6.2.14", replica, master)).isEmpty();
    }

    @Test
    void aFailedRewriteIsARiskAndRefusesNoWrites() {
        String failed = "7.0.15\r\naof_last_write_status:ok\r\naof_last_bgrewrite_status:err\r\naof_enabled:";
        assertThat(check(failed + 1, Map.of(), Map.of()))
                .containsExactly(
                        new ServiceFinding.AofRewriteFailed(id(0)), new ServiceFinding.AofRewriteFailed(id(3)));
        assertThat(WriteCheck.refusals(facts(failed + 1), Map.of())).isEmpty();
        assertThat(check(failed + 0, Map.of(), Map.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 1, true", "247, 1, false", "0, 0, false"})
    void onlyTheFirstRewriteThatWaitsIsARisk(long aofBytes, long keys, boolean isFound) {
        String info =
                "7.0.15\r\naof_enabled:1\r\naof_rewrite_scheduled:1\r\naof_current_size:%d\r\ndb0:keys=%d,expires=0"
                        .formatted(aofBytes, keys);
        assertThat(check(info, Map.of(), Map.of()).contains(new ServiceFinding.AofMissing(id(0))))
                .isEqualTo(isFound);
        assertThat(WriteCheck.refusals(facts(info), Map.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "the backlog will not fit,        800,  100,  1000, 0,    true",
        "it has displaced all keys,       800,  1100, 1000, 1000, true",
        "it fits only without the keys,   2000, 1500, 1000, 100,  true",
        "it fits,                         2000, 1500, 1000, 900,  false",
        "a cache lives at its limit,      2000, 1990, 100,  0,    false",
        "there is no limit,               0,    100,  1000, 0,    false"
    })
    void theBacklogCountsForMaxmemory(String state, long limit, long used, long backlog, long filled, boolean isFound) {
        String info = String.join(
                "\r\n",
                "7.0.15",
                "maxmemory_policy:allkeys-lru",
                "maxmemory:" + limit,
                "used_memory:" + used,
                "repl_backlog_active:1",
                "repl_backlog_size:" + backlog,
                "repl_backlog_histlen:" + filled);
        Map<String, String> settings = Map.of("repl-backlog-size", Long.toString(backlog));
        assertThat(check(info, settings, settings))
                .as(state)
                .isEqualTo(
                        isFound
                                ? List.of(
                                        new ReplicationFinding.BacklogFillsMemory(id(0), backlog, limit),
                                        new ReplicationFinding.BacklogFillsMemory(id(3), backlog, limit))
                                : List.of());
    }

    @Test
    void aNodeTimeoutBelowHalfASecondIsARisk() {
        Map<String, String> tooShort = Map.of("cluster-node-timeout", "499");
        Map<String, String> ofTests = Map.of("cluster-node-timeout", "500");
        assertThat(check("7.0.15", tooShort, tooShort))
                .containsExactly(new ConfigurationFinding.NodeTimeoutShort(List.of(id(0), id(3)), 499));
        assertThat(check("7.0.15", ofTests, ofTests)).isEmpty();
    }

    private Map<String, String> before6(String sent, String wanted) {
        return settings(
                texts("masterauth", sent),
                texts(),
                texts("requirepass", wanted),
                new NodeReply.Error("ERR unknown command"));
    }

    private Map<String, String> login(String sent, String user, String wanted, NodeReply rules) {
        return settings(texts("masterauth", sent), texts("masteruser", user), texts("requirepass", wanted), rules);
    }

    private Map<String, String> settings(NodeReply... replies) {
        return ReplicaLogin.settings(SecretParameters.masked(List.of(replies), ReplicaLogin.COMMANDS, labels));
    }

    private static NodeReply texts(String... items) {
        return new NodeReply.Array(
                Stream.of(items).<NodeReply>map(NodeReply.Text::of).toList());
    }

    /** @param info the version, and further lines of INFO */
    @Test
    void aReplicaThatHasLongReceivedNothingLagsByAnyAmount() {
        ServerState master = facts("8.0.6\r\nrole:master\r\nmaster_repl_offset:900");
        String replica =
                "8.0.6\r\nrole:slave\r\nmaster_link_status:up\r\nslave_repl_offset:100\r\nmaster_last_io_seconds_ago:";

        assertThat(Stream.of(9, 31)
                        .map(seconds -> HealthCheck.check(new ClusterObservation(
                                        List.of(new NodeView(id(0), CLUSTER)),
                                        Map.of(),
                                        Map.of(id(0), master, id(3), facts(replica + seconds)),
                                        Map.of(),
                                        Map.of()))
                                .contains(new ReplicationFinding.ReplicaLags(id(3), id(0), 800))))
                .containsExactly(false, true);
    }

    private static ServerState facts(String info) {
        return ServerState.of(NodeInfo.parse("redis_version:" + info + "\r\n"), false);
    }

    private static List<Finding> check(String info, Map<String, String> master, Map<String, String> replica) {
        return HealthCheck.check(new ClusterObservation(
                List.of(new NodeView(id(0), CLUSTER)),
                Map.of(),
                Map.of(id(0), facts(info), id(3), facts(info)),
                Map.of(),
                Map.of(id(0), master, id(3), replica)));
    }

    @Test
    void aServerNeedsAPasswordUnlessItsDefaultUserHasNone() {
        assertThat(Stream.of(
                                login("", "", "secret", DENIED),
                                login("", "", "", texts("user default on " + HASH)),
                                login("", "", "", texts("user default on nopass")),
                                Map.<String, String>of())
                        .map(UserLogins::of)
                        .map(UserLogins::needsPassword))
                .containsExactly(true, true, false, false);
    }

    private static boolean isRefused(Map<String, String> replica, Map<String, String> master) {
        return ReplicaLogin.of(replica).isRefusedBy(ReplicaLogin.of(master));
    }
}
