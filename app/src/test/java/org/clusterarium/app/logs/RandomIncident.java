package org.clusterarium.app.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;

/** Plays one to three random faults on real servers, and keeps their logs together with what it has done. */
final class RandomIncident {
    static final String DEEDS = "deeds.txt";
    private static final List<TestServer> VERSIONS =
            List.of(TestServer.REDIS_6_2, TestServer.REDIS_7, TestServer.REDIS_8_8, TestServer.VALKEY_9);

    /** A deployment that has not reacted by then never will, for example because it has no replica left. */
    private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(9);

    private final Random random;
    private final TestDeployment deployment;
    private final List<Deeds.Deed> deeds = new ArrayList<>();
    private final List<RedisProcess> away = new ArrayList<>();

    private RandomIncident(Random random, TestDeployment deployment) {
        this.random = random;
        this.deployment = deployment;
    }

    static void play(int seed, Path folder) throws IOException {
        TestServer version = VERSIONS.get(seed % VERSIONS.size());
        Random random = new Random(new SplittableRandom(seed).nextLong());
        try (TestDeployment deployment = random.nextInt(5) < 3
                ? TestDeployment.cluster(version, 3, 3, "--cluster-node-timeout", "2000")
                : TestDeployment.replicated(version, 2).withSentinels(version, 3)) {
            RandomIncident incident = new RandomIncident(random, deployment);
            incident.prepare();
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                incident.playFault(left == 1);
            }
            incident.save(folder);
        }
    }

    private boolean isCluster() {
        return deployment.sentinels().isEmpty();
    }

    private void prepare() {
        for (RedisProcess server : all()) {
            note(
                    Deeds.Kind.NAMED,
                    server,
                    server.ask(deployment.sentinels().contains(server) ? "SENTINEL" : "CLUSTER", "MYID"));
            IntStream.range(0, 20).forEach(key -> server.send("SET", "key" + key, "1"));
        }
        awaitCalm();
    }

    private void playFault(boolean isLast) throws IOException {
        List<RedisProcess> masters = running().stream()
                .filter(server -> replication(server).contains("role:master"))
                .toList();
        List<RedisProcess> replicas = running().stream()
                .filter(server -> replication(server).contains("master_link_status:up"))
                .toList();
        if (masters.isEmpty() || replicas.isEmpty()) {
            return;
        }
        switch (random.nextInt(10)) {
            case 0, 1 -> requestFailover(pick(replicas));
            case 2 -> restartAtOnce(pick(masters));
            case 3 -> fillDisk(pick(running()));
            case 4 ->
                takeAway(
                        List.of(pick(isCluster() || random.nextBoolean() ? replicas : deployment.sentinels())), isLast);
            case 5 ->
                takeAway(
                        isLast && masters.size() == 3 && isCluster() ? masters.subList(0, 2) : List.of(pick(masters)),
                        isLast);
            default -> takeAway(List.of(pick(masters)), isLast);
        }
        awaitCalm();
    }

    private void requestFailover(RedisProcess replica) {
        int kind = random.nextInt(3);
        RedisProcess asked = isCluster() ? replica : pick(deployment.sentinels());
        String before = roles();
        NodeReply reply = isCluster()
                ? asked.send(
                        "CLUSTER",
                        Arrays.copyOf(new String[] {"FAILOVER", kind == 1 ? "FORCE" : "TAKEOVER"}, kind == 0 ? 1 : 2))
                : asked.send("SENTINEL", "FAILOVER", TestDeployment.MASTER_NAME);
        if (reply.isOk()) {
            List<Deeds.Kind> kinds = List.of(Deeds.Kind.REQUESTED, Deeds.Kind.FORCED, Deeds.Kind.TAKEN_OVER);
            note(isCluster() ? kinds.get(kind) : Deeds.Kind.SENTINEL_REQUESTED, asked, "");
            watchUntil(() -> !roles().equals(before));
        }
    }

    private void restartAtOnce(RedisProcess master) throws IOException {
        note(Deeds.Kind.KILLED, master, "");
        master.kill();
        startAgain(master);
    }

    /** A server writes its snapshot to a temporary file that is named after its process. */
    private void fillDisk(RedisProcess server) throws IOException {
        Path file = server.folder().resolve("temp-" + server.pid() + ".rdb");
        Files.createSymbolicLink(file, Path.of("/dev/full"));
        note(Deeds.Kind.DISK_FILLED, server, "");
        server.send("SAVE");
        Files.deleteIfExists(file);
    }

    private void takeAway(List<RedisProcess> victims, boolean isLast) throws IOException {
        Deeds.Kind how = victims.size() > 1
                ? Deeds.Kind.KILLED
                : pick(List.of(Deeds.Kind.KILLED, Deeds.Kind.CRASHED, Deeds.Kind.SHUT_DOWN, Deeds.Kind.PAUSED));
        boolean isMaster = replication(victims.getFirst()).contains("role:master");
        long reports = reports();
        for (RedisProcess victim : victims) {
            note(how, victim, "");
            away.add(victim);
            switch (how) {
                case KILLED -> victim.kill();
                case CRASHED -> {
                    victim.abort();
                    note(Deeds.Kind.EXITED, victim, "");
                }
                case SHUT_DOWN -> {
                    victim.stop();
                    note(Deeds.Kind.EXITED, victim, "");
                }
                default -> victim.pause();
            }
        }
        if (victims.size() > 1) {
            note(Deeds.Kind.MAJORITY_KILLED, victims.getFirst(), "");
        }
        String before = roles();
        long began = System.nanoTime();
        // a Sentinel enters TILT after a pause of two seconds
        watchUntil(() -> isMaster
                ? !roles().equals(before)
                : reports() > reports && System.nanoTime() - began > REACTION_NANOS / 3);
        if (!isLast || random.nextBoolean()) {
            for (RedisProcess victim : victims) {
                bringBack(victim, how);
            }
        }
    }

    private void bringBack(RedisProcess victim, Deeds.Kind how) throws IOException {
        if (how == Deeds.Kind.PAUSED) {
            victim.resume();
            note(Deeds.Kind.CAME_BACK, victim, "");
        } else {
            startAgain(victim);
        }
        away.remove(victim);
    }

    private void startAgain(RedisProcess server) throws IOException {
        Files.deleteIfExists(server.folder().resolve("dump.rdb"));
        note(Deeds.Kind.EMPTIED, server, "");
        server.startAgain();
        server.awaitAnswer();
        note(Deeds.Kind.CAME_BACK, server, "");
    }

    private void awaitCalm() {
        long began = System.nanoTime();
        watchUntil(() -> System.nanoTime() - began > REACTION_NANOS / 6
                && running().stream()
                        .map(RandomIncident::replication)
                        .noneMatch(info -> info.contains("master_link_status:down"))
                && (isCluster()
                        ? running().stream()
                                .allMatch(server ->
                                        server.send("CLUSTER", "INFO").exact().contains("cluster_state:ok"))
                        : running().stream()
                                        .filter(server -> replication(server).contains("role:master"))
                                        .count()
                                == 1));
    }

    /** Notes the roles of all servers until the condition holds, or the time for a reaction is over. */
    private void watchUntil(BooleanSupplier condition) {
        long began = System.nanoTime();
        Await.until("the deployment has reacted", 60, () -> {
            roles();
            return condition.getAsBoolean() || System.nanoTime() - began > REACTION_NANOS;
        });
    }

    /** Notes the role of each running server, and returns the ports of the masters. */
    private String roles() {
        StringBuilder masters = new StringBuilder();
        for (RedisProcess server : running()) {
            InfoReply info = InfoReply.of(server.send("INFO", "replication"));
            info.text("master_port").ifPresent(port -> note(Deeds.Kind.FOLLOWS, server, port));
            if (info.text("role").equals(Optional.of("master"))) {
                note(Deeds.Kind.LEADS, server, "");
                masters.append(server.address().port());
            }
        }
        return masters.toString();
    }

    private long reports() {
        return all().stream()
                .flatMap(server -> server.log().lines())
                .filter(line -> line.contains("as failing") || line.contains("+sdown"))
                .count();
    }

    private static String replication(RedisProcess server) {
        return server.send("INFO", "replication").exact();
    }

    private void note(Deeds.Kind kind, RedisProcess server, String detail) {
        int port = server.address().port();
        Optional<Deeds.Deed> lastSighting =
                new Deeds(deeds).of(port, Deeds.Kind.LEADS, Deeds.Kind.FOLLOWS).reduce((earlier, later) -> later);
        if (lastSighting
                .filter(last -> last.kind() == kind && last.detail().equals(detail))
                .isEmpty()) {
            deeds.add(new Deeds.Deed(kind, port, System.currentTimeMillis() * 1_000, detail));
        }
    }

    private List<RedisProcess> all() {
        return Stream.concat(deployment.servers().stream(), deployment.sentinels().stream())
                .toList();
    }

    private List<RedisProcess> running() {
        return deployment.servers().stream()
                .filter(server -> !away.contains(server))
                .toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void save(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (RedisProcess server : all()) {
            Files.writeString(folder.resolve(server.address().port() + ".log"), server.log());
        }
        roles();
        new Deeds(deeds).write(folder.resolve(DEEDS));
    }
}
