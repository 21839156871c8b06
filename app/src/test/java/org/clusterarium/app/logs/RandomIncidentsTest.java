package org.clusterarium.app.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.serverlog.Claim;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random incidents on real servers of four versions: the story has no false statement and agrees with the replay, whether it gets all logs, some of them, or logs without their beginning.
 * {@code -Dincidents.folder=} keeps the logs, and reads them again in the next run.
 */
@Tag("nightly")
class RandomIncidentsTest {
    private static final int COUNT = Integer.getInteger("incidents.count", 200);
    private static final int AT_ONCE = Integer.getInteger("incidents.parallel", 6);
    private static final int SELECTIONS = 20;

    /** The test notes a deed just before it does it, or just after it has seen the effect. */
    private static final long TOLERANCE_MICROS = 500_000;

    private static final Deeds.Kind[] ENDED = {Deeds.Kind.KILLED, Deeds.Kind.CRASHED, Deeds.Kind.SHUT_DOWN};
    private static final Deeds.Kind[] AWAY = {
        Deeds.Kind.KILLED, Deeds.Kind.CRASHED, Deeds.Kind.SHUT_DOWN, Deeds.Kind.PAUSED
    };

    private final List<String> falsehoods = new ArrayList<>();
    private final List<String> missed = new ArrayList<>();

    /** The ports of the present incident whose whole log says that the cluster was down. On a busy machine, that also happens without a deed. */
    private final Set<Integer> loggedDown = new HashSet<>();

    @Test
    void noStatementIsFalseAndNineOfTenCausesAreRight(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary)
            throws Exception {
        Path root = Path.of(System.getProperty("incidents.folder", temporary.toString()));
        playMissing(root);
        int right = 0;
        for (int seed = 0; seed < COUNT; seed++) {
            right += judge(root.resolve("" + seed), new Random(seed)) ? 1 : 0;
        }

        System.out.println(right + " of " + COUNT + " incidents have the right causes. Missed: " + missed);
        assertThat(falsehoods).isEmpty();
        assertThat(right).isGreaterThanOrEqualTo(COUNT * 9 / 10);
    }

    private static void playMissing(Path root) throws Exception {
        try (ExecutorService players = Executors.newFixedThreadPool(AT_ONCE)) {
            List<Callable<Path>> plays = IntStream.range(0, COUNT)
                    .filter(seed -> !Files.exists(root.resolve("" + seed).resolve(RandomIncident.DEEDS)))
                    .<Callable<Path>>mapToObj(seed -> () -> {
                        RandomIncident.play(seed, root.resolve("" + seed));
                        return root;
                    })
                    .toList();
            for (Future<Path> play : players.invokeAll(plays)) {
                play.get();
            }
        }
    }

    /** Returns whether the story of all logs names the cause of every fault. */
    private boolean judge(Path folder, Random random) throws IOException {
        Deeds deeds = Deeds.read(folder.resolve(RandomIncident.DEEDS));
        Map<String, List<String>> logs = new TreeMap<>();
        for (Deeds.Deed server : deeds.all()) {
            logs.put(server.port() + ".log", Files.readAllLines(folder.resolve(server.port() + ".log")));
        }
        loggedDown.clear();
        deeds.all().stream()
                .map(Deeds.Deed::port)
                .filter(port -> Objects.requireNonNull(logs.get(port + ".log")).stream()
                        .anyMatch(line -> line.endsWith("Cluster state changed: fail")))
                .forEach(loggedDown::add);
        String name = "incident " + folder.getFileName();
        for (int i = 0; i < SELECTIONS; i++) {
            Map<String, List<String>> some = new TreeMap<>(logs);
            some.keySet().removeIf(any -> random.nextBoolean());
            check(name + " with " + some.keySet(), some, deeds);
            Map<String, List<String>> cut = new TreeMap<>(i % 2 == 0 ? logs : some);
            cut.replaceAll((file, lines) -> lines.subList(random.nextInt(lines.size()), lines.size()));
            check(
                    name + " with the last lines "
                            + cut.keySet().stream()
                                    .map(file -> file + "=" + cut.get(file).size())
                                    .toList(),
                    cut,
                    deeds);
        }
        List<Claim> claims = check(name, logs, deeds);
        List<Deeds.Deed> untold = deeds.all().stream()
                .filter(deed -> !isTold(deed, claims, deeds))
                .toList();
        untold.forEach(deed -> missed.add(name + ": " + deed.kind() + " " + deed.port()));
        return untold.isEmpty();
    }

