package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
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

    private static final int MAX_ROUND_TRIP_MILLIS = 20;
    private static final int ATTEMPTS = 8;
    private static final int NOT_VERIFIED = 5;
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
    private final MirroredWriter writer;
    private final FarServers far;
    private final WarmProgram second;
    private final boolean hasAtomicMoves;
    private final boolean hasBrokenMsetex;
    private final WarmProgram program;
    private final Story story;
    private final Optional<Upgrade> upgrade;
    private final Path folder;
    /** Options that accept the findings which the setting itself causes. */
    private final String accepted;
    /** Within which an operation is disturbed; follows what it takes. */
    private long spanNanos;

    private int met;
    /** Whether the servers may have lost writes by a defect of their own, so that no further round can be judged. */
    private boolean isSpoiled;
    /** The options with which the program reaches its servers in this round. */
    private List<String> way = List.of();

    /** Empty unless these jobs are drawn. */
    private Optional<CredentialJobs> credentials = Optional.empty();

    /** The exit code with which the operation of this round has reached its own end; 1 if it was turned back or left. */
    private int lastCode;

    /** What the rounds of a cluster draw. */
    enum Draws {
        SINGLE_OPERATIONS,
        LAYOUT_JOBS,
        CREDENTIAL_JOBS
    }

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
        this.second = new WarmProgram(new Program(Files.createDirectories(folder.resolve("second"))));
        this.far = new FarServers(servers.nodes());
        this.hasAtomicMoves = databases == 1
                && List.of(Kind.VALKEY_9, Kind.REDIS_8_6, Kind.REDIS_8_8).contains(kind);
        this.writer = new MirroredWriter(kind, servers.ports(), databases, seed, folder);
        this.hasBrokenMsetex = writer.hasBrokenMsetex();
    }

    /** Starts the client. */
    void start(Draws draws) throws IOException {
        if (draws == Draws.CREDENTIAL_JOBS) {
            credentials = Optional.of(
                    new CredentialJobs(Membership.of(servers.nodes()).members(), folder.resolve("credentials")));
        }
        allowWrites(hasBrokenMsetex, false);
        writer.start();
    }

    private void allowWrites(boolean withoutMsetex, boolean withoutScripts) {
        writer.allow(template ->
                !(withoutMsetex && template.contains("MSETEX")) && !(withoutScripts && template.contains("EVAL")));
    }

    private void resetCounters() {
        servers.nodes().forEach(node -> node.ask("CONFIG", "RESETSTAT"));
    }

    /** Draws an operation, its method and its distance. The client avoids what the atomic migration is known to lose. */
    private List<String> draw(Disturbance disturbance, Membership now, Random random, boolean isJob)
            throws IOException {
        DrawnOperation drawn = new DrawnOperation(now, random, folder.resolve("backup"));
        List<String> words = new ArrayList<>(List.of(
                upgrade.isPresent()
                        ? upgrade.get().words(owner())
                        : disturbance.needsMove() ? drawn.wordsOfMove() : isJob ? drawn.wordsOfJob() : drawn.words()));
        boolean isAtomic = random.nextInt(4) == 0
                && hasAtomicMoves
                && !disturbance.needsMove()
                && List.of("reshard", "rebalance").contains(words.get(1));
        allowWrites(hasBrokenMsetex || isAtomic, isAtomic);
        if (isAtomic) {
            resetCounters();
            words.add("--atomic");
        }
        Duration roundTrip = Duration.ofMillis(1 + random.nextInt(MAX_ROUND_TRIP_MILLIS));
        way = random.nextInt(5) == 0 ? far.options(roundTrip) : List.of();
        DrawnOperation.option(words, "--from")
                .flatMap(source -> now.owners().stream()
                        .filter(owner -> owner.address().hostAndPort().equals(source))
                        .findFirst())
                .ifPresent(
                        source -> writer.focusOn(source.slots().stream().min().orElseThrow()));
        return words;
    }

    private List<String> draw(CredentialJobs jobs, Random random) throws IOException {
        List<String> words = jobs.draw(owner(), random);
        // from afar, the time between two commands is long enough for a server to restart
        way = !jobs.usesTls() && random.nextBoolean()
                ? far.options(Duration.ofMillis(1 + random.nextInt(MAX_ROUND_TRIP_MILLIS)))
                : List.of();
        return words;
    }

    private String[] onItsWay(List<String> words) throws IOException {
        List<String> own = credentials.isPresent() ? credentials.get().withLogin(words) : words;
        return Stream.concat(own.stream(), way.stream()).toArray(String[]::new);
    }

    /** One operation with its disturbance, a way out, and all that must be true afterwards. */
    void round(int number, Draws draws) throws IOException {
        Random random = new Random(seed + number * 7_919L);
        Membership now = Membership.of(servers.nodes());
        now.renewSpares();
        Disturbance drawn = Disturbance.drawn(random, upgrade.isPresent());
        Disturbance disturbance = credentials.isPresent() && drawn.needsMove() ? Disturbance.SERVER_KILLED : drawn;
        List<String> words = credentials.isPresent()
                ? draw(credentials.get(), random)
                : draw(disturbance, now, random, draws == Draws.LAYOUT_JOBS);
        story.begin(number, onItsWay(words));
        disturbance.prepare(now, words);
        int metBefore = met;
        WarmProgram.Run run = program.start(disturbance.befallsProgram(), onItsWay(words));
        Outcome outcome = disturbed(new Disturbance.Scene(run, words, now, second, writer), disturbance, random);
        disturbance.cleanUp(now);
        story.add("it ended", outcome);
        lastCode = outcome.code();
        if (disturbance == Disturbance.NONE || credentials.isPresent() && met == metBefore) {
            assertThat(outcome.code()).as("nothing disturbed it").isZero();
        }
        isSpoiled = disturbance == Disturbance.MSETEX_BEGINS
                && hasBrokenMsetex
                && !outcome.output().contains("[OK]");
        if (disturbance == Disturbance.MSETEX_BEGINS && hasBrokenMsetex) {
            // the program refuses to move slots as long as the servers count that command
            allowWrites(true, false);
            resetCounters();
        }
        boolean isLeft = bringToAnEnd(program, random);
        if (disturbance == Disturbance.SECOND_PROGRAM) {
            isLeft |= bringToAnEnd(second, random);
        }
        if (upgrade.isPresent()) {
            finish(upgrade.get(), random);
        }
        if (credentials.isPresent()) {
            finish(credentials.get(), words, isLeft);
        }
        makeWell();
        story.add("it is well");
        Membership then = Membership.of(servers.nodes());
        Wholeness wholeness = new Wholeness(then.members(), "", databases);
        if (isSpoiled) {
            wholeness.allAgree();
            writer.verifyAllBut(WriteFamily.STRING);
        } else {
            wholeness.of(writer);
        }
        if (!isLeft) {
            then.requireSparesAlone();
        }
        story.add("nothing is lost");
    }

    /** Asked each time: who owned slots before may have been removed since, and know nobody. */
    private String owner() throws IOException {
        return Membership.of(servers.nodes()).owners().getFirst().address().hostAndPort();
    }

    private Outcome disturbed(Disturbance.Scene scene, Disturbance disturbance, Random random) throws IOException {
        WarmProgram.Run run = scene.run();
        // two programs are most dangerous when both plan before either has changed anything
        boolean isAtOnce = disturbance == Disturbance.SECOND_PROGRAM && random.nextBoolean();
        long moment = (long) (random.nextDouble() * (isAtOnce ? SHORTEST_SPAN_NANOS : spanNanos));
        if (disturbance == Disturbance.NONE) {
            return run.end();
        }
        if (random.nextInt(8) > 0 && !isAtOnce) {
            Await.quickly("a step begins", TIMEOUT_SECONDS, () -> run.isOver() || program.hasBegun());
        }
        LockSupport.parkNanos(moment);
        boolean inTime = !run.isOver();
        spanNanos = inTime ? spanNanos + spanNanos / 10 : Math.max(SHORTEST_SPAN_NANOS, spanNanos / 2);
        met += inTime ? 1 : 0;
        String what = inTime ? disturbance.befall(scene, random) : "";
        story.add(disturbance + " after " + moment / 1_000_000 + " ms" + (inTime ? "" : ", too late") + " " + what);
        return run.end();
    }

    /** By what the program names: resume, roll back or leave, which are killed at times, too. Returns whether it was left as it was. */
    private boolean bringToAnEnd(WarmProgram resuming, Random random) throws IOException {
        boolean isLeft = false;
        boolean isTurned = false;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            String seedNode = owner();
            Outcome left = resuming.run("cluster", "resume", seedNode, "--dry-run");
            if (left.output().contains("Nothing is left to do")) {
                return isLeft;
            }
            story.add("what is left", left);
            List<String> ways = List.of("--yes", "--yes", "--roll-back", "--leave");
            String choice = ways.get(attempt < ATTEMPTS / 2 ? random.nextInt(3 + attempt % 2) : attempt % ways.size());
            boolean isKilled = attempt < 2 && random.nextInt(4) == 0;
            WarmProgram.Run run = resuming.start(isKilled, onItsWay(List.of("cluster", "resume", seedNode, choice)));
            if (isKilled) {
                LockSupport.parkNanos((long) (random.nextDouble() * spanNanos));
                run.kill();
            }
            // FORGET cannot be taken back. A roll-back in the middle of it leaves the node as it is, and says so
            boolean isHalfForgotten =
                    choice.equals("--roll-back") && left.output().contains("send it CLUSTER RESET");
            isLeft |= choice.equals("--leave") || isHalfForgotten;
            isTurned |= !choice.equals("--yes");
            Outcome resumed = run.end();
            lastCode = isTurned ? 1 : resumed.code();
            story.add("resume " + choice, resumed);
        }
        throw new AssertionError("no way out of the journal");
    }

    /** An upgrade that was left or rolled back begins again, with the servers that still run the old version. */
    private void finish(Upgrade rest, Random random) throws IOException {
        for (int attempt = 0; !rest.isDone(Membership.of(servers.nodes()).members()); attempt++) {
            assertThat(attempt).as("attempts to finish the upgrade").isLessThan(ATTEMPTS);
            story.add("the upgrade again", program.run(rest.words(owner())));
            bringToAnEnd(program, random);
        }
    }

    /** A job that was left half done, or could not verify all, is run again. */
    private void finish(CredentialJobs jobs, List<String> words, boolean isLeft) throws IOException {
        jobs.requireSound(lastCode == 0 || lastCode == NOT_VERIFIED);
        if (isLeft || lastCode == NOT_VERIFIED) {
            story.add("the job again", program.run(onItsWay(words)));
            jobs.requireSound(true);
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

    boolean isSpoiled() {
        return isSpoiled;
    }

    long writes() {
        return writer.writes();
    }

    @Override
    public void close() {
        writer.close();
        program.close();
        second.close();
        far.close();
        servers.close();
    }
}
