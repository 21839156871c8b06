package org.clusterarium.app.engine.monitor.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.Verdict;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.Latencies;
import org.clusterarium.model.health.Monitor;
import org.clusterarium.model.health.SurveyResult;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.watch.SharedSurveys;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.chaos.MomentWriter;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.topology.TopologyViewModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Outages that polls alone do not show, or that look worse than they are. */
@Tag("nightly")
class WatchedOutagesTest {
    @TempDir
    private Path journals;

    private RemoteSession open(RedisProcess seed) {
        return open(seed, journals);
    }

    static RemoteSession open(RedisProcess seed, Path journals) {
        RemoteSession session = watch(seed, journals);
        Await.until("a server answers", () -> Monitor.isAnswering(session.latest()));
        return session;
    }

    static RemoteSession watch(RedisProcess seed, Path journals) {
        return watch(ConnectionSettings.to("test", List.of(seed.address())), journals);
    }

    private static RemoteSession watch(ConnectionSettings settings, Path journals) {
        return Sessions.watch(
                settings,
                SecretSupplier.NONE,
                Optional.empty(),
                Tunnel.NONE,
                Audits.inTemporaryFolder(settings),
                Optional.of(access -> OperationService.on(access, journals)));
    }

    /** Surveys the servers as a monitor does, and returns the findings. */
    static List<Finding> findings(RemoteSession session) {
        HealthJudge judge = new HealthJudge();
        survey(session, judge);
        return judge.diagnose(session.latest(), session, true, Map.of()).findings();
    }

    static void survey(RemoteSession session, HealthJudge judge) {
        DeploymentSnapshot then = session.latest();
        SharedSurveys.Run run =
                session.surveys().orElseThrow().start(session.inspection().orElseThrow(), then, false);
        judge.acceptSurvey(then, SurveyResult.of(run.result().join(), false, List.of()));
    }