    private List<Claim> check(String what, Map<String, List<String>> logs, Deeds deeds) {
        List<LogFile> files = new ArrayList<>();
        logs.forEach((name, lines) -> {
            files.add(new LogFile(name, ZoneId.systemDefault(), Instant.now()));
            lines.forEach(files.getLast()::add);
        });
        if (files.stream().allMatch(LogFile::isForeign)) {
            return List.of();
        }
        LogReport report = LogReading.read(what, files);
        List<Claim> claims = report.incidents().stream()
                .flatMap(incident -> incident.outcomes().stream())
                .flatMap(outcome -> Stream.of(List.of(outcome.result()), outcome.causes(), outcome.notes())
                        .flatMap(List::stream))
                .distinct()
                .toList();
        claims.stream().filter(claim -> !isTrue(claim, deeds)).forEach(claim -> falsehoods.add(what + ": " + claim));
        Disagreements.in(report).forEach(one -> falsehoods.add(what + ": " + one));
        // all servers share one clock
        report.gaps().stream()
                .filter(LogGap.ClockAhead.class::isInstance)
                .forEach(gap -> falsehoods.add(what + ": " + gap));
        return claims;
    }

    private static boolean isTold(Deeds.Deed deed, List<Claim> claims, Deeds deeds) {
        Set<Claim.Kind> right = switch (deed.kind()) {
            case KILLED -> Set.of(Claim.Kind.KILLED, Claim.Kind.VANISHED);
            case CRASHED -> Set.of(Claim.Kind.CRASHED);
            case SHUT_DOWN -> Set.of(Claim.Kind.SHUT_DOWN);
            case PAUSED -> Set.of(Claim.Kind.HUNG, Claim.Kind.HUNG_OR_CUT_OFF, Claim.Kind.VANISHED, Claim.Kind.TILT);
            case REQUESTED, FORCED, TAKEN_OVER, SENTINEL_REQUESTED ->
                Set.of(Claim.Kind.valueOf(deed.kind().name()));
            case DISK_FILLED -> Set.of(Claim.Kind.DISK_FULL);
            case MAJORITY_KILLED -> Set.of(Claim.Kind.NO_MAJORITY);
            default -> Set.of();
        };
        return right.isEmpty()
                || claims.stream()
                        .anyMatch(claim -> right.contains(claim.kind())
                                && (claim.kind() == Claim.Kind.NO_MAJORITY
                                        || deeds.portOf(claim.server()) == deed.port()));
    }

