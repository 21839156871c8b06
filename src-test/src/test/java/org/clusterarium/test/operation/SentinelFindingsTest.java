package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.test.server.WatchedGroup;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Signals;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What keeps Sentinels from a failover is provoked on real servers and found; a healthy deployment of any version has no findings. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("nightly")
class SentinelFindingsTest {
    private static final String NAME = WatchedGroup.NAME;

    @BeforeAll
    static void everyHostNeedsAnAddress() {
        Tools.needThat(
                System.getProperty("os.name").startsWith("Linux"), "only Linux has all addresses of 127.0.0.0/8");
    }

    @Test
    void wrongSettingsAreFound(@TempDir Path folder) {
        try (WatchedGroup group = new WatchedGroup(Kind.REDIS_SERVER, folder);
                Doctor doctor = new Doctor(group, folder)) {
            assertThat(doctor.findings(1)).isEmpty();

            group.sentinel(1, "SENTINEL", "SET", NAME, "quorum", "3");
            group.server(1, "CONFIG", "SET", "appendonly", "no");
            group.server(2, "CONFIG", "SET", "replica-priority", "0");
            group.server(3, "CONFIG", "SET", "replica-priority", "0");
            group.sentinels("SENTINEL", "MONITOR", "other", WatchedGroup.address(1), "" + group.port(), "2");
            doctor.awaitFindings("SentinelSettingsDiffer", "RestartsEmpty", "NoFitReplica", "WatchedTwice");

            group.sentinels("SENTINEL", "REMOVE", "other");
            group.sentinel(1, "SENTINEL", "SET", NAME, "quorum", "2");
            group.server(1, "CONFIG", "SET", "appendonly", "yes");
            group.server(2, "CONFIG", "SET", "replica-priority", "100");
            group.server(3, "CONFIG", "SET", "replica-priority", "100");
            doctor.awaitHealth();

            group.server(3, "CONFIG", "SET", "replica-announce-ip", "127.0.0.99");
            group.server(3, "REPLICAOF", "NO", "ONE");
            group.server(3, "REPLICAOF", WatchedGroup.address(1), "" + group.port());
            doctor.awaitFindings("OutOfSentinelsReach");
        }
    }

    @Test
    void missingRightsAreFound(@TempDir Path folder) {
        try (WatchedGroup group = new WatchedGroup(Kind.VALKEY_9, folder);
                Doctor doctor = new Doctor(group, folder)) {
            assertThat(doctor.findings(1)).isEmpty();

            group.server(2, "ACL", "SETUSER", "default", "-slaveof");
            assertThat(doctor.findings(1)).containsExactly("SentinelRightsMissing");
            group.server(3, "ACL", "SETUSER", "default", "-slaveof");
            assertThat(doctor.program
                            .run(
                                    "sim",
                                    "forecast",
                                    "--from",
                                    group.sentinelAddress(1),
                                    "--kill",
                                    WatchedGroup.address(1),
                                    "--runs",
                                    "1")
                            .output())
                    .contains("lack the rights to promote");
            group.server(3, "ACL", "SETUSER", "default", "+slaveof");
            group.server(2, "ACL", "SETUSER", "default", "-acl|dryrun");
            assertThat(doctor.findings(1)).containsExactly("SentinelRightsHidden");
            group.server(3, "ACL", "SETUSER", "default", "-acl|dryrun");
            assertThat(doctor.program
                            .run("sentinel", "check", group.sentinelAddress(1))
                            .output())
                    .contains("if the Sentinels have the rights there", "A failover could not be checked")
                    .doesNotContain("Would fail over: yes");
            assertThat(doctor.program
                            .run("sentinel", "failover", group.sentinelAddress(1), "--dry-run")
                            .output())
                    .contains("cannot check whether the Sentinels have the rights to promote");
            group.server(3, "ACL", "SETUSER", "default", "+acl|dryrun");
            group.server(2, "ACL", "SETUSER", "default", "+acl|dryrun", "-client|list");
            assertThat(doctor.findings(1)).containsExactly("SentinelRightsHidden");
            group.server(2, "ACL", "SETUSER", "default", "+client|list", "+slaveof");

            // Sentinels hear of each other through the servers
            for (int host = 1; host <= 3; host++) {
                group.server(host, "ACL", "SETUSER", "default", "-publish");
            }
            group.startSentinel(4, "");
            assertThat(doctor.findings(1, group.sentinelAddress(4))).contains("SentinelUnknown");
            for (int host = 1; host <= 3; host++) {
                group.server(host, "ACL", "SETUSER", "default", "+publish");
            }

            group.server(3, "ACL", "SETUSER", "default", "-info");
            group.server(2, "ACL", "SETUSER", "default", "-ping");
            group.sentinel(3, "ACL", "SETUSER", "default", "-ping");
            group.sentinel(2, "ACL", "SETUSER", "default", "-sentinel|masters");
            doctor.awaitFindings("RefusesSentinels", "SentinelRefusesOthers", "SentinelSilent");

            group.server(2, "ACL", "SETUSER", "default", "+ping");
            group.sentinel(3, "ACL", "SETUSER", "default", "+ping");
            group.sentinel(2, "ACL", "SETUSER", "default", "+sentinel|masters");
            group.startServer(1, group.otherPort(), "");
            group.sentinel(3, "SENTINEL", "REMOVE", NAME);
            group.sentinel(3, "SENTINEL", "MONITOR", NAME, WatchedGroup.address(1), "" + group.otherPort(), "2");
            doctor.awaitFindings("NameUsedTwice");
            group.server(2, "REPLICAOF", WatchedGroup.address(1), "" + group.otherPort());
            doctor.awaitFindings("FollowsOutsider");
            doctor.awaitFindings("HidesInfoFromSentinels");
        }
    }

