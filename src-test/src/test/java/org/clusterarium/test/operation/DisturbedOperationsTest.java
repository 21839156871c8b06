package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.clusterarium.test.Repository;
import org.clusterarium.test.operation.DisturbedCluster.Draws;
import org.clusterarium.test.server.CliNode.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Operations of all kinds, near or far, meet a {@link Disturbance} at a random moment, and are then resumed, rolled back or left. Every slot has one owner
 * afterwards, the next operation works, and every key has the value that its acknowledged writes give it. Only MSETEX on Valkey 9.1.0 to 9.1.4 may lose
 * writes, and only if the operation does not end with {@code [OK]}.
 *
 * <p>A few with the same draws run always, on one server of each
 * kind; {@code -Ddisturb.count=} asks for more, {@code -Ddisturb.seed=} for certain draws, {@code -Ddisturb.on=} for some of the {@link Setting}s,
 * {@code -Ddisturb.first=} for later rounds; {@code -Ddisturb.tell=true} prints each. What failed is told in {@code target/disturbed}, with the folders
 * of the servers.
 */
@Tag("slow")
class DisturbedOperationsTest {
    private static final int MAX_FAILURES = 20;
    private static final int DEFAULT_COUNT = 28;
    private static final long DEFAULT_SEED = 883_992;

    @TempDir
    Path folder;

    private final boolean isUsual = System.getProperty("disturb.count") == null;
    private final int count = Integer.getInteger("disturb.count", DEFAULT_COUNT);
    private final int first = Integer.getInteger("disturb.first", 0);
    private final long seed = Long.getLong("disturb.seed", isUsual ? DEFAULT_SEED : System.nanoTime() % 1_000_000);

    enum Setting {
        REDIS_7(Kind.REDIS_SERVER, 1),
        REDIS_8(Kind.REDIS_8, 1),
        VALKEY_9(Kind.VALKEY_9, 1),
        VALKEY_9_DATABASES(Kind.VALKEY_9, 4),
        REDIS_8_6(Kind.REDIS_8_6, 1),
        REDIS_8_8(Kind.REDIS_8_8, 1),
        VALKEY_8_AND_9(List.of(Kind.VALKEY_8, Kind.VALKEY_9), 1, Optional.empty()),
        UPGRADE_7_TO_VALKEY_9(Kind.REDIS_SERVER, new Upgrade(Kind.VALKEY_9, "9.1")),
        UPGRADE_8_TO_8_6(Kind.REDIS_8, new Upgrade(Kind.REDIS_8_6, "8.6")),
        UPGRADE_8_6_TO_8_8(Kind.REDIS_8_6, new Upgrade(Kind.REDIS_8_8, "8.8"));

        private static final Set<Setting> DEFAULT = EnumSet.of(REDIS_7, REDIS_8, VALKEY_9, REDIS_8_6);

        private final List<Kind> kinds;
        private final int databases;
        /** A cluster can be upgraded only once, so each round starts a new one. */
        private final Optional<Upgrade> upgrade;

        Setting(Kind kind, int databases) {
            this(List.of(kind), databases, Optional.empty());
        }

        Setting(Kind kind, Upgrade upgrade) {
            this(List.of(kind), 1, Optional.of(upgrade));
        }

        Setting(List<Kind> kinds, int databases, Optional<Upgrade> upgrade) {
            this.upgrade = upgrade;
            this.kinds = kinds;
            this.databases = databases;
        }
    }

    @Test
    void nothingIsLostHoweverOperationsAreDisturbed() throws Exception {
        disturbAll(Draws.SINGLE_OPERATIONS);
    }

    @Test
    @Tag("nightly")
    void nothingIsLostHoweverWholeJobsAreDisturbed() throws Exception {
        disturbAll(Draws.LAYOUT_JOBS);
    }

    @Test
    @Tag("nightly")
    void nobodyIsLockedOutHoweverCredentialJobsAreDisturbed() throws Exception {
        disturbAll(Draws.CREDENTIAL_JOBS);
    }

    private void disturbAll(Draws draws) throws Exception {
        List<Setting> settings = Stream.of(Setting.values())
                .filter(setting -> draws != Draws.CREDENTIAL_JOBS || setting.upgrade.isEmpty())
                .filter(setting -> !isUsual || Setting.DEFAULT.contains(setting))
                .filter(setting -> List.of(
                                System.getProperty("disturb.on", setting.name()).split(","))
                        .contains(setting.name()))
                .toList();
        settings.forEach(setting -> setting.kinds.forEach(Kind::cli));
        List<String> failures = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(settings.size())) {
            List<Future<List<String>>> all = settings.stream()
                    .map(setting -> pool.submit(() -> disturb(setting, first + count / settings.size(), draws)))
                    .toList();
            for (Future<List<String>> one : all) {
                failures.addAll(one.get());
            }
        }
        assertThat(failures).isEmpty();
    }

    /** Goes on with a new cluster after a failure; returns what failed. */
    private List<String> disturb(Setting setting, int end, Draws draws) throws IOException {
        List<String> failures = new ArrayList<>();
        long begin = System.nanoTime();
        long writes = 0;
        int met = 0;
        int round = first;
        while (round < end && failures.size() < MAX_FAILURES) {
            Story story = new Story();
            Path place = Files.createDirectories(folder.resolve(setting + "-" + round));
            try (DisturbedCluster cluster = new DisturbedCluster(
                    setting.kinds, setting.databases, setting.upgrade, place, seed + setting.ordinal(), story)) {
                try {
                    cluster.start(draws);
                    int last = setting.upgrade.isPresent() ? round + 1 : end;
                    while (round < last && !cluster.isSpoiled()) {
                        cluster.round(round++, draws);
                        if (Boolean.getBoolean("disturb.tell")) {
                            System.out.println(story.last());
                        }
                    }
                } catch (AssertionError | RuntimeException | IOException e) {
                    failures.add(told(setting, round - 1, e, story, cluster));
                }
                writes += cluster.writes();
                met += cluster.met();
            }
        }
        System.out.printf(
                "%s: %d operations, %d of them disturbed, in %d s, %d writes, %d failures, seed %d%n",
                setting,
                round - first,
                met,
                (System.nanoTime() - begin) / 1_000_000_000,
                writes,
                failures.size(),
                seed);
        return failures;
    }

    private String told(Setting setting, int round, Throwable failure, Story story, DisturbedCluster cluster)
            throws IOException {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace, true));
        Path place = Files.createDirectories(
                Repository.root().resolve("src-test/target/disturbed").resolve(setting + "-" + seed + "-" + round));
        Path report = place.resolve("story.txt");
        Files.writeString(report, trace + "\n" + story + "\n" + cluster.evidence());
        cluster.copyTo(place);
        return report + ": " + failure.getMessage().lines().findFirst().orElse("") + "\n" + story;
    }
}
