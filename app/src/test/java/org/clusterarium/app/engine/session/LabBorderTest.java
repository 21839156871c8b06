package org.clusterarium.app.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.clusterarium.app.cli.cluster.Bystander;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Terminal;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a stranger writes into a lesson, it reaches the servers of its own lab only, and no file. */
class LabBorderTest {
    private static final String OUTSIDE = "is not a server of this lab";
    private static final String NOT_POSSIBLE = "Commands of lessons and experiments cannot use ";

    @TempDir
    private static Path folder;

    private static LabSession lab;
    private static OwnLabs labs;
    private static Terminal terminal;
    private static Bystander other;

    @BeforeAll
    static void start() throws LabStartException, IOException {
        other = Bystander.start();
        lab = LabSession.start("lab", new LabOptions(3, 3, 1, 0, 2_000));
        labs = new OwnLabs(new WindowViewModel(WindowSettings.DEFAULT, Runnable::run));
        terminal = labs.terminal(lab.cluster()).orElseThrow();
    }

    @AfterAll
    static void end() {
        labs.close();
        lab.close();
        other.close();
    }

    /** What is printed, or why nothing was done. */
    private static String type(Terminal terminal, String line) {
        try {
            return terminal.type(line).toCompletableFuture().join();
        } catch (CompletionException refused) {
            return String.valueOf(refused.getCause().getMessage());
        }
    }

