package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.testservers.Await;

/**
 * A cluster on which operations are disturbed one after the other while a client writes. Replicas are promoted by operations only: what a server
 * loses by its own failover would hide what the program loses.
 */
final class DisturbedCluster implements AutoCloseable {
    /** {@code -Ddisturb.light=true}: smaller moves and fewer starts of the program, for thousands of rounds on a small machine. */
    static final boolean IS_LIGHT = Boolean.getBoolean("disturb.light");

    private static final int KEYS = 1_000;
    private static final int ATTEMPTS = 8;
    private static final int TIMEOUT_SECONDS = 40;
    private static final long SHORTEST_SPAN_NANOS = 20_000_000;
    private static final String DIRECTIVES = """
            save ""
            appendonly yes
            appendfsync no
            cluster-node-timeout 5000
            cluster-require-full-coverage no
            cluster-replica-no-failover yes
            """;
    /** Slots that a server sends as a snapshot travel for a second, so that a disturbance meets them on their way. */
    private static final String SLOW_SNAPSHOTS = "rdb-key-save-delay 2000\n";

    private final long seed;
    private final int databases;
    private final CliCluster servers;
    private final RememberingWriter writer;
    private final WarmProgram program;
    private final Story story;
    private final Optional<Upgrade> upgrade;
    private final Path folder;
    /** Options that accept the findings which the setting itself causes. */
    private final String accepted;
    /** Within which an operation is disturbed; follows what it takes. */
    private long spanNanos;

    private int met;

    /**
     * Three masters, a replica of each, and a node that is in no cluster.
     *
     * @param kinds of the servers, in turn; the oldest first
     * @param upgrade the only operation of this cluster; empty to draw operations
     */
    DisturbedCluster(List<Kind> kinds, int databases, Optional<Upgrade> upgrade, Path folder, long seed, Story story)
            throws IOException {
        Kind kind = kinds.getFirst();
        this.upgrade = upgrade;
        this.accepted = "--accept MasterWithoutReplica --accept FewMasters"
                + (kinds.size() > 1 ? " --accept ReplicaTooOld" : "");
        this.seed = seed;
        this.databases = databases;
        this.story = story;
        this.folder = folder;
        this.servers = new CliCluster(
                folder,
                "",
                DIRECTIVES
                        + (databases > 1 ? "cluster-databases " + databases + "\n" : "")
                        + (kind == Kind.REDIS_8_6 || kind == Kind.REDIS_8_8 ? SLOW_SNAPSHOTS : ""));
        servers.start(
                IntStream.range(0, 6).mapToObj(i -> kinds.get(i % kinds.size())).toArray(Kind[]::new));
        servers.create(1);
        servers.startAnother(kind);
        this.program = new WarmProgram(
                new Program(folder), question -> upgrade.orElseThrow().answer(question, servers.nodes()));
        this.spanNanos = upgrade.isPresent() ? 10_000_000_000L : 300_000_000;
        program.archive(Program.reshard(servers.node(0), servers.node(1), 100));
        this.writer = new RememberingWriter(servers.ports(), "", KEYS, seed, databases, KeyType.of(kind)).start();
    }

    /** One operation with its disturbance, a way out, and all that must be true afterwards. */
    void round(int number) throws IOException {
        Random random = new Random(seed + number * 7_919L);
        Membership now = Membership.of(servers.nodes());
        now.renewSpares();
        String[] words = upgrade.isPresent()
                ? upgrade.get().words(owner())
                : new DrawnOperation(now, random, folder.resolve("backup")).words();
        Disturbance disturbance = Disturbance.drawn(random);
        long moment = (long) (random.nextDouble() * spanNanos);
        story.begin(number, words);
        Outcome outcome =
                disturbed(program.start(disturbance.befallsProgram(), words), disturbance, moment, now, random);
        story.add("it ended", outcome);
        if (disturbance == Disturbance.NONE) {
            assertThat(outcome.code()).as("nothing disturbed it").isZero();
        }
        boolean isLeft = bringToAnEnd(random);
        if (upgrade.isPresent()) {
            finish(upgrade.get(), random);
        }
        makeWell();
        story.add("it is well");
        Membership then = Membership.of(servers.nodes());
        new Wholeness(then.members(), "", databases).of(writer);
        if (!isLeft) {
            then.requireSparesAlone();
        }
        story.add("nothing is lost");
    }

