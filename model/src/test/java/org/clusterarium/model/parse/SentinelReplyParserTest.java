package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.ReplicaReport;
import org.junit.jupiter.api.Test;

/** Replies as redis 7.0.15 and Valkey 9.1.2 give them, shortened. */
class SentinelReplyParserTest {
    private static final NodeAddress FIRST = new NodeAddress("127.0.0.51", 6379, 0);

    private static NodeReply list(String... fields) {
        return new NodeReply.Array(List.of(new NodeReply.Array(Stream.of(fields)
                .map(NodeReply.Text::of)
                .map(NodeReply.class::cast)
                .toList())));
    }

    @Test
    void aMasterIsReadWithItsReplicasAndSentinels() {
        NodeReply masters = list(
                "name",
                "mymaster",
                "ip",
                "127.0.0.51",
                "port",
                "6379",
                "runid",
                "05",
                "flags",
                "s_down,master",
                "last-ping-sent",
                "0",
                "last-ok-ping-reply",
                "990",
                "last-ping-reply",
                "980",
                "down-after-milliseconds",
                "1000",
                "info-refresh",
                "5068",
                "role-reported",
                "master",
                "config-epoch",
                "3",
                "quorum",
                "2",
                "failover-timeout",
                "10000",
                "parallel-syncs",
                "1");
        NodeReply replicas = list(
                "name",
                "127.0.0.52:6379",
                "ip",
                "127.0.0.52",
                "port",
                "6379",
                "runid",
                "39",
                "flags",
                "slave",
                "last-ping-sent",
                "0",
                "last-ok-ping-reply",
                "874",
                "last-ping-reply",
                "874",
                "info-refresh",
                "874",
                "role-reported",
                "slave",
                "master-link-down-time",
                "-1000",
                "master-link-status",
                "err",
                "master-host",
                "127.0.0.51",
                "master-port",
                "6379",
                "slave-priority",
                "100",
                "slave-repl-offset",
                "1");

        MasterReport master = SentinelReplyParser.master(
                SentinelReplyParser.masters(masters).get("mymaster"), replicas, new NodeReply.Array(List.of()));

        assertThat(master)
                .isEqualTo(new MasterReport(
                        "mymaster",
                        new InstanceReport(FIRST, "05", Set.of("s_down", "master"), 990, 980, 0),
                        new MonitorSettings(2, 1000, 10000, 1),
                        3,
                        "",
                        5068,
                        false,
                        List.of(new ReplicaReport(
                                new InstanceReport(
                                        new NodeAddress("127.0.0.52", 6379, 0), "39", Set.of("slave"), 874, 874, 0),
                                Optional.of(FIRST),
                                -1_000,
                                100,
                                1,
                                874,
                                false)),
                        List.of()));
    }

    @Test
    void nonsenseIsRefused() {
        assertThatThrownBy(() -> SentinelReplyParser.masters(new NodeReply.Error("ERR unknown command")))
                .isInstanceOf(MalformedReplyException.class);
        assertThatThrownBy(() -> SentinelReplyParser.replicas(list("ip", "h", "port", "99999")))
                .isInstanceOf(MalformedReplyException.class);
    }

    @Test
    void aReplicaThatRedis6HasNeverReadWaitsOnlySinceItWasListed() {
        NodeReply replicas = list(
                "ip",
                "127.0.0.52",
                "port",
                "6379",
                "flags",
                "slave",
                "info-refresh",
                "1798561396134",
                "role-reported-time",
                "3000");

        assertThat(SentinelReplyParser.replicas(replicas))
                .extracting(ReplicaReport::infoMillis)
                .containsExactly(3_000L);
    }
}
