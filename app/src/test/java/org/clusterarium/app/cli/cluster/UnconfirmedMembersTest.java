package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.RecordedNode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The password goes to members that others confirm, not to every address that one server names. */
@Tag("slow")
class UnconfirmedMembersTest {
    @TempDir
    private Path folder;

    private final List<RecordedNode> nodes = new ArrayList<>();
    private Commands commands;

    @BeforeEach
    void start() {
        commands = new Commands(folder);
        commands.set("REDISCLI_AUTH", "sesame");
        IntStream.range(0, 6).forEach(i -> nodes.add(new RecordedNode()));
    }

    @AfterEach
    void stop() {
        nodes.forEach(RecordedNode::close);
    }

    /** Five that know each other; the last of them lists a stranger too. */
    private RecordedNode stranger() {
        List<RecordedNode> members = nodes.subList(0, 5);
        members.forEach(node -> node.lists(members));
        members.get(4).lists(nodes);
        return nodes.get(5);
    }

    @Test
    void anAddressThatOnlyOneMemberListsGetsNoPassword() {
        RecordedNode stranger = stranger();
        int code = commands.execute("cluster", "check", nodes.get(0).address().hostAndPort());
        assertThat(nodes.subList(0, 5)).as(commands.said()).allMatch(RecordedNode::hasPassword);
        assertThat(stranger.heard()).isSubsetOf("PING");
        assertThat(code).as("one node is unknown").isEqualTo(3);
        assertThat(commands.said())
                .contains(
                        stranger.address().hostAndPort() + " was not asked",
                        "listed by 1 of 5",
                        "It would get your password");

        commands.execute(
                "cluster",
                "check",
                nodes.get(0).address().hostAndPort(),
                stranger.address().hostAndPort());
        assertThat(stranger.hasPassword()).as("now a person named it").isTrue();
    }

    @Test
    void atMostOneOfTheAddressesThatOnlyOneServerListsGetsThePassword() {
        nodes.get(0).lists(nodes);
        nodes.subList(1, 6).forEach(node -> node.lists(List.of()));
        commands.execute("cluster", "check", nodes.get(0).address().hostAndPort());
        assertThat(nodes.subList(1, 6).stream().filter(RecordedNode::hasPassword))
                .hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void theWindowContactsNoUnconfirmedMemberEither() {
        RecordedNode stranger = stranger();
        ConnectionSettings settings =
                ConnectionSettings.to("shop", List.of(nodes.get(0).address()));
        try (RemoteSession session = Sessions.watch(
                settings,
                node -> Optional.of(NodeSecret.of("", "sesame".toCharArray())),
                Tunnel.NONE,
                Audits.inTemporaryFolder(settings))) {
            Await.until(
                    "the stranger is named",
                    () -> session.troubles().stream()
                            .anyMatch(trouble -> trouble.kind() == TroubleKind.NOT_CONFIRMED
                                    && trouble.node()
                                            .hostAndPort()
                                            .equals(stranger.address().hostAndPort())));
            Await.until(
                    "all members are asked", () -> nodes.subList(0, 5).stream().allMatch(RecordedNode::hasPassword));
            assertThat(stranger.hasPassword()).isFalse();
        }
    }

    @Test
    void oneAddressIsEnoughForAnOrdinaryCluster() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3)) {
            for (int i = 0; i < 6; i++) {
                cluster.send(i, "CONFIG", "SET", "masterauth", "sesame");
            }
            for (int i = 0; i < 6; i++) {
                cluster.send(i, "CONFIG", "SET", "requirepass", "sesame");
            }
            assertThat(commands.execute(
                            "cluster", "check", cluster.server(4).address().hostAndPort()))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.out()).contains("All nodes agree");
        }
    }
}