    @Test
    void missingSentinelsAndServersAreFound(@TempDir Path folder) throws IOException {
        try (WatchedGroup group = new WatchedGroup(Kind.REDIS_8, folder);
                Doctor doctor = new Doctor(group, folder)) {
            assertThat(doctor.findings(1)).isEmpty();

            group.sentinels("SENTINEL", "SET", NAME, "down-after-milliseconds", "40000");
            Signals.suspend(group.process(0));
            doctor.awaitFindings("WatchedMasterDown");
            Signals.proceed(group.process(0));
            group.sentinels("SENTINEL", "SET", NAME, "down-after-milliseconds", "3000");

            group.startSentinel(4, "");
            doctor.awaitFindings("EvenSentinels");
            group.sentinel(3, "SENTINEL", "REMOVE", NAME);
            doctor.awaitFindings("SentinelIdle");
            WatchedGroup.kill(group.sentinelProcess(3));
            WatchedGroup.kill(group.process(6));
            doctor.awaitFindings("SentinelDead", "NoSentinelMajority");
            group.sentinel(1, "SENTINEL", "SET", NAME, "quorum", "3");
            doctor.awaitFindings("NoSentinelQuorum");
            WatchedGroup.kill(group.sentinelProcess(2));
            group.sentinel(1, "SENTINEL", "RESET", NAME);
            doctor.awaitFindings("QuorumTooHigh");
            group.sentinel(1, "SENTINEL", "SET", NAME, "quorum", "1");
            doctor.awaitFindings("FewSentinels");

            Files.move(group.sentinelHome(1), folder.resolve("gone"));
            assertThat(doctor.findings(1, "--files")).contains("SentinelFileUnwritable");
            Files.move(folder.resolve("gone"), group.sentinelHome(1));
            group.startSentinel(2, "sentinel myid " + group.sentinel(1, "SENTINEL", "MYID") + "\n");
            assertThat(doctor.findings(1, group.sentinelAddress(2))).contains("SentinelIdTwice");
            // also from one address, although the two never list each other
            doctor.awaitFindings("SentinelIdTwice");
            Signals.suspend(group.sentinelProcess(1));
            assertThat(doctor.findings(2)).isNotEmpty();
            Signals.proceed(group.sentinelProcess(1));
            doctor.awaitFindings("SentinelInTilt");
        }
    }

    /** What the program finds, read from {@code sentinel check --json}. */
    private static final class Doctor implements AutoCloseable {
        private static final Pattern FOUND = Pattern.compile("\"kind\":\"(\\w+)\",\"text\":");
        private static final int TIMEOUT_SECONDS = 90;

        private final WatchedGroup group;
        private final WarmProgram program;

        Doctor(WatchedGroup group, Path folder) {
            this.group = group;
            this.program = new WarmProgram(new Program(folder));
        }

        /** Of the program that is given the Sentinel of a host, and others. */
        Set<String> findings(int host, String... options) {
            List<String> words = new ArrayList<>(List.of("sentinel", "check", group.sentinelAddress(host), "--json"));
            words.addAll(List.of(options));
            Outcome outcome = program.run(words.toArray(String[]::new));
            assertThat(outcome.output()).contains("\"findings\":");
            Set<String> kinds = new TreeSet<>();
            Matcher found = FOUND.matcher(outcome.output());
            while (found.find()) {
                kinds.add(found.group(1));
            }
            return kinds;
        }

        /** Waits until all these are found, among others. */
        void awaitFindings(String... expected) {
            await(String.join(", ", expected), found -> found.containsAll(List.of(expected)));
        }

        /** Waits until nothing is found any more. */
        void awaitHealth() {
            await("no finding", Set::isEmpty);
        }

        private void await(String what, Predicate<Set<String>> wanted) {
            StringBuilder seen = new StringBuilder();
            Await.until(
                    what,
                    TIMEOUT_SECONDS,
                    () -> {
                        Set<String> found = findings(1);
                        seen.append(found).append('\n');
                        return wanted.test(found);
                    },
                    seen::toString);
        }

        @Override
        public void close() {
            program.close();
        }
    }
}
