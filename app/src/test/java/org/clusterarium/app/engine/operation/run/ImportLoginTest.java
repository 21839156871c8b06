package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ImportPlanner;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys come from a server whose login is not that of the cluster, as the window asks for it. */
class ImportLoginTest {
    private static final int KEYS = 30;
    private static final String PASSWORD = "of-the-source-alone";

    @TempDir
    private Path folder;

    @Test
    void theSourceHasALoginOfItsOwnThatIsWrittenDownNowhere() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                RedisProcess source = RedisProcess.start();
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            fillAndLock(source);
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            assertThatThrownBy(() -> done(operations.inspection().databases(source.address(), "", Secrets.NONE)))
                    .hasMessageContaining("NOAUTH");
            assertThatThrownBy(() ->
                            done(operations.inspection().databases(source.address(), "", Secrets.typed("wrong", ""))))
                    .hasMessageContaining(source.address().hostAndPort());
            Secrets right = Secrets.typed(PASSWORD, "");
            assertThat(done(operations.inspection().databases(source.address(), "", right)))
                    .isEqualTo(databases((long) KEYS));
            assertThat(done(operations.inspection().databases(source.address(), "reader", right)))
                    .as("an ACL user")
                    .isEqualTo(databases((long) KEYS));

            TestOperations.run(
                    operations,
                    ImportPlanner.plan(
                            done(operations.inspection().survey(Set.of())).picture(),
                            source.address(),
                            databases(0),
                            false,
                            false));
            long arrived = 0;
            for (int i = 0; i < 2; i++) {
                arrived += ((NodeReply.Int) cluster.send(i, "DBSIZE")).value();
            }
            assertThat(arrived).isEqualTo(KEYS);
        }
        assertThat(written()).isNotEmpty().noneMatch(text -> text.contains(PASSWORD));
    }

    private static <T> SortedMap<Integer, T> databases(T ofTheFirst) {
        SortedMap<Integer, T> databases = new TreeMap<>();
        databases.put(0, ofTheFirst);
        return databases;
    }

    private static void fillAndLock(RedisProcess source) {
        try (ServerGateway admin = new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            for (int i = 0; i < KEYS; i++) {
                send(admin, source, NodeCommand.of("SET", "key:" + i, "value"));
            }
            send(admin, source, NodeCommand.of("ACL", "SETUSER", "reader", "on", ">" + PASSWORD, "~*", "+@all"));
            send(admin, source, NodeCommand.of("CONFIG", "SET", "requirepass", PASSWORD));
        }
    }

    private static void send(ServerGateway admin, RedisProcess source, NodeCommand command) {
        assertThat(admin.send(source.address(), command).toCompletableFuture().join())
                .isEqualTo(NodeReply.Text.of("OK"));
    }

    /** All files of journals and the audit log. */
    private List<String> written() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<String> texts = new java.util.ArrayList<>();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.add(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
            return texts;
        }
    }
}
