package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Clusters are damaged in many ways; our check must find what redis-cli finds, and our fix must repair it. {@code -Dfix.beside=true} also damages each
 * cluster a second time in the same way, lets redis-cli repair it, and prints what became of it.
 */
@Tag("slow")
class DamagedClustersTest {
    private static final boolean BESIDE = Boolean.getBoolean("fix.beside");
    private static final long WORD_GOES_ROUND_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int EVERY = Integer.getInteger("fix.every", 6);

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void useFoldersOfTheTest() {
        commands = new Commands(folder);
    }

    @Tag("nightly")
    @Test
    void everyDamageIsFoundAsByRedisCliAndRepairedWithoutLosingAKey() {
        List<Damage> damages = Damage.all();
        assertThat(damages).hasSizeGreaterThanOrEqualTo(30);
        try (DamagedCluster sick = new DamagedCluster(TestDeployment.cluster(DamagedCluster.MASTERS, 2))) {
            damages.forEach(damage -> repair(damage, sick));
        }
    }

    /** One of each kind; {@code -Dfix.every=1} takes all. */
    @Test
    void javaNodesAreRepairedLikeRedisServers() {
        List<Damage> damages = Damage.all();
        try (DamagedCluster sick = new DamagedCluster(TestDeployment.clusterOfJavaNodes(DamagedCluster.MASTERS, 2))) {
            for (int i = 0; i < damages.size(); i += EVERY) {
                repair(damages.get(i), sick);
            }
        }
    }

    private void repair(Damage damage, DamagedCluster sick) {
        damage.maker().accept(sick);
        String seed = sick.seedThatKnowsMost();
        assertBothFindTheSame(damage, seed);
        long began = System.nanoTime();
        assertThat(commands.execute("cluster", "fix", seed, "--yes"))
                .as(damage.name() + "\n" + commands.said())
                .isZero();
        long took = System.nanoTime() - began;
        RedisCli after = RedisCli.run("check", seed);
        assertThat(after.complaints()).as(damage.name() + after.output()).isEmpty();
        assertThat(after.exit()).as(damage.name()).isZero();
        assertThat(commands.execute("cluster", "check", seed, "--accept", "MasterWithoutReplica"))
                .as(damage.name() + commands.said())
                .isZero();
        Damage.bringBack(sick);
        sick.assertNoKeyIsLost(damage.name());
        if (BESIDE) {
            System.out.printf("%s%n  ours: repaired in %d ms%n", damage.name(), TimeUnit.NANOSECONDS.toMillis(took));
            letRedisCliRepair(damage, sick);
        }
    }

    /** What it leaves is repaired afterwards, so that the next damage meets a healthy cluster. */
    private void letRedisCliRepair(Damage damage, DamagedCluster sick) {
        damage.maker().accept(sick);
        String seed = sick.seedThatKnowsMost();
        assertBothFindTheSame(damage, seed);
        long began = System.nanoTime();
        RedisCli fix = RedisCli.insisting("fix", seed);
        long took = System.nanoTime() - began;
        long enough = System.nanoTime() + WORD_GOES_ROUND_NANOS;
        boolean isWell = false;
        while (!isWell && System.nanoTime() < enough) {
            isWell = commands.execute("cluster", "check", seed, "--accept", "MasterWithoutReplica") == 0;
        }
        String left = isWell
                ? ""
                : commands.out()
                        .lines()
                        .filter(line -> line.startsWith("[ERR]"))
                        .collect(Collectors.joining("; ", "; left: ", ""));
        assertThat(commands.execute("cluster", "fix", seed, "--yes"))
                .as(damage.name() + "\n" + commands.said())
                .isZero();
        Damage.bringBack(sick);
        System.out.printf(
                "  redis-cli: exit %d, %s, %d keys lost or changed, in %d ms%s%n",
                fix.exit(),
                isWell ? "repaired" : "NOT repaired",
                sick.restoreKeys(),
                TimeUnit.NANOSECONDS.toMillis(took),
                left);
    }

    /** Word of a change is still going round when the change is made: both look until they see the same twice. */
    private void assertBothFindTheSame(Damage damage, String seed) {
        StringBuilder seen = new StringBuilder();
        Await.until(() -> "both find the same of: " + damage.name() + seen, () -> {
            RedisCli peer = RedisCli.run("check", seed);
            int exit = commands.execute("cluster", "check", seed, "--json");
            Set<String> ours = complaints();
            seen.setLength(0);
            seen.append(peer.complaints()).append(ours);
            // redis-cli calls a cluster well in which nodes do not know each other
            return ours.equals(peer.complaints()) && exit >= peer.exit();
        });
    }

    private Set<String> complaints() {
        Set<String> complaints = new TreeSet<>();
        for (JsonNode finding : findings()) {
            switch (finding.path("kind").asString()) {
                case "ViewsDisagree" -> complaints.add("views disagree");
                case "SlotsWithoutOwner", "SlotsOfFailedOwner" -> complaints.add("not covered");
                case "SlotOpen", "SlotOpenOnReplica" ->
                    complaints.add(finding.path("node").asString() + " "
                            + finding.path("direction").asString() + " "
                            + finding.path("slot").asString());
                default -> {
                    // redis-cli knows nothing of the kind
                }
            }
        }
        return complaints;
    }

    private JsonNode findings() {
        return new ObjectMapper().readTree(commands.out()).path("findings");
    }
}