    /** Asked each time: who owned slots before may have been removed since, and know nobody. */
    private String owner() throws IOException {
        return Membership.of(servers.nodes()).owners().getFirst().address().hostAndPort();
    }

    private Outcome disturbed(WarmProgram.Run run, Disturbance disturbance, long moment, Membership now, Random random)
            throws IOException {
        if (disturbance == Disturbance.NONE) {
            return run.end();
        }
        if (random.nextInt(8) > 0) {
            Await.quickly("a step begins", TIMEOUT_SECONDS, () -> run.isOver() || program.hasBegun());
        }
        LockSupport.parkNanos(moment);
        boolean inTime = !run.isOver();
        spanNanos = inTime ? spanNanos + spanNanos / 10 : Math.max(SHORTEST_SPAN_NANOS, spanNanos / 2);
        met += inTime ? 1 : 0;
        String what = inTime ? disturbance.befall(run, now.members(), random) : "";
        story.add(disturbance + " after " + moment / 1_000_000 + " ms" + (inTime ? "" : ", too late") + " " + what);
        return run.end();
    }

    /** By what the program names: resume, roll back or leave, which are killed at times, too. Returns whether it was left as it was. */
    private boolean bringToAnEnd(Random random) throws IOException {
        boolean isLeft = false;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            String seedNode = owner();
            Outcome left = program.run("cluster", "resume", seedNode, "--dry-run");
            if (left.output().contains("Nothing is left to do")) {
                return isLeft;
            }
            story.add("what is left", left);
            List<String> ways = List.of("--yes", "--yes", "--roll-back", "--leave");
            String way = ways.get(attempt < ATTEMPTS / 2 ? random.nextInt(3 + attempt % 2) : attempt % ways.size());
            boolean isKilled = attempt < 2 && random.nextInt(4) == 0;
            WarmProgram.Run run = program.start(isKilled, "cluster", "resume", seedNode, way);
            if (isKilled) {
                LockSupport.parkNanos((long) (random.nextDouble() * spanNanos));
                run.kill();
            }
            // FORGET cannot be taken back. A roll-back in the middle of it leaves the node as it is, and says so
            boolean isHalfForgotten = way.equals("--roll-back") && left.output().contains("send it CLUSTER RESET");
            isLeft |= way.equals("--leave") || isHalfForgotten;
            story.add("resume " + way, run.end());
        }
        throw new AssertionError("no way out of the journal");
    }

    /** An upgrade that was left or rolled back begins again, with the servers that still run the old version. */
    private void finish(Upgrade rest, Random random) throws IOException {
        for (int attempt = 0; !rest.isDone(Membership.of(servers.nodes()).members()); attempt++) {
            assertThat(attempt).as("attempts to finish the upgrade").isLessThan(ATTEMPTS);
            story.add("the upgrade again", program.run(rest.words(owner())));
            bringToAnEnd(random);
        }
    }

    /** What was left half done is mended by fix; what settles by itself is given time. */
    private void makeWell() throws IOException {
        String seedNode = owner();
        int[] looks = {0};
        Await.until("check finds nothing wrong", TIMEOUT_SECONDS, () -> {
            Outcome check = program.run(("cluster check " + seedNode + " " + accepted).split(" "));
            if (check.code() != 0 && looks[0]++ % 4 == 2) {
                story.add("check", check);
                story.add("fix", program.run("cluster", "fix", seedNode, "--yes", "--delete-differing-copies"));
            }
            return check.code() == 0;
        });
    }

    /** How each node sees the cluster, and the end of its log. */
    String evidence() {
        return new Wholeness(servers.nodes(), "").evidence();
    }

    /** Configurations, logs and data of all servers. */
    void copyTo(Path place) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = place.resolve(folder.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** How many operations were still running when their disturbance came. */
    int met() {
        return met;
    }

    long writes() {
        return writer.writes();
    }

    @Override
    public void close() {
        writer.close();
        program.close();
        servers.close();
    }
}