    private boolean isTrue(Claim claim, Deeds deeds) {
        int port = deeds.portOf(claim.server().split(", ", 2)[0]);
        boolean isAnyAway = deeds.all().stream().anyMatch(deed -> List.of(AWAY).contains(deed.kind()));
        boolean isBack = deeds.has(port, AWAY) && deeds.has(port, Deeds.Kind.CAME_BACK);
        boolean hasMajorityDied = deeds.all().stream().anyMatch(deed -> deed.kind() == Deeds.Kind.MAJORITY_KILLED);
        return switch (claim.kind()) {
            case UNKNOWN -> claim.server().isEmpty() || deeds.has(port, AWAY);
            case DATA_DROPPED, EMPTY_MASTER, RESTARTED_EMPTY ->
                deeds.has(port, Deeds.Kind.EMPTIED) && deeds.has(port, Deeds.Kind.LEADS);
            case EMPTY_COPY -> deeds.has(deeds.portOf(claim.other()), Deeds.Kind.EMPTIED);
            case FAILOVER -> deeds.has(port, Deeds.Kind.LEADS) && hasFollowed(port, claim.other(), deeds);
            case SENTINEL_ORDERED, PROMOTED_BY_CLIENT ->
                deeds.has(port, Deeds.Kind.LEADS) && deeds.has(port, Deeds.Kind.FOLLOWS);
            case STEPPED_DOWN, REPLACED_OR_EMPTIED ->
                deeds.has(port, Deeds.Kind.LEADS) && deeds.has(deeds.portOf(claim.other()), Deeds.Kind.LEADS);
            case MASTER_LOST -> deeds.has(port, AWAY) && deeds.has(port, Deeds.Kind.LEADS);
            case MASTER_WAS_DOWN -> isBack && deeds.has(port, Deeds.Kind.LEADS);
            case SERVER_WAS_DOWN, CAME_BACK -> isBack;
            case SERVER_LOST, BEGINNING_UNKNOWN -> deeds.has(port, AWAY);
            // a log can begin in the middle of a bug report
            case KILLED -> deeds.has(port, Deeds.Kind.KILLED, Deeds.Kind.CRASHED);
            case CRASHED, SHUT_DOWN, REQUESTED, FORCED, TAKEN_OVER, SENTINEL_REQUESTED ->
                deeds.has(port, Deeds.Kind.valueOf(claim.kind().name()));
            case NOT_RUNNING -> deeds.has(port, ENDED);
            case VANISHED -> deeds.has(port, Deeds.Kind.KILLED, Deeds.Kind.CRASHED, Deeds.Kind.PAUSED);
            case HUNG, HUNG_OR_CUT_OFF, TILT, SENTINEL_IDLE -> deeds.has(port, Deeds.Kind.PAUSED);
            case CANNOT_WRITE, DISK_FULL -> deeds.has(port, Deeds.Kind.DISK_FILLED);
            case NO_MAJORITY -> hasMajorityDied;
            case MINORITY_OR_SLOT -> hasMajorityDied || !isAnyAway && loggedDown.contains(port);
            case CLUSTER_WAS_DOWN -> loggedDown.contains(port);
            case DOWN_FOR, WRITES_STOPPED -> isAwayFor(claim.number(), port, deeds);
            case WRITES_STOPPED_AT_MOST -> isServedWithin(claim.number(), port, deeds);
            // these repeat what the server itself has logged
            case CLUSTER_STAYS_DOWN, NO_QUORUM, TOO_OLD, VOTE_DENIED -> port != 0 && isAnyAway;
            case ELECTION_SEEN, NO_TAKEOVER, NO_LEADER, NO_GOOD_REPLICA, TOO_FEW_VOTES -> port != 0;
            default -> false;
        };
    }

    /** Sentinels replace the master that they know, even if the replica has not followed it yet. */
    private static boolean hasFollowed(int port, String former, Deeds deeds) {
        int formerPort = deeds.portOf(former);
        boolean hasSentinels = deeds.all().stream()
                .filter(deed -> deed.kind() == Deeds.Kind.NAMED)
                .anyMatch(deed -> !deeds.has(deed.port(), Deeds.Kind.LEADS, Deeds.Kind.FOLLOWS));
        return deeds.of(port, Deeds.Kind.FOLLOWS)
                .anyMatch(was -> former.isEmpty()
                        || was.detail().equals("" + formerPort)
                        || hasSentinels && formerPort != port && deeds.has(formerPort, Deeds.Kind.LEADS));
    }

    /** Whether the process was down at least this long, once. */
    private static boolean isAwayFor(long micros, int port, Deeds deeds) {
        return micros >= 0
                && deeds.of(port, ENDED)
                        .anyMatch(end -> deeds.of(port, Deeds.Kind.CAME_BACK)
                                .noneMatch(back -> back.micros() > end.micros()
                                        && back.micros() + TOLERANCE_MICROS < end.micros() + micros));
    }

    /** Whether the process ended, and it was back or a server was seen to lead within this time, once. */
    private static boolean isServedWithin(long micros, int port, Deeds deeds) {
        return deeds.of(port, Deeds.Kind.KILLED, Deeds.Kind.SHUT_DOWN, Deeds.Kind.EXITED)
                .anyMatch(end -> deeds.all().stream()
                                // by their order, because two deeds can have the same millisecond
                                .dropWhile(deed -> !deed.equals(end))
                                .filter(deed -> deed.kind() == Deeds.Kind.LEADS
                                        || deed.kind() == Deeds.Kind.CAME_BACK && deed.port() == port)
                                .mapToLong(Deeds.Deed::micros)
                                .findFirst()
                                // the test does not look at the servers after its last deed
                                .orElse(end.micros())
                        <= end.micros() + micros + TOLERANCE_MICROS);
    }
}