    /** With OWN for a server of the lab, and OTHER or PORT for the one that is none. */
    private static String type(String line) {
        NodeAddress own = lab.addresses().getFirst();
        return type(
                terminal,
                line.replace("OWN", own.hostAndPort())
                        .replace("REDIS", "redis-cli -h " + own.host() + " -p " + own.port())
                        .replace("OTHER", "127.0.0.1:" + other.port())
                        .replace("PORT", "" + other.port())
                        .replace("FILE", folder.resolve("file").toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-cli -p PORT config set maxmemory 1",
                "redis-cli -h 127.0.0.1 -p PORT flushall",
                "redis-cli -h localhost -p PORT flushall",
                "redis-cli -h 127.1 -p PORT flushall",
                "redis-cli -h 0x7f000001 -p PORT flushall",
                "redis-cli -h 2130706433 -p PORT flushall",
                "redis-cli -h 0177.0.0.1 -p PORT flushall",
                "redis-cli -h 0 -p PORT flushall",
                "redis-cli -h ::1 -p PORT flushall",
                "redis-cli -h ::ffff:127.0.0.1 -p PORT flushall",
                "valkey-cli -h 127.0.0.1 -p PORT -a secret ping",
                "REDIS migrate 127.0.0.1 PORT key 0 100",
                "REDIS cluster meet 127.0.0.1 PORT",
                "REDIS replicaof 127.0.0.1 PORT",
                "REDIS slaveof localhost PORT",
                "REDIS failover to 127.0.0.1 PORT",
                "redis-cli --cluster check OTHER",
                "redis-cli --cluster check OWN OTHER",
                "redis-cli --cluster check redis://OTHER",
                "redis-cli --cluster check OWN -h 127.0.0.1 -p PORT",
                "redis-cli --cluster create OTHER OWN",
                "redis-cli --cluster add-node OTHER OWN",
                "redis-cli --cluster import OWN --cluster-from OTHER",
                "clusterarium cluster call OTHER PING",
                "clusterarium cluster rebalance OWN OTHER --use-empty-masters",
                "clusterarium sentinel check OTHER",
                "clusterarium sentinel monitor OTHER mymaster OWN 1"
            })
    void noCommandReachesAnotherServer(String line) {
        assertThat(type(line)).contains(OUTSIDE);
        assertThat(other.visitors()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clusterarium cluster check OWN --pass-file=FILE",
                "clusterarium cluster check OWN --sentinel-pass-file FILE",
                "clusterarium cluster check OWN --tls --cacert FILE",
                "clusterarium cluster check OWN --ssh=me@OTHER",
                "clusterarium cluster check OWN --socks5=OTHER",
                "clusterarium cluster check OWN --pass-command=true",
                "clusterarium cluster check OWN --address-map OWN=OTHER",
                "clusterarium cluster check --connection production",
                "clusterarium cluster call OWN --operate CLUSTER MEET 127.0.0.1 PORT",
                "clusterarium cluster call --confirm production OWN PING",
                "clusterarium cluster import OWN --from OWN --from-pass-file FILE",
                "clusterarium cluster backup OWN FILE",
                "clusterarium cluster plan FILE",
                "clusterarium cluster apply FILE OWN",
                "redis-cli --cluster rebalance OWN --save FILE",
                "redis-cli --cluster rebalance OWN --plan=FILE --cluster-simulate",
                "redis-cli --cluster backup OWN FILE"
            })
    void noCommandMayNameFilesOrOtherRoutes(String line) {
        assertThat(type(line)).contains(NOT_POSSIBLE);
        assertThat(folder.resolve("file")).doesNotExist();
        assertThat(other.visitors()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-cli -u redis://OTHER ping",
                "redis-cli --tls --cacert FILE ping",
                "redis-cli -s FILE ping",
                "redis-cli --rdb FILE",
                "redis-cli --eval FILE",
                "clusterarium lab run",
                "clusterarium sim show FILE",
                "clusterarium FILE"
            })
    void otherProgramsAndOptionsAreRefused(String line) {
        assertThat(type(line)).containsAnyOf("is not possible here", "work here");
    }

    @Test
    void noArgumentsAreReadFromFiles() throws IOException {
        Path arguments = Files.writeString(folder.resolve("arguments"), "127.0.0.1:" + other.port());

        assertThat(type("clusterarium cluster check @" + arguments)).doesNotContain(OUTSIDE);
        assertThat(other.visitors()).isZero();
    }

    @Test
    void redirectionsLeadNowhereElse() {
        try (LabSession lying = started(new LabOptions(3, 3, 0, 0, 2_000))) {
            Terminal there = labs.terminal(lying.cluster()).orElseThrow();
            List<NodeAddress> nodes = lying.addresses();
            Function<Integer, String> server = number -> "redis-cli -c -h "
                    + nodes.get(number).host() + " -p " + nodes.get(number).port() + " ";
            // the last of three masters has the key
            type(there, server.apply(2) + "config set cluster-announce-port " + other.port());
            type(there, server.apply(2) + "config set cluster-announce-ip 127.0.0.1");

            Await.until(
                    "the others send clients elsewhere",
                    () -> type(there, server.apply(0) + "set foo bar").contains("127.0.0.1:" + other.port()));
            assertThat(type(there, server.apply(0) + "set foo bar")).contains(OUTSIDE);
            Await.until(
                    "the window has heard of it",
                    () -> lying.cluster().timeline().snapshotAt(lying.cluster().nowMicros()).topology().nodes().stream()
                            .anyMatch(node -> node.address().port() == other.port()));
            assertThat(other.visitors()).isZero();
        }
    }

    @Test
    void sentinelsFollowNoMasterOutside() {
        try (LabSession watched = started(new LabOptions(3, 1, 2, 0, 1_000, "redis-7.0", 3))) {
            Terminal there = labs.terminal(watched.cluster()).orElseThrow();
            NodeAddress server = watched.addresses().getFirst();
            String run = "redis-cli -h " + server.host() + " -p ";
            int sentinel = server.port() + 20_000;
            assertThat(type(there, run + sentinel + " sentinel monitor more 127.0.0.1 " + other.port() + " 1"))
                    .contains(OUTSIDE);
            // as another Sentinel would tell that there was a failover
            String hello =
                    "127.0.0.1,%d,%s,99,mymaster,127.0.0.1,%d,99".formatted(other.port(), "a".repeat(40), other.port());
            type(there, run + server.port() + " publish __sentinel__:hello " + hello);

            Await.until(
                    "the Sentinel believes it",
                    () -> type(there, run + sentinel + " sentinel get-master-addr-by-name mymaster")
                            .contains("" + other.port()));
            String before = type(there, run + sentinel + " sentinel master mymaster");
            Await.until(
                    "the Sentinel has tried to reach it",
                    () -> !type(there, run + sentinel + " sentinel master mymaster")
                            .equals(before));
            assertThat(other.visitors()).isZero();
        }
    }

    @Test
    void aPortThatADeadServerLeftIsNotTheLabsAnyMore() throws IOException {
        // the bus port of a lab on free ports can be in the ephemeral range, where any connection may take it
        int port = org.clusterarium.testservers.FreePorts.next(6);
        try (LabSession broken = started(new LabOptions(3, 3, 1, port, 1_000))) {
            Terminal there = labs.terminal(broken.cluster()).orElseThrow();
            NodeAddress dead = broken.addresses().getFirst();
            for (int i = 1; i <= 3; i++) {
                broken.inject(new Fault.KillHost("host0" + i))
                        .toCompletableFuture()
                        .join();
            }
            try (Bystander successor = Bystander.at(dead.port())) {
                assertThat(type(there, "redis-cli -h " + dead.host() + " -p " + dead.port() + " flushall"))
                        .isEqualTo("(no answer) connection refused");
                assertThat(type(there, "redis-cli --cluster check " + dead.hostAndPort()))
                        .contains("Nothing is listening");
                long polled = broken.cluster().nowMicros();
                Await.until(
                        "the window has asked again",
                        () -> broken.cluster()
                                        .timeline()
                                        .snapshotAt(broken.cluster().nowMicros())
                                        .timeMicros()
                                > polled);
                assertThat(successor.visitors()).isZero();
            }
        }
    }

    private static LabSession started(LabOptions options) {
        try {
            return LabSession.start("lab", options);
        } catch (LabStartException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void theOwnServersAnswer() {
        assertThat(type("REDIS ping")).isEqualTo("PONG");
        assertThat(type("redis-cli --cluster check OWN")).contains("All 16384 slots covered");
        assertThat(type("clusterarium cluster info OWN --json")).startsWith("{");
    }
}
