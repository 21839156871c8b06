package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.DelayProxy;
import org.clusterarium.testservers.FreePorts;

/** Three masters. The lowest slots have keys, and go back and forth between the first two, by this program or by the server's own client. */
final class MoveCluster implements AutoCloseable {
    private static final int MASTERS = 3;

    /** A slot of each of the first two masters that never moves. */
    private static final int[] STAYING = {5_400, 10_000};

    private final List<CliNode> servers = new ArrayList<>();
    private final List<DelayProxy> proxies = new ArrayList<>();
    private final Path folder;
    private final int slots;
    private final int keys;
    private int source;

    /** @param p99Millis of another client's reads at the source */
    record Result(double seconds, double p99Millis, String output) {}

    /** @param write the command that makes a key */
    MoveCluster(CliNode.Kind kind, Path folder, int slots, int keysInEach, Function<String, List<String>> write)
            throws IOException {
        this.folder = folder;
        this.slots = slots;
        keys = slots * keysInEach;
        int port = FreePorts.next(MASTERS);
        for (int i = 0; i < MASTERS; i++) {
            servers.add(CliNode.launch(
                    kind, port + i, folder, "cluster-enabled yes\ncluster-node-timeout 15000\nsave \"\"\n", ""));
            proxies.add(DelayProxy.to(port + i, Duration.ofMillis(20)).sparingMigrate());
        }
        servers.forEach(CliNode::awaitAnswer);
        assertThat(servers.getFirst().cli("--cluster", "create", address(0), address(1), address(2), "--cluster-yes"))
                .contains("All 16384 slots covered");
        Await.until("the cluster is up", () -> servers.stream().allMatch(CliNode::clusterIsOk));
        try (RespClient client = new RespClient(port, "")) {
            for (int from = 0; from < keys; from += 1_000) {
                int to = Math.min(keys, from + 1_000);
                for (int key = from; key < to; key++) {
                    client.send(write.apply(HashTags.of(key / keysInEach) + ":" + key % keysInEach));
                }
                for (int key = from; key < to; key++) {
                    assertThat(client.reply()).isNotInstanceOf(RespClient.ErrorReply.class);
                }
            }
        }
    }

    private String address(int server) {
        return servers.get(server).address();
    }

    private String farAddress(int server) {
        return proxies.get(server).address().hostAndPort();
    }

    Result moveByProgram(boolean isFar, String... options) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(BuiltProgram.path().toString(), "cluster", "reshard", isFar ? farAddress(0) : address(0)));
        command.addAll(List.of("--to", servers.get(1 - source).id(), "--slot-ranges", "0-" + (slots - 1), "--yes"));
        command.addAll(List.of(options));
        for (int i = 0; isFar && i < MASTERS; i++) {
            command.addAll(List.of("--address-map", address(i) + "=" + farAddress(i)));
        }
        return move(command);
    }

    Result moveByPeer(boolean isFar) throws IOException {
        announce(isFar);
        Result result = move(List.of(
                servers.getFirst().kind().cli(),
                "--cluster",
                "reshard",
                isFar ? farAddress(0) : address(0),
                "--cluster-from",
                servers.get(source).id(),
                "--cluster-to",
                servers.get(1 - source).id(),
                "--cluster-slots",
                Integer.toString(slots),
                "--cluster-pipeline",
                "1000",
                "--cluster-yes"));
        announce(false);
        return result;
    }

    /** The peer has no map of addresses, so the servers must send it to the proxies. */
    private void announce(boolean isFar) {
        for (int i = 0; i < MASTERS; i++) {
            int port = isFar ? proxies.get(i).address().port() : servers.get(i).port();
            servers.get(i).ask("CONFIG", "SET", "cluster-announce-port", Integer.toString(port));
        }
        Await.until(
                "all know the addresses",
                60,
                () -> servers.stream()
                        .allMatch(server -> Stream.of(0, 1, 2)
                                .allMatch(other -> server.ask("CLUSTER", "NODES")
                                        .contains(" " + (isFar ? farAddress(other) : address(other)) + "@"))));
    }

    private Result move(List<String> command) throws IOException {
        Path log = folder.resolve("move.log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        builder.environment()
                .put("CLUSTERARIUM_STATE_DIR", folder.resolve("state").toString());
        builder.environment().remove("CLUSTERARIUM_OPTS");
        LatencyProbe probe = new LatencyProbe(servers.get(source).port(), HashTags.of(STAYING[source]));
        long begin = System.nanoTime();
        Process process =
                builder.start().onExit().orTimeout(10, TimeUnit.MINUTES).join();
        Result result = new Result((System.nanoTime() - begin) / 1e9, probe.p99Millis(), Files.readString(log));
        assertThat(process.exitValue()).as(result.output()).isZero();
        source = 1 - source;
        assertThat(servers.get(source).cli("DBSIZE")).isEqualTo(Integer.toString(keys));
        // after an atomic migration, the source deletes its keys in the background
        Await.until(
                "the former owner is empty",
                60,
                () -> servers.get(1 - source).cli("DBSIZE").equals("0"));
        return result;
    }

    @Override
    public void close() {
        servers.forEach(CliNode::close);
        proxies.forEach(DelayProxy::close);
    }
}
