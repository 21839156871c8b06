package org.clusterarium.test.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The deployments of the tutorials, replayed by stock redis-cli: against the Java node, and against the servers that it must be like. The
 * scripts spend most of their time waiting, so they run side by side where each can have a network of its own, and one after the other elsewhere.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ConformanceTest {
    /** Each script starts several JVMs. With more of them, a handshake can time out, and {@code redis-cli --cluster create} then waits for good. */
    private static final int SIDE_BY_SIDE = Math.clamp(2L * Runtime.getRuntime().availableProcessors(), 4, 8);
    /** Behind a script's name: with passwords everywhere. */
    private static final String WITH_PASSWORD = " AUTH=1";
    /** Behind a script's name: with Sentinels of three kinds, which vote together. */
    private static final String MIXED = " with Sentinels of three kinds";

    /** Longest first. */
    private static final List<String> SCRIPTS = List.of(
            "d4a_replication_sentinel" + WITH_PASSWORD,
            "d4a_replication_sentinel" + MIXED,
            "d4b_cluster_admin",
            "d2_password_later",
            "d3_by_hand",
            "d0_three_hosts_password",
            "d1_single_host_create");

    /** Shows most of what servers refuse; it runs on real servers, too. */
    private static final List<String> ON_ALL_SERVERS = List.of("d4b_cluster_admin");

    /** Also in builds that leave out the nightly tests: together they use most of what a node has. */
    private static final List<String> QUICK =
            List.of("d4b_cluster_admin", "d0_three_hosts_password", "d1_single_host_create");

    /** One script on one server. */
    record Deployment(Kind server, String script) {
        @Override
        public String toString() {
            return server + " " + script;
        }
    }

    /** Real servers show that the scripts ask for nothing that those refuse; {@code -Dconformance.on=REDIS_8,VALKEY_9} runs all scripts on these. */
    static final List<Deployment> DEPLOYMENTS = deployments(System.getProperty("conformance.on", ""));

    private static List<Deployment> deployments(String servers) {
        if (servers.isEmpty() && !System.getProperty("test.excludedGroups", "").isEmpty()) {
            return Stream.concat(on(Kind.JAVA_NODE, QUICK), on(Kind.REDIS_SERVER, ON_ALL_SERVERS))
                    .toList();
        }
        return servers.isEmpty()
                ? Stream.concat(
                                on(Kind.JAVA_NODE, SCRIPTS),
                                Stream.of(Kind.REDIS_SERVER, Kind.REDIS_8, Kind.REDIS_8_6, Kind.VALKEY_9)
                                        .flatMap(server -> on(server, ON_ALL_SERVERS)))
                        .toList()
                : Stream.of(servers.split(","))
                        .flatMap(server -> on(Kind.valueOf(server), SCRIPTS))
                        .toList();
    }

    private static Stream<Deployment> on(Kind server, List<String> scripts) {
        return scripts.stream().map(script -> new Deployment(server, script));
    }

    private final Map<Deployment, Future<ScriptRun>> runs = new LinkedHashMap<>();
    private ExecutorService runners;

    @BeforeAll
    void startAll(@TempDir Path folder) {
        Tools.need("redis-cli");
        Path scripts = Tools.conformanceScripts();
        boolean ownNetworks = ScriptRun.ownNetworksWork();
        runners = Executors.newFixedThreadPool(ownNetworks ? SIDE_BY_SIDE : 1);
        for (Deployment deployment : DEPLOYMENTS) {
            Path script = scripts.resolve(deployment.script().split(" ")[0] + ".sh");
            runs.put(
                    deployment,
                    runners.submit(() -> ScriptRun.of(script, ownNetworks, environment(deployment, folder))));
        }
    }

    private static Map<String, String> environment(Deployment deployment, Path folder) {
        Map<String, String> environment = new LinkedHashMap<>();
        String command = String.join(" ", deployment.server().command());
        environment.put("SERVER", deployment.script().endsWith(MIXED) ? mixed(command, folder) : command);
        environment.put(
                "WORK", folder.resolve(deployment.toString().replace(' ', '-')).toString());
        environment.put("START_WAIT", "30");
        environment.put("AUTH", deployment.script().endsWith(WITH_PASSWORD) ? "1" : "");
        return environment;
    }

    /** A program that starts servers of one kind, and on each host a Sentinel of another. */
    private static String mixed(String servers, Path folder) {
        try {
            Path program = folder.resolve("mixed-" + servers.hashCode());
            Files.writeString(program, """
                    #!/bin/bash
                    case "$*" in
                      *127.0.0.11*--sentinel*) exec %s "$@";;
                      *127.0.0.12*--sentinel*) exec %s "$@";;
                      *--sentinel*) exec %s "$@";;
                      *) exec %s "$@";;
                    esac
                    """.formatted(
                            String.join(" ", Kind.JAVA_NODE.command()),
                            String.join(" ", Kind.REDIS_SERVER.command()),
                            String.join(" ", Kind.VALKEY_9.command()),
                            servers));
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
            return program.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    void endAll() {
        if (runners != null) {
            runners.shutdownNow();
        }
    }

    @ParameterizedTest
    @FieldSource("DEPLOYMENTS")
    void deploymentWorksAsOnRedisServer(Deployment deployment) throws InterruptedException, ExecutionException {
        // skips this one where its server is missing
        assertThat(deployment.server().command()).isNotEmpty();
        ScriptRun run = runs.get(deployment).get();

        assertThat(run.ended())
                .as("%s within %d s%n%s", deployment, ScriptRun.LIMIT_SECONDS, run.output())
                .isTrue();
        assertThat(run.output().lines().filter(line -> line.startsWith("FAIL")))
                .as(run.output())
                .isEmpty();
        assertThat(run.output()).containsPattern("(?m)^[1-9][0-9]* passed, 0 failed");
        assertThat(run.exitCode()).as(run.output()).isZero();
    }
}
