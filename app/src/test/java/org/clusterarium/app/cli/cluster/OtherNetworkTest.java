package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.remote.ConnectionTester;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.ServersBehindProxies;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster that announces addresses which lead nowhere from here is made, worked on and repaired, from the command line and as the window does it. The
 * source of a move must be told where the target is in their network, not in ours.
 */
@Tag("slow")
class OtherNetworkTest {
    private static final int KEYS = 1_000;

    @TempDir
    private Path folder;

    private final ServerGateway admin =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);

    @Test
    void slotsWithTheirKeysMoveThroughTheAddressMapThatIsProposed() {
        Commands commands = new Commands(folder);
        try (ServersBehindProxies servers = ServersBehindProxies.start(folder, 4)) {
            String seed = servers.published(0).hostAndPort();
            must(
                    commands,
                    "create",
                    seed,
                    servers.published(1).hostAndPort(),
                    servers.published(2).hostAndPort(),
                    "--yes");
            fill(servers);
            must(commands, "reshard", seed, "--yes", "--slots", "1000", "--from", seed, "--to", id(servers, 1));
            assertThat(commands.out()).contains("[OK] 1000 slots");
            assertThat(commands.err())
                    .contains(
                            "--address-map " + ServersBehindProxies.announced(2).hostAndPort() + "="
                                    + servers.published(2).hostAndPort());

            asTheWindow(servers);

            must(commands, "failover", seed, servers.published(3).hostAndPort(), "--yes");
            admin(servers.published(1), "CLUSTER", "SETSLOT", "6000", "MIGRATING", id(servers, 2));
            assertThat(commands.execute("cluster", "check", seed)).isEqualTo(4);
            must(commands, "fix", seed, "--yes");
            Await.until(
                    commands::said,
                    () -> commands.execute("cluster", "check", seed, "--accept", "MasterWithoutReplica") == 0);
            assertThat(commands.out()).contains("[OK] " + KEYS + " keys in 3 masters.");
        } finally {
            admin.close();
        }
    }

    /** Connects through the proposal of the trial, moves slots back, and lets the fourth server follow the first. */
    private void asTheWindow(ServersBehindProxies servers) {
        ConnectionSettings settings = ConnectionSettings.to("containers", List.of(servers.published(0)));
        settings = settings.withAddressMap(ConnectionTester.test(
                        settings, SecretSupplier.NONE, Optional.empty(), Tunnel.NONE, ExchangeListener.NONE)
                .proposal());
        Environment access = new Environment(
                new Properties(),
                new HashMap<>(Map.of("CLUSTERARIUM_STATE_DIR", folder.toString())),
                InputStream.nullInputStream());
        try (RemoteSession session = Sessions.watch(
                settings,
                SecretSupplier.NONE,
                Optional.empty(),
                Tunnel.NONE,
                access.audit(settings),
                Optional.of(place -> OperationService.on(place, access.journals())))) {
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            NodeId first = new NodeId(id(servers, 0));
            run(
                    operations,
                    ReshardPlanner.plan(
                            picture(operations),
                            new ReshardRequest.Number(first, 1_000, List.of(new NodeId(id(servers, 1))))));
            EmptyNode newcomer = done(operations.inspection().candidate(servers.published(3)));
            assertThat(newcomer.address().hostAndPort())
                    .isEqualTo(ServersBehindProxies.announced(3).hostAndPort());
            run(operations, AddNodePlanner.asReplica(picture(operations), newcomer, Optional.of(first)));
            Await.until(
                    "the newcomer is watched too",
                    () -> session.latest().nodes().containsKey(newcomer.id())
                            && session.latest().nodes().get(newcomer.id()).reachable());
        }
    }

    private void fill(ServersBehindProxies servers) {
        for (int server = 0; server < 3; server++) {
            NodeAddress address = servers.published(server);
            Await.until(
                    "all serve",
                    () -> admin(address, "CLUSTER", "INFO").text().orElse("").contains("cluster_state:ok"));
        }
        int set = 0;
        for (int i = 0; i < KEYS; i++) {
            String key = "key:" + i;
            for (int server = 0; server < 3; server++) {
                if (admin(servers.published(server), "SET", key, "" + i) instanceof NodeReply.Text) {
                    set++;
                }
            }
        }
        assertThat(set).isEqualTo(KEYS);
    }

    private static void must(Commands commands, String command, String... words) {
        String[] all = new String[words.length + 2];
        all[0] = "cluster";
        all[1] = command;
        System.arraycopy(words, 0, all, 2, words.length);
        assertThat(commands.execute(all)).as(commands::said).isZero();
    }

    private static void run(Operations operations, Plan plan) {
        done(operations.start(plan, OperationPace.FULL));
        Await.until(() -> "the operation is done: " + operations.current(), () -> {
            OperationProgress now = operations.current().orElseThrow();
            assertThat(now.problem()).isEmpty();
            return now.state().phase() == OperationPhase.DONE;
        });
    }

    private static ClusterPicture picture(Operations operations) {
        return done(operations.inspection().survey(Set.of(Measure.KEYS))).picture();
    }

    private String id(ServersBehindProxies servers, int server) {
        return admin(servers.published(server), "CLUSTER", "MYID").text().orElseThrow();
    }

    private NodeReply admin(NodeAddress server, String name, String... arguments) {
        return done(admin.send(server, NodeCommand.of(name, arguments)));
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
