package org.clusterarium.app.engine.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import org.clusterarium.app.cli.ClusterariumCommand;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Connects to real servers through an imitation of the API. Only a forward leads to the addresses of its pods. */
@Tag("slow")
class KubeConnectionTest {
    @TempDir
    Path folder;

    private ImitatedApi api;
    private Environment environment;

    @BeforeEach
    void startApi() throws IOException {
        api = new ImitatedApi();
        String own = folder.toString();
        environment = new Environment(
                new Properties(),
                Map.of(
                        "KUBECONFIG",
                        api.kubeconfig(folder, "{token: sesame}").toString(),
                        Environment.CONFIG_VARIABLE,
                        own,
                        Environment.STATE_VARIABLE,
                        own),
                InputStream.nullInputStream());
    }

    @AfterEach
    void stopApi() throws IOException {
        api.close();
    }

    /** The output of a command, then its exit code. */
    private String run(String line) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        String[] words = line.split(" ");
        int code = ClusterariumCommand.commandLine(environment, words)
                .setOut(writer)
                .setErr(writer)
                .execute(words);
        return printed + "exit " + code;
    }

    private ConnectionSettings settings(boolean readsSecrets) throws IOException {
        return ConnectionSettings.to("shop", List.of())
                .through(
                        "test",
                        "shop",
                        environment.kubeconfig().readWorkloads("test", "shop").getFirst(),
                        readsSecrets);
    }

    private RemoteSession watch(ConnectionSettings settings) {
        return Sessions.watch(settings, SecretSupplier.NONE, environment.tunnel(settings), environment.audit(settings));
    }

    @Test
    void serversThatAnnounceOtherAddressesAreOnTheNodesOfTheirPods() throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3)) {
            for (int i = 0; i < 6; i++) {
                String master = cluster.server(i)
                        .ask("CLUSTER", "NODES")
                        .replaceFirst("(?s).*?(\\w+) \\S+ myself,\\w+ (\\S+).*", "$1 $2");
                String shard = master.endsWith("-") ? master.substring(0, 6) : master.substring(41, 47);
                api.put(
                        "orders-" + i,
                        "127.0.1." + (i + 1),
                        "node-" + shard,
                        cluster.server(i).address());
            }

            assertThat(run("cluster check --context test orders"))
                    .containsPattern("(?s)(All replicas of master orders-\\d\\S* are on its own host, node-.*){3}")
                    .endsWith("exit 4");
        }
    }

    @Test
    void aSecretIsReadOnlyAfterConsentAndIsNeverSaved() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            server.ask("CONFIG", "SET", "requirepass", "sesame");
            api.volume = "redis-password";
            api.secret.put("redis-password", "sesame\n");
            api.put("orders-0", "127.0.1.1", "one", server.address());

            assertThat(run("cluster info --namespace shop"))
                    .contains("With --read-secrets")
                    .doesNotEndWith("exit 0");
            assertThat(api.requests).noneMatch(path -> path.contains("secrets"));
            assertThat(run("cluster info --namespace shop --read-secrets")).endsWith("exit 0");

            List<ConnectionSettings> saved = List.of(settings(true).withLabel(ConnectionLabel.PROD));
            new SettingsFile(environment.settingsFile())
                    .save(new Settings(Settings.DEFAULT.window(), Optional.empty(), saved));
            assertThat(environment.saved()).isEqualTo(saved);
            assertThat(environment.settingsFile()).content().doesNotContain("sesame");

            api.put("orders-0", "127.0.1.2", "two", server.address());
            assertThat(run("cluster info --connection shop"))
                    .contains("127.0.1.2")
                    .endsWith("exit 0");
            assertThat(run("cluster set-config --context test orders maxmemory=1gb --yes"))
                    .contains("labelled PROD");

            api.refusals.put("secrets", 403);
            assertThat(run("cluster info --connection shop")).contains("get secrets/login --namespace shop");
        }
    }

    @Test
    void certificatesComeFromTheSecret() throws IOException {
        Certificates made = Certificates.in(folder, "localhost", "client");
        try (RedisProcess server = RedisProcess.startEncrypted(made, "localhost")) {
            api.volume = "certificates";
            api.secret.put("ca.crt", Files.readString(Path.of(made.certificate("ca"))));
            api.secret.put("tls.crt", Files.readString(Path.of(made.certificate("client"))));
            api.secret.put("tls.key", Files.readString(Path.of(made.key("client"))));
            api.put("orders-0", "127.0.1.1", "one", server.address());

            assertThat(run("cluster info --context test")).contains("With --read-secrets");
            assertThat(run("cluster info --context test --read-secrets")).endsWith("exit 0");
            try (RemoteSession session = watch(settings(true))) {
                Await.until("the server answers", () -> answers(session, "127.0.1.1"));
            }
        }
    }

    @Test
    void eachMissingRightAndEachWrongNameIsNamed() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            api.put("orders-0", "127.0.1.1", "one", server.address());
            assertThat(run("cluster check --context prod")).contains("no context prod", "are: test");
            assertThat(api.requests).isEmpty();
            assertThat(run("cluster check --context test carts")).contains("no deployment carts", "orders");

            api.refusals.put("nodes", 403);
            assertThat(run("cluster info --context test")).contains("get nodes").endsWith("exit 0");
            api.refusals.put("portforward", 403);
            assertThat(run("cluster check --context test"))
                    .contains("pods/portforward --namespace shop")
                    .endsWith("exit 3");
            api.refusals.put("pods", 403);
            assertThat(run("cluster check --context test"))
                    .contains("list pods --namespace shop")
                    .endsWith("exit 3");
            api.refusals.replaceAll((_, _) -> 401);
            assertThat(run("cluster check --context test")).contains("does not accept the login");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the plugin is a shell script")
    void aCredentialPluginMayPrintMessages() throws IOException {
        Path plugin = Files.writeString(folder.resolve("plugin"), """
                #!/bin/sh
                echo "A newer version is available." >&2
                echo '{"status": {"token": "'$1$END'"}}'
                """);
        assertThat(plugin.toFile().setExecutable(true)).isTrue();

        api.kubeconfig(folder, "{exec: {command: ./plugin, args: [ses], env: [{name: END, value: ame}]}}");
        assertThat(run("cluster check --context test")).contains("has no pod of Redis or Valkey");
        api.kubeconfig(folder, "{exec: {command: ./plugin}}");
        assertThat(run("cluster check --context test")).contains("./plugin gave no login");
    }

    @Test
    void aSessionFollowsItsPodAndABrokenForwardMeansUnknown() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            api.put("orders-0", "127.0.1.1", "one", server.address());
            try (RemoteSession session = watch(settings(false))) {
                Await.until("the server answers", () -> answers(session, "127.0.1.1"));
                assertThat(session.latest().topology().nodes())
                        .map(ClusterNode::hostname)
                        .containsExactly("orders-0");
                assertThat(session.latest().hosts())
                        .map(host -> host.host().name() + " " + host.zone().orElse(""))
                        .containsExactly("one zone-of-one");
                Supplier<NodeAddress> followed = session.gateway()
                        .follow(new NodeAddress("127.0.1.1", server.address().port(), 0));

                api.refusals.put("portforward", 500);
                api.hangUp();
                Await.until(
                        "the forward is broken",
                        () -> kinds(session).equals(List.of(TroubleKind.KUBE_FAILED))
                                && !answers(session, "127.0.1.1"));
                assertThat(session.latest().stretches())
                        .noneMatch(stretch -> stretch.service() instanceof Service.Refused);

                server.kill();
                server.startAgain();
                api.put("orders-0", "127.0.1.2", "two", server.address());
                api.refusals.clear();
                Await.until(
                        "the new pod has taken its place",
                        60,
                        () -> answers(session, "127.0.1.2")
                                && session.latest().topology().nodes().size() == 1
                                && kinds(session).isEmpty(),
                        () -> session.latest().topology() + " " + session.troubles());
                assertThat(followed.get().host()).isEqualTo("127.0.1.2");

                server.kill();
                Await.until("the pod refuses", () -> kinds(session).contains(TroubleKind.REFUSED));
            }
        }
    }

    @Test
    void aLargeValuePassesAndOnlyPodsAreReached() throws IOException {
        try (RedisProcess server = RedisProcess.start()) {
            api.put("orders-0", "127.0.1.1", "one", server.address());
            try (KubeDeployment pods = new KubeDeployment(
                    environment.kubeconfig(), settings(false).kubernetes().orElseThrow())) {
                int length = 5_000_000;
                String command = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + length + "\r\n" + "x".repeat(length) + "\r\n";
                pods.forward(pods.refresh().servers().getFirst(), Duration.ofSeconds(10))
                        .send(new ByteArrayInputStream(command.getBytes(UTF_8)));
                Await.until(
                        "the value is there", () -> server.send("STRLEN", "k").equals(new NodeReply.Int(length)));

                assertThatThrownBy(() -> pods.forward(server.address(), Duration.ofSeconds(10)))
                        .isInstanceOfSatisfying(
                                TroubleException.class,
                                trouble -> assertThat(trouble.kind()).isEqualTo(TroubleKind.NO_POD));
            }
        }
    }

    private static List<TroubleKind> kinds(RemoteSession session) {
        return session.troubles().stream().map(Trouble::kind).toList();
    }

    private static boolean answers(RemoteSession session, String ip) {
        return session.latest().topology().nodes().stream()
                .anyMatch(node ->
                        node.address().host().equals(ip) && session.latest().answers(node.id()));
    }
}
