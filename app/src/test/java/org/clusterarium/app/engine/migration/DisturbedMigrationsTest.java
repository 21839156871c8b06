package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Small migrations with a writer, each with one to three disturbances, a switch, and a switch back. No acknowledged write may be lost or repeated, and both
 * sides must have the same keys. The properties {@code migration.rounds} and {@code migration.seed} say how many and which.
 */
@Tag("nightly")
class DisturbedMigrationsTest {
    private static final int ROUNDS = Integer.getInteger("migration.rounds", 40);
    private static final long SEED = Long.getLong("migration.seed", 1);
    private static final int ROUNDS_PER_PAIR = 20;

    @TempDir
    Path folder;

    private enum Disturbance {
        STOP,
        KILL_PROGRAM,
        CUT_CONNECTIONS,
        MOVE_SLOTS,
        FAILOVER,
        KILL_MASTER
    }

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void noAcknowledgedWriteIsLostOrRepeated() throws Exception {
        List<Throwable> failures = new ArrayList<>();
        for (long first = SEED; first < SEED + ROUNDS; first += ROUNDS_PER_PAIR) {
            Random random = new Random(mixed(first));
            try (MigrationServers one = servers(random);
                    MigrationServers other = servers(random)) {
                for (long seed = first; seed < Math.min(first + ROUNDS_PER_PAIR, SEED + ROUNDS); seed++) {
                    boolean isTurned = seed % 2 == 0;
                    new Round(seed, isTurned ? one : other, isTurned ? other : one).run();
                }
            } catch (AssertionError | RuntimeException e) {
                // the servers are in no known state, so the next pair begins
                e.printStackTrace(System.out);
                failures.add(e);
                Folders.delete(folder.resolve("state"));
            }
        }
        assertThat(failures).isEmpty();
    }

    private static long mixed(long seed) {
        return new SplittableRandom(seed).nextLong();
    }

    private MigrationServers servers(Random random) throws IOException {
        TestServer version = List.of(TestServer.REDIS_7, TestServer.VALKEY_9, TestServer.REDIS_8_6)
                .get(random.nextInt(3));
        return switch (random.nextInt(8)) {
            case 0, 1, 2 -> MigrationServers.single(version);
            case 3, 4, 5 -> MigrationServers.withSentinel(version);
            case 6 -> MigrationServers.cluster(version, 2, false);
            default -> MigrationServers.cluster(version, 3, true, "--cluster-node-timeout", "1500");
        };
    }

    /** One migration, there and back. */
    private final class Round {
        private final long seed;
        private final Random random;
        private final MigrationServers source;
        private final MigrationServers target;
        private final Path state = folder.resolve("state");
        private final Path migrations = state.resolve("migrations");
        private final List<String> story = new ArrayList<>();
        private Running running;
        private long differences;

        Round(long seed, MigrationServers source, MigrationServers target) {
            this.seed = seed;
            this.random = new Random(mixed(seed));
            this.source = source;
            this.target = target;
            for (MigrationServers side : List.of(source, target)) {
                side.masters().forEach(master -> side.at(master, "FLUSHALL"));
                story.add(side.version() + "/" + side.all().size() + (side.isCluster() ? "c" : ""));
            }
            running = new Running(migrations, source, target);
        }

        void run() throws Exception {
            long began = Pace.millis();
            try (Writer writer = new Writer(source, seed)) {
                writer.awaitWrites(1 + random.nextInt(60));
                int before = 1 + random.nextInt(2);
                for (int i = 0; i < before; i++) {
                    disturb(writer);
                }
                switchTo(target, writer);
                if (random.nextBoolean()) {
                    disturb(writer);
                }
                switchTo(source, writer);
                writer.close();
                running.awaitEqual(source, target);
                writer.assertKeptBy(source);
                story.add(writer.writes() + " writes");
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + seed + ": " + story + " " + running.status(), e);
            } finally {
                stop();
            }
            try (ServerGateway one = Client.gateway();
                    ServerGateway other = Client.gateway()) {
                assertThat(new MigrationService(migrations, source.side(one), target.side(other)).finish(true))
                        .isEmpty();
            }
            System.out.println("round " + seed + ": " + story + ", " + differences + " repaired, "
                    + (Pace.millis() - began) + " ms");
        }

        private void switchTo(MigrationServers side, Writer writer) {
            running.switchOver();
            writer.use(side);
            story.add("switch " + running.status().pauseMillis().orElseThrow());
            writer.awaitWrites(10);
        }

        private void stop() {
            running.close();
            differences += running.status().comparison().differences();
            running.notes().forEach(note -> story.add(note.name()));
            running.status().comparison().examples().forEach(difference -> story.add(difference.toString()));
        }

        private void disturb(Writer writer) throws Exception {
            MigrationServers side = random.nextBoolean() ? source : target;
            List<Disturbance> possible = new ArrayList<>(
                    List.of(Disturbance.STOP, Disturbance.CUT_CONNECTIONS, Disturbance.CUT_CONNECTIONS));
            possible.addAll(random.nextInt(3) == 0 ? List.of(Disturbance.KILL_PROGRAM) : List.of());
            possible.addAll(side.isCluster() ? List.of(Disturbance.MOVE_SLOTS, Disturbance.MOVE_SLOTS) : List.of());
            possible.addAll(side.isCluster() && side.hasReplicas() ? List.of(Disturbance.FAILOVER) : List.of());
            possible.addAll(side.hasReplicas() ? List.of(Disturbance.KILL_MASTER) : List.of());
            Disturbance chosen = possible.get(random.nextInt(possible.size()));
            story.add(chosen + (side.equals(source) ? "@source" : "@target"));
            // there, Valkey cannot import slots by itself
            boolean isReadOnly = side.equals(source) && running.status().switches() == 1;

            switch (chosen) {
                case STOP, KILL_PROGRAM -> {
                    stop();
                    if (chosen == Disturbance.KILL_PROGRAM) {
                        runAndKill(writer);
                    }
                    writer.awaitWrites(random.nextInt(30));
                    running = new Running(migrations, source, target);
                }
                case CUT_CONNECTIONS -> side.cutConnections();
                case MOVE_SLOTS ->
                    IntStream.range(0, 3)
                            .forEach(i -> side.moveSlotOf(
                                    Writer.list(random.nextInt(Writer.TAGS)), random.nextBoolean() && !isReadOnly));
                case FAILOVER -> side.failOver(random);
                case KILL_MASTER -> side.killMaster(random);
            }
            side.awaitWhole();
            writer.awaitWrites(1 + random.nextInt(30));
        }

        /** The real program resumes the migration, and gets SIGKILL while it works. */
        private void runAndKill(Writer writer) throws Exception {
            Path output = folder.resolve("output");
            ProcessBuilder builder = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            "org.clusterarium.app.cli.Main",
                            "migrate",
                            source.address(),
                            target.address(),
                            "--resume")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment()
                    .putAll(Map.of(
                            "CLUSTERARIUM_CONFIG_DIR", folder.toString(), "CLUSTERARIUM_STATE_DIR", state.toString()));
            Process program = builder.start();
            try {
                Await.until(
                        () -> "the program works: " + contentOf(output.toFile()),
                        () -> contentOf(output.toFile()).matches("(?s).*(Copying to|Comparing all| follows ).*"));
                writer.awaitWrites(random.nextInt(60));
            } finally {
                program.destroyForcibly().waitFor();
            }
        }
    }
}