    @Test
    void theFirstSurveyKnowsTheSentinelsAlthoughTheServersHaveAnsweredFirst() {
        try (TestDeployment group =
                TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1)) {
            RedisProcess sentinel = group.sentinels().getFirst();
            ConnectionSettings saved =
                    ConnectionSettings.to("test", List.of(sentinel.address())).withLastKnown(group.addresses());
            try (RemoteSession session = watch(saved, journals)) {
                assertThat(ResetSentinelsTest.picture(session)
                                .watching()
                                .reports()
                                .answering())
                        .hasSize(1);
            }
        }
    }

    @Test
    void aPausedMasterBesideItsSuccessorIsASplitBrainOnlyAfterItsPause() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(pair.server(0))) {
            NodeId old = AddressId.of(pair.server(0).address());
            Await.until(
                    "both answer",
                    () -> session.latest().answers(AddressId.of(pair.server(1).address())));
            pair.send(0, "CLIENT", "PAUSE", "600000", "WRITE");
            pair.send(1, "REPLICAOF", "NO", "ONE");
            Await.until(
                    "there are two masters, and one is paused",
                    () -> session.latest().topology().masters().size() == 2
                            && session.latest().isPaused(old));

            assertThat(findings(session)).noneMatch(ReplicationFinding.SplitMasters.class::isInstance);

            pair.send(0, "CLIENT", "UNPAUSE");
            Await.until("the pause has ended", () -> !session.latest().isPaused(old));
            Await.until(
                    "further answers prove the split brain",
                    () -> findings(session).stream().anyMatch(ReplicationFinding.SplitMasters.class::isInstance));
        }
    }

    @Test
    void aMasterThatTheSentinelsNoLongerWatchIsNoRivalOfTheOthers() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1);
                RedisProcess other = RedisProcess.start();
                RemoteSession session = open(group.sentinels().getFirst())) {
            RedisProcess sentinel = group.sentinels().getFirst();
            NodeId id = AddressId.of(other.address());
            sentinel.send(
                    "SENTINEL",
                    "MONITOR",
                    "other",
                    "127.0.0.1",
                    Integer.toString(other.address().port()),
                    "1");
            Await.until("it is shown", () -> session.latest().answers(id));

            sentinel.send("SENTINEL", "REMOVE", "other");

            Await.until("it is gone", () -> session.latest().topology().node(id).isEmpty());
            assertThat(findings(session)).noneMatch(finding -> finding.state() == HealthState.OUTAGE);
        }
    }

    @Test
    void aStrangerAmongTheLastKnownServersIsNoSplitBrain() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1);
                RedisProcess other = RedisProcess.start()) {
            ConnectionSettings saved = ConnectionSettings.to(
                            "test", List.of(group.sentinels().getFirst().address()))
                    .withLastKnown(List.of(other.address()));
            try (RemoteSession session = watch(saved, journals)) {
                Await.until(
                        "the polls count two masters",
                        () -> session.latest().topology().masters().stream()
                                        .filter(master -> session.latest().answers(master.id()))
                                        .count()
                                == 2);

                assertThat(session.latest().rivals()).isEmpty();
                assertThat(findings(session)).noneMatch(ReplicationFinding.SplitMasters.class::isInstance);
            }
        }
    }

    @Test
    void aWritePauseThatInfoDoesNotShowReachesTheSnapshots() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server)) {
            server.send("CLIENT", "PAUSE", "600000", "WRITE");
            Await.until(
                    "a survey finds the pause",
                    () -> findings(session).stream().anyMatch(ServiceFinding.ClientsPaused.class::isInstance));
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.PAUSED));

            server.send("CLIENT", "UNPAUSE");
            Await.until(
                    "it is gone",
                    () -> findings(session).stream().noneMatch(ServiceFinding.ClientsPaused.class::isInstance));
            assertThat(session.latest().refusals()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7"})
    void aMasterOnWhichNoUserMayWriteIsAnOutage(TestServer version) {
        try (TestDeployment single = TestDeployment.replicated(version, 0);
                RemoteSession session = open(single.server(0))) {
            RedisProcess server = single.server(0);
            findings(session);
            server.send("ACL", "SETUSER", "default", "-@write");
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.ACL));
            assertThat(findings(session)).anyMatch(ServiceFinding.AclRefusesWrites.class::isInstance);

            server.send("ACL", "SETUSER", "queue", "on", "nopass", "~*", "+lpush");
            Await.until("one user may write", () -> session.latest().refusals().isEmpty());
            assertThat(findings(session)).noneMatch(ServiceFinding.AclRefusesWrites.class::isInstance);
        }
    }

    @Test
    void aMasterThatRefusesAllWritesOfItsOnlyWriterIsAnOutageUntilItAcceptsOne() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server)) {
            findings(session);
            server.send("ACL", "SETUSER", "admin", "on", "nopass", "~*", "+@all");
            server.send("ACL", "SETUSER", "default", "-set");
            Await.until("a snapshot has it", () -> {
                server.send("SET", "cart", "lamp");
                return session.latest().refusals().containsValue(WriteObstacle.ACL);
            });

            Await.until("another command writes", () -> {
                server.send("SET", "cart", "lamp");
                server.send("INCR", "visits");
                return session.latest().refusals().isEmpty();
            });
        }
    }

    @Test
    void aMasterThatRunsAScriptIsBusyAndNotGoneAndTheConsoleCanKillTheScript() throws IOException {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1, "--lua-time-limit", "100");
                RemoteSession session = open(pair.server(0));
                Socket client = new Socket(
                        pair.server(0).address().host(),
                        pair.server(0).address().port())) {
            Await.until(
                    "both are known", () -> session.latest().topology().nodes().size() == 2);
            client.getOutputStream().write("EVAL 'while true do end' 0\r\n".getBytes(StandardCharsets.US_ASCII));
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.BUSY));
            assertThat(findings(session))
                    .anyMatch(ServiceFinding.RefusesCommands.class::isInstance)
                    .noneMatch(ServiceFinding.NoMaster.class::isInstance);
            assertThat(Verdict.of(ConnectionMode.OPERATE, NodeCommand.of("SCRIPT", "KILL"), Set.of()))
                    .as("a busy server cannot describe its commands")
                    .isEqualTo(Verdict.ASK);

            pair.send(0, "SCRIPT", "KILL");
            Await.until("it is over", () -> session.latest().refusals().isEmpty());
        }
    }

    @Test
    void aMasterThatRefusesTheLoginIsNotGone() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(pair.server(0))) {
            NodeId master = AddressId.of(pair.server(0).address());
            NodeId replica = AddressId.of(pair.server(1).address());
            Await.until("both answer", () -> session.latest().answers(replica));

            pair.send(0, "ACL", "SETUSER", "default", "off");
            pair.send(0, "CLIENT", "KILL", "USER", "default");
            Await.until(
                    "the login is refused",
                    () -> session.latest().refusesLogin(master)
                            && !session.latest().nodes().get(replica).masterLinkUp());

            assertThat(findings(session))
                    .contains(new MembershipFinding.NotAsked(master))
                    .noneMatch(ServiceFinding.NoMaster.class::isInstance)
                    .noneMatch(MembershipFinding.NodeFailed.class::isInstance);
        }
    }

    @Test
    void aSurveyThatHasMissedTheMasterDoesNotHideItsRisks() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(pair.server(0))) {
            NodeId master = AddressId.of(pair.server(0).address());
            Await.until(
                    "both are known", () -> session.latest().topology().nodes().size() == 2);
            HealthJudge judge = new HealthJudge();
            survey(session, judge);
            pair.server(0).kill();
            Await.until("the master is gone", () -> !session.latest().answers(master));
            survey(session, judge);
            pair.server(0).startAgain();
            Await.until("it is back", () -> session.latest().answers(master));

            assertThat(judge.diagnose(session.latest(), session, true, Map.of()).findings())
                    .contains(new ReplicationFinding.NoAutomaticFailover(master));
        }
    }

    @Test
    void aHangingMasterOutsideAClusterCanBeReplacedBeforeItsReplicaHasLostIt() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(pair.server(0))) {
            Await.until(
                    "the replica answers",
                    () -> session.latest().answers(AddressId.of(pair.server(1).address())));
            pair.server(0).pause();
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            ClusterPicture picture = operations
                    .inspection()
                    .survey(Set.of())
                    .toCompletableFuture()
                    .join()
                    .picture();

            Plan plan = FailoverPlanner.plan(
                    picture,
                    new FailoverPlanner.FailoverRequest(
                            AddressId.of(pair.server(0).address()), Optional.empty(), true));
            operations.start(plan, OperationPace.FULL).toCompletableFuture().join();

            Await.until(
                    "it is done",
                    60,
                    () -> operations.current().orElseThrow().state().phase() == OperationState.OperationPhase.DONE);
            assertThat(pair.send(1, "SET", "cart", "lamp").isOk()).isTrue();
            pair.server(0).kill();
        }
    }

    @Test
    void sentinelsAreAskedAgainAfterTheWholeGroupHasHung() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1);
                RemoteSession session = open(group.sentinels().getFirst())) {
            Await.until(
                    "the Sentinel answers",
                    () -> !session.latest().sentinels().answering().isEmpty());
            List<RedisProcess> all = Stream.concat(group.servers().stream(), group.sentinels().stream())
                    .toList();

            all.forEach(RedisProcess::pause);
            long frozenMicros = session.nowMicros();
            // the next search for Sentinels is due after 15 s, and finds no server that answers
            Await.until("a search has failed", 60, () -> session.latest().timeMicros() > frozenMicros + 22_000_000);
            assertThat(session.latest().sentinels().answering()).isEmpty();
            RedisProcess.resumeAll(all);

            Await.until(
                    "the Sentinel answers again",
                    () -> !session.latest().sentinels().answering().isEmpty());
        }
    }

    @Test
    void aReplacedMasterThatCannotSaveIsNeitherAnOutageNorASplitBrain() throws IOException {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1);
                RemoteSession session = open(group.sentinels().getFirst())) {
            RedisProcess old = group.server(0);
            Path snapshot = old.folder().resolve("dump.rdb");
            Files.deleteIfExists(snapshot);
            Files.createDirectory(snapshot);
            old.send("CONFIG", "SET", "save", "3600 1");
            old.send("BGSAVE");
            Await.until(
                    "the Sentinel has replaced the master",
                    60,
                    () -> session.latest()
                            .topology()
                            .node(AddressId.of(old.address()))
                            .filter(session.latest().sentinels()::haveReplaced)
                            .isPresent());

            List<Finding> findings = findings(session);

            assertThat(findings)
                    .anyMatch(ServiceFinding.DiskRefused.class::isInstance)
                    .noneMatch(finding -> finding.state() == HealthState.OUTAGE);
            MomentViewModel moment = new MomentViewModel();
            moment.deployment().set(Optional.of(session));
            LiveScene scene = new TopologyViewModel(moment, new SelectionViewModel())
                    .scene(new Viewport(920, 420, Locale.ENGLISH, false, false));
            assertThat(scene.actor(AddressId.of(old.address()))
                            .orElseThrow()
                            .note()
                            .text())
                    .as("the picture still marks it")
                    .isEqualTo("cannot save");
        }
    }

    @Test
    void whatTheSentinelsHaveForgottenLeavesThePicture() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 2).withSentinels(TestServer.REDIS_7, 2);
                RemoteSession session = open(group.sentinels().getFirst())) {
            Await.until(
                    "all are known",
                    () -> session.latest().topology().nodes().size() == 3
                            && session.latest().sentinels().answering().size() == 2);
            group.server(2).kill();
            group.sentinels().getLast().kill();
            Await.until(
                    "both are silent",
                    () -> !session.latest().answers(AddressId.of(group.server(2).address()))
                            && session.latest().sentinels().answering().size() == 1);
            assertThat(session.latest().sentinels().all()).hasSize(2);

            group.sentinels().getFirst().send("SENTINEL", "RESET", "*");

            Await.until(
                    "both are gone",
                    () -> session.latest().topology().nodes().size() == 2
                            && session.latest().sentinels().all().size() == 1);
            assertThat(session.troubles()).isEmpty();
            assertThat(findings(session)).noneMatch(finding -> finding.state() == HealthState.UNKNOWN);
        }
    }

    @Test
    void aPauseOfRedis62IsFoundWithoutAScript() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_6_2, 1);
                RemoteSession session = open(pair.server(0))) {
            RedisProcess master = pair.server(0);
            master.send("CLIENT", "PAUSE", "600000", "WRITE");
            Await.until("it is found", () -> session.latest().refusals().containsValue(WriteObstacle.PAUSED));
            master.send("CLIENT", "UNPAUSE");
            Await.until("it is gone", () -> session.latest().refusals().isEmpty());

            assertThat(master.ask("INFO", "commandstats")).doesNotContain("cmdstat_eval");
        }
    }

    @Test
    void aPauseGoesOnWhenAWaitingClientGivesUp() throws IOException {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(pair.server(0))) {
            RedisProcess master = pair.server(0);
            NodeId id = AddressId.of(master.address());
            BooleanSupplier hasWaitingClient =
                    () -> session.latest().nodes().get(id).obstacles().contains(WriteObstacle.CLIENTS_WAIT);
            master.send("SET", "cart", "lamp");
            master.send("CLIENT", "PAUSE", "600000", "WRITE");
            try (Socket client =
                    new Socket(master.address().host(), master.address().port())) {
                client.getOutputStream().write("SET cart desk\r\n".getBytes(StandardCharsets.US_ASCII));
                Await.until("the client waits", hasWaitingClient);
                Await.until(
                        "a survey finds the pause",
                        () -> findings(session).stream().anyMatch(ServiceFinding.ClientsPaused.class::isInstance));
                Await.until(
                        "a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.PAUSED));
            }

            Await.until("the client is gone", () -> !hasWaitingClient.getAsBoolean());
            master.send("CONFIG", "SET", "repl-ping-replica-period", "1");
            long offset = session.latest().nodes().get(id).replicationOffset();
            Await.until(
                    "the master has pinged its replica",
                    () -> session.latest().nodes().get(id).replicationOffset() > offset);

            assertThat(session.latest().refusals()).containsValue(WriteObstacle.PAUSED);
            master.send("CLIENT", "UNPAUSE");
        }
    }

    @Test
    void aFailedSnapshotReachesTheSnapshotsOnlyWhileItStopsWrites() throws IOException {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server)) {
            Path snapshot = server.folder().resolve("dump.rdb");
            Files.deleteIfExists(snapshot);
            Files.createDirectory(snapshot);
            server.send("CONFIG", "SET", "save", "3600 1");
            server.send("BGSAVE");
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.MISCONF));
            HealthJudge judge = new HealthJudge();
            NodeId id = AddressId.of(server.address());
            assertThat(judge.diagnose(session.latest(), session, true, Map.of()).findings())
                    .contains(new ServiceFinding.DiskRefused(id, true));

            // no survey follows these changes
            server.send("CONFIG", "SET", "stop-writes-on-bgsave-error", "no");
            Await.until("it is gone", () -> session.latest().refusals().isEmpty());
            assertThat(judge.diagnose(session.latest(), session, true, Map.of()).findings())
                    .contains(new ServiceFinding.DiskRefused(id, false));

            server.send("CONFIG", "SET", "stop-writes-on-bgsave-error", "yes");
            Await.until("it is back", () -> session.latest().refusals().containsValue(WriteObstacle.MISCONF));

            server.send("CONFIG", "SET", "save", "");
            Await.until("it is gone again", () -> session.latest().refusals().isEmpty());
        }
    }

    @Test
    void theMasterOfAPairProvesTheDeathOfItsReplica() {
        try (TestDeployment pair = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(pair.server(0))) {
            NodeId replica = AddressId.of(pair.server(1).address());
            Await.until("the replica is known", () -> session.latest().answers(replica));

            pair.server(1).kill();

            Await.until("it is silent", () -> !session.latest().answers(replica));
            assertThat(findings(session))
                    .contains(new MembershipFinding.NodeFailed(
                            replica, List.of(AddressId.of(pair.server(0).address()))))
                    .noneMatch(finding -> finding.state() == HealthState.UNKNOWN);
        }
    }

    @Test
    void theMasterOfAMistypedReplicaofIsForgottenAfterTheRepair() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server)) {
            server.send("REPLICAOF", "127.0.0.1", Integer.toString(FreePorts.next(1)));
            Await.until(
                    "the master is listed",
                    () -> session.latest().topology().nodes().size() == 2);

            server.send("REPLICAOF", "NO", "ONE");

            Await.until("it is gone", () -> session.latest().topology().nodes().size() == 1);
            assertThat(findings(session)).noneMatch(finding -> finding.state() == HealthState.UNKNOWN);
        }
    }

    @Test
    void aQuickRestartWithoutDataIsToldInTheStoryAndAboveThePicture() {
        try (RedisProcess server = RedisProcess.start("--save", "");
                RemoteSession session = open(server)) {
            NodeId id = AddressId.of(server.address());
            server.send("MSET", "cart", "lamp", "user", "ada");
            Await.until(
                    "the keys are seen", () -> session.latest().nodes().get(id).keys() == 2);

            server.kill();
            server.startAgain();

            Await.until(
                    "the loss is told",
                    () -> new MomentWriter(Locale.ENGLISH)
                            .write(session.timeline(), session.nowMicros())
                            .now()
                            .contains("came back with 0 of its 2 keys."));
            assertThat(findings(session)).contains(new ReplicationFinding.MasterLostKeys(id, 0, 2, false));
        }
    }

    @Test
    void aHangingSentinelDoesNotHoldUpTheReportsOfTheOthers() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 2);
                ServerGateway gateway = new ServerGateway(
                        ConnectionMode.OBSERVE,
                        SecretSupplier.NONE,
                        GatewayLimits.DEFAULT.withCommandTimeout(Duration.ofMinutes(10)))) {
            SentinelSurvey survey =
                    new SentinelSurvey(gateway, gateway::routes, Optional.empty(), Time.realWith(() -> 0L));
            RedisProcess hanging = group.sentinels().getLast();
            SentinelReports before = new SentinelReports(
                    List.of(SentinelReports.SentinelReport.silent(hanging.address(), Optional.empty())));
            hanging.pause();

            SentinelReports during =
                    survey.of(List.of(group.sentinels().getFirst().address()), before);
            hanging.resume();

            assertThat(during.answering()).hasSize(1);
            Await.until(
                    "it answers again",
                    () -> survey.of(List.of(), during).answering().size() == 2);
        }
    }

    @Test
    void aPauseForWhichNoClientWaitsIsSeenFromStartToEndWithoutASurvey() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server)) {
            assertThat(session.latest().refusals()).isEmpty();

            server.send("CLIENT", "PAUSE", "600000", "WRITE");
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.PAUSED));
            server.send("CLIENT", "UNPAUSE");

            Await.until("it is gone", () -> session.latest().refusals().isEmpty());
        }
    }

    @Test
    void theProbesOfAPauseDoNotCountAsLateAnswers() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server)) {
            server.send("CLIENT", "PAUSE", "600000", "WRITE");
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.PAUSED));
            List<CommandLog.Entry> probes = session.commandLog().latest(true).stream()
                    .filter(entry -> entry.watching() && entry.line().contains("EVAL"))
                    .toList();
            server.send("CLIENT", "UNPAUSE");
            CommandLog onlyProbes = withPolls -> probes;
            Latencies latencies = new Latencies();

            latencies.update(onlyProbes, session.latest().topology(), session.nowMicros());

            assertThat(probes).isNotEmpty();
            assertThat(latencies.latest()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7"})
    void aNewPasswordIsSeenAlthoughTheOpenConnectionsStillWork(TestServer version) {
        try (TestDeployment single = TestDeployment.replicated(version, 0);
                RemoteSession session = open(single.server(0))) {
            single.server(0).send("CONFIG", "SET", "requirepass", "another");

            Await.until(
                    "the login is refused",
                    () -> session.loginTrouble().isPresent() && !Monitor.isAnswering(session.latest()));
        }
    }

    @Test
    void aProbeForAPauseIsNoSignOfAnotherPause() {
        try (TestDeployment single = TestDeployment.replicated(TestServer.REDIS_6_2, 0);
                RemoteSession session = open(single.server(0))) {
            Await.until("the counts were read several times", () -> polls(session, "INFO commandstats") >= 7);

            assertThat(polls(session, "SCRIPT EXISTS")).isBetween(1L, 2L);
        }
    }

    private static long polls(RemoteSession session, String command) {
        return session.commandLog().latest(true).stream()
                .filter(entry -> entry.line().contains(command))
                .count();
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7"})
    void aMasterOnWhichNoUserHasKeysIsAnOutage(TestServer version) {
        try (TestDeployment single = TestDeployment.replicated(version, 0);
                RemoteSession session = open(single.server(0))) {
            findings(session);
            single.server(0).send("ACL", "SETUSER", "default", "resetkeys");
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.ACL));

            single.server(0).send("ACL", "SETUSER", "default", "~cart:*");
            Await.until(
                    "some keys may be written",
                    () -> session.latest().refusals().isEmpty());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_6_2", "REDIS_7", "VALKEY_9"})
    void aMasterOnWhichNoUserMayReadIsAnOutage(TestServer version) {
        try (TestDeployment single = TestDeployment.replicated(version, 0);
                RemoteSession session = open(single.server(0))) {
            assertThat(findings(session)).noneMatch(ServiceFinding.AclRefusesReads.class::isInstance);
            single.server(0).send("ACL", "SETUSER", "default", "-@read");
            Await.until(
                    "it is found",
                    10,
                    () -> findings(session).stream().anyMatch(ServiceFinding.AclRefusesReads.class::isInstance));

            single.server(0).send("ACL", "SETUSER", "default", "+get");
            Await.until(
                    "it is gone",
                    () -> findings(session).stream().noneMatch(ServiceFinding.AclRefusesReads.class::isInstance));
        }
    }

    @Test
    void aFullMasterThatHangsDoesNotAcceptWritesAgain() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server)) {
            server.send("CONFIG", "SET", "maxmemory", "1");
            Await.until("a snapshot has it", () -> session.latest().refusals().containsValue(WriteObstacle.MEMORY));
            server.pause();
            Await.until(
                    "it is silent",
                    () -> !Monitor.isAnswering(session.latest())
                            && session.latest().refusals().isEmpty());

            assertThat(FailoverStory.latest(session.timeline(), session.nowMicros())
                            .orElseThrow()
                            .steps())
                    .noneMatch(step ->
                            step.kind() == StoryKind.ACCEPTS && step.subject().isPresent());
        }
    }
}
