package org.clusterarium.app.engine.monitor.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.monitor.remote.WatchedOutagesTest.findings;
import static org.clusterarium.app.engine.monitor.remote.WatchedOutagesTest.open;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.Situation;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.MisplacedKeys;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStaleness;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.clusterarium.views.timeline.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that take over without the keys or the rights of their master. */
@Tag("nightly")
class UnfitSuccessorTest {
    private static final String SLOT_OF_FOO = Integer.toString(HashSlot.of("foo".getBytes(StandardCharsets.UTF_8)));
    private static final int KEYS = 50;

    @TempDir
    private Path journals;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "VALKEY_9"})
    void theOldMasterIsNamedAsTheLastCopyUntilItHasSynced(TestServer version) {
        try (TestDeployment group = TestDeployment.replicated(version, 1);
                RemoteSession session = open(group.server(0), journals)) {
            RedisProcess old = group.server(0);
            RedisProcess empty = group.server(1);
            emptyTheReplica(old, empty, session);
            Finding lastCopy = new ReplicationFinding.LastCopy(id(old), KEYS, id(empty));

            old.pause();
            Await.until("the master is silent", () -> !session.latest().answers(id(old)));
            empty.send("REPLICAOF", "NO", "ONE");
            Await.until("the silent master is named", () -> findings(session).contains(lastCopy));
            assertThat(FailoverStory.latest(session.timeline(), session.nowMicros())
                            .orElseThrow()
                            .steps())
                    .anyMatch(step -> step.kind() == StoryKind.PROMOTED_EMPTY && step.needed() == KEYS);

            assertThat(findings(session)).contains(new ReplicationFinding.MasterLostKeys(id(empty), 0, KEYS, true));

            old.resume();
            old.send("CONFIG", "SET", "masterauth", "wrong");
            old.send(
                    "REPLICAOF",
                    empty.address().host(),
                    Integer.toString(empty.address().port()));
            Await.until("it is a replica", () -> session.latest().topology().follows(id(old), id(empty)));
            assertThat(findings(session)).containsOnlyOnce(lastCopy);
            try (RemoteSession later = open(old, journals)) {
                Await.until(
                        "a new connection names it too", () -> findings(later).contains(lastCopy));
            }

            old.send("CONFIG", "SET", "masterauth", "");
            Await.until(
                    "its keys are gone",
                    () -> findings(session).stream().noneMatch(ReplicationFinding.LastCopy.class::isInstance));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_8_6"})
    void aReplicaThatTakesOverWithoutTheNewerKeysIsNamed(TestServer version) {
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 3);
                RemoteSession session = open(cluster.server(1), journals);
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            NodeId master = new NodeId(cluster.server(2).ask("CLUSTER", "MYID"));
            NodeId replica = new NodeId(cluster.server(5).ask("CLUSTER", "MYID"));
            IntStream.range(0, 70).forEach(key -> cluster.send(2, "SET", "{foo}" + key, "value"));
            Await.until(
                    "the replica has the older keys",
                    () -> cluster.send(5, "DBSIZE").equals(new NodeReply.Int(70)));
            cluster.send(5, "CONFIG", "SET", "masterauth", "wrong");
            cluster.send(5, "CLIENT", "KILL", "TYPE", "master");
            IntStream.range(70, 100).forEach(key -> cluster.send(2, "SET", "{foo}" + key, "value"));
            fleet.watch(List.of(session));
            Await.until(
                    "all keys are counted",
                    () -> fleet.now().stream()
                            .map(status -> status.snapshot().nodes().get(master))
                            .anyMatch(status -> status != null && status.keys() == 100));

            cluster.server(2).kill();

            Await.until(
                    "the loss is found",
                    () -> findings(session).contains(new ReplicationFinding.MasterLostKeys(replica, 70, 100, true)));
            Await.until(
                    "the incident has it",
                    () -> fleet.now().stream()
                            .flatMap(status -> status.incidents().stream())
                            .flatMap(incident -> incident.facts().stream())
                            .anyMatch(fact -> fact instanceof IncidentFact.KeysLost lost && lost.keys() == 70));
        }
    }

    @Test
    void aDeadReplicaIsNoLastCopyOfKeysThatClientsHaveDeleted() {
        try (TestDeployment group = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(group.server(0), journals)) {
            fill(group.server(0));
            Await.until("the replica has the keys", () -> keys(session, group.server(1)) == KEYS);
            group.server(1).kill();
            Await.until("it is silent", () -> !session.latest().answers(id(group.server(1))));

            group.server(0).send("FLUSHALL");
            Await.until("the master is empty", () -> keys(session, group.server(0)) == 0);

            assertThat(findings(session)).noneMatch(ReplicationFinding.LastCopy.class::isInstance);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_7"})
    void aReplicaWithoutRightsIsARiskAndRefusesFromItsFirstMomentAsMaster(TestServer version) {
        try (TestDeployment group = TestDeployment.replicated(version, 1);
                RemoteSession session = open(group.server(0), journals)) {
            NodeId replica = id(group.server(1));
            group.server(1).send("ACL", "SETUSER", "default", "resetkeys");
            Await.until(
                    "it is found",
                    () -> findings(session).contains(new ReplicationFinding.ReplicaAclRefuses(replica, true)));
            assertThat(session.latest().refusals()).isEmpty();

            group.server(1).send("REPLICAOF", "NO", "ONE");
            Await.until(
                    "it is a master",
                    () -> session.latest()
                            .topology()
                            .node(replica)
                            .filter(ClusterNode::isMaster)
                            .isPresent());

            assertThat(session.latest().refusals()).containsEntry(replica, WriteObstacle.ACL);
            group.server(0)
                    .send(
                            "REPLICAOF",
                            group.server(1).address().host(),
                            String.valueOf(group.server(1).address().port()));
            Await.until(
                    "it is the only master",
                    () -> session.latest().topology().masters().size() == 1);
            assertThat(findings(session))
                    .contains(
                            new ServiceFinding.AclRefusesWrites(replica), new ServiceFinding.AclRefusesReads(replica));
        }
    }

    @Test
    void usersThatTheNewMasterLacksAreNamedWhileTheOldOneIsDownAndAfterItsReturn() {
        try (TestDeployment group = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session = open(group.server(0), journals)) {
            RedisProcess old = group.server(0);
            RedisProcess successor = group.server(1);
            Finding lockedOut = new ReplicationFinding.MasterLacksUsers(id(successor), id(old), "shop");
            old.send("ACL", "SETUSER", "shop", "on", "nopass", "~*", "+@all");
            Await.until("the replica is known", () -> session.latest().answers(id(successor)));
            HealthJudge judge = new HealthJudge();
            WatchedOutagesTest.survey(session, judge);

            old.pause();
            Await.until("the master is silent", () -> !session.latest().answers(id(old)));
            successor.send("REPLICAOF", "NO", "ONE");
            Await.until("the user is named", () -> {
                WatchedOutagesTest.survey(session, judge);
                return judge.diagnose(session.latest(), session, true, Map.of())
                        .findings()
                        .contains(lockedOut);
            });

            old.resume();
            old.send(
                    "REPLICAOF",
                    successor.address().host(),
                    Integer.toString(successor.address().port()));
            Await.until("the servers alone show it", () -> findings(session).contains(lockedOut));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "VALKEY_9"})
    void aPasswordThatOnlyTheMasterAcceptsIsFoundAndIsARiskOfAFailover(TestServer version) {
        try (TestDeployment group = TestDeployment.replicated(version, 1);
                RemoteSession session = open(group.server(0), journals)) {
            NodeId master = id(group.server(0));
            NodeId replica = id(group.server(1));
            group.send(0, "ACL", "SETUSER", "shop", "on", ">old", ">new", "~*", "+@all");
            group.send(1, "ACL", "SETUSER", "shop", "on", ">old", "~*", "+@all");
            Await.until("the replica is known", () -> session.latest().answers(replica));

            assertThat(findings(session)).contains(new ReplicationFinding.PasswordsDiffer(replica, master, "shop"));
            assertThat(risksOfFailover(session, master, replica))
                    .contains(new Risk.SuccessorLacksUsers(replica, master, "shop"));

            group.send(1, "ACL", "SETUSER", "shop", ">new");
            assertThat(findings(session)).noneMatch(ReplicationFinding.PasswordsDiffer.class::isInstance);

            group.send(1, "ACL", "SETUSER", "shop", ">next");
            assertThat(risksOfFailover(session, master, replica)).noneMatch(Risk.SuccessorLacksUsers.class::isInstance);
        }
    }

    @Test
    void thePreviewOfAFailoverNamesEachServerWithAWrongMasterauth() {
        try (TestDeployment group = TestDeployment.replicated(TestServer.REDIS_7, 2);
                RemoteSession session = open(group.server(0), journals)) {
            NodeId master = id(group.server(0));
            NodeId replica = id(group.server(1));
            Risk lockedOut = new Risk.FollowerLockedOut(master, replica);
            Await.until("the replica is known", () -> session.latest().answers(replica));
            assertThat(risksOfFailover(session, master, replica)).doesNotContain(lockedOut);

            group.send(0, "CONFIG", "SET", "masterauth", "outdated");
            group.send(2, "CONFIG", "SET", "masterauth", "outdated");
            NodeId other = id(group.server(2));
            Await.until("the other replica is known", () -> session.latest().answers(other));
            assertThat(risksOfFailover(session, master, replica))
                    .contains(lockedOut, new Risk.FollowerLockedOut(other, replica));
        }
    }

    @Test
    void aFailoverIsNotVerifiedIfTheNewMasterRefusesAnotherReplica() {
        try (TestDeployment group =
                TestDeployment.replicated(TestServer.REDIS_7, 2).withSentinels(TestServer.REDIS_7, 1)) {
            group.send(2, "CONFIG", "SET", "masterauth", "outdated");
            Commands commands = new Commands(journals);
            String sentinel = group.sentinels().getFirst().address().hostAndPort();

            commands.execute(
                    "sentinel",
                    "failover",
                    sentinel,
                    "--to",
                    group.server(1).address().hostAndPort(),
                    "--yes");

            assertThat(commands.said())
                    .containsSubsequence(
                            "not verified", group.server(2).address().port() + " cannot log in")
                    .doesNotContain("[OK]");
        }
    }

    @Test
    void theWritesThatTheSwitchOfAMigrationRefusesAreNoOutage() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session = open(server, journals)) {
            server.send("ACL", "SETUSER", MigrationUsers.backupOf("default"), "+@all");
            server.send("ACL", "SETUSER", "default", "-@write");
            server.send("SET", "paused", "1");
            assertThat(findings(session)).contains(new ServiceFinding.ReadOnly(List.of(id(server))));

            Await.until("a client that stays is an outage", () -> {
                server.send("SET", "late", "1");
                return findings(session).contains(new ServiceFinding.WritesDenied(List.of(id(server))));
            });
        }
    }

    @Test
    void aRefusedNewcomerLeavesNoComplaintAboutTheLogin() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RedisProcess stranger = RedisProcess.start("--requirepass", "other");
                RemoteSession session = open(cluster.server(0), journals)) {
            assertThat(session.inspection().orElseThrow().candidate(stranger.address()))
                    .failsWithin(Duration.ofSeconds(30));

            assertThat(session.loginTrouble()).isEmpty();
        }
    }

    @Test
    void aMissingPasswordIsAnIncidentOnlyWhereNoPersonIsAsked() {
        try (RedisProcess server = RedisProcess.start("--requirepass", "sesame");
                RemoteSession session = WatchedOutagesTest.watch(server, journals);
                FleetWatch window = new FleetWatch(name -> AlarmSuppression.NONE, true);
                FleetWatch collector = new FleetWatch(name -> AlarmSuppression.NONE)) {
            window.watch(List.of(session));
            Await.until("the window has judged it", () -> !window.now().isEmpty());
            collector.watch(List.of(session));

            Await.until(
                    "the collector has an incident",
                    60,
                    () -> collector.now().stream()
                            .anyMatch(status -> !status.incidents().isEmpty()));
            assertThat(window.now().getFirst().incidents()).isEmpty();
        }
    }

    @Test
    void aMasterOfAClusterMustHaveThePasswordsOfTheOthers() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.server(0), journals)) {
            IntStream.range(0, 3)
                    .forEach(i ->
                            cluster.send(i, "ACL", "SETUSER", "shop", "on", i == 1 ? ">old" : ">new", "~*", "+@all"));
            NodeId odd = new NodeId(cluster.server(1).ask("CLUSTER", "MYID"));

            assertThat(findings(session))
                    .filteredOn(ReplicationFinding.PasswordsDiffer.class::isInstance)
                    .singleElement()
                    .extracting("server", "users")
                    .containsExactly(odd, "shop");
        }
    }

    @Test
    void aMasterOfAClusterMustHaveTheUsersOfTheOthers() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.server(0), journals)) {
            cluster.send(0, "ACL", "SETUSER", "shop", "on", "nopass", "~*", "+@all");
            cluster.send(1, "ACL", "SETUSER", "shop", "on", "nopass", "~*", "+@all");
            // a user without a password cannot log in
            cluster.send(2, "ACL", "SETUSER", "shop", "on");
            NodeId lacking = new NodeId(cluster.server(2).ask("CLUSTER", "MYID"));

            assertThat(findings(session))
                    .filteredOn(ReplicationFinding.MasterLacksUsers.class::isInstance)
                    .singleElement()
                    .extracting("master", "users")
                    .containsExactly(lacking, "shop");
        }
    }

    @Test
    void aPromotionThatNoSentinelLearnsOfIsAHighRisk() {
        try (TestDeployment group =
                        TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1);
                RemoteSession session = open(group.sentinels().getFirst(), journals)) {
            NodeId master = id(group.server(0));
            NodeId replica = id(group.server(1));
            Await.until(
                    "all answer",
                    () -> session.latest().answers(replica)
                            && !session.latest().sentinels().answering().isEmpty());
            group.sentinels().getFirst().kill();
            group.server(0).kill();
            Await.until(
                    "both are silent",
                    () -> !session.latest().answers(master)
                            && session.latest().sentinels().answering().isEmpty());

            assertThat(risksOfFailover(session, master, replica))
                    .contains(new Risk.SentinelsUninformed(master, replica));
        }
    }

    /** Leaves the replica without keys and with a wrong password, so that it cannot sync again. */
    private static void emptyTheReplica(RedisProcess master, RedisProcess replica, RemoteSession session) {
        Await.until("the replica is known", () -> session.latest().answers(id(replica)));
        replica.send("CONFIG", "SET", "masterauth", "wrong");
        master.send("CLIENT", "KILL", "TYPE", "replica");
        fill(master);
        Await.until("the keys are counted", () -> keys(session, master) == KEYS);
    }

    private static List<Risk> risksOfFailover(RemoteSession session, NodeId master, NodeId replica) {
        ClusterPicture picture = session.inspection()
                .orElseThrow()
                .survey(Set.of())
                .toCompletableFuture()
                .join()
                .picture();
        Plan plan = FailoverPlanner.plan(picture, new FailoverRequest(master, Optional.of(replica), false));
        return PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks();
    }

    private static void fill(RedisProcess master) {
        IntStream.range(0, KEYS).forEach(i -> master.send("SET", "key:" + i, "value"));
    }

    private static long keys(RemoteSession session, RedisProcess server) {
        return Stream.ofNullable(session.latest().nodes().get(id(server)))
                .mapToLong(NodeStatus::keys)
                .sum();
    }

    private static NodeId id(RedisProcess server) {
        return AddressId.of(server.address());
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_7"})
    void slotsThatStillMigrateToAReplacedMasterAreAnOutage(TestServer version) {
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 1);
                RemoteSession session = open(cluster.server(1), journals)) {
            NodeId target = new NodeId(cluster.server(0).ask("CLUSTER", "MYID"));
            NodeId source = new NodeId(cluster.server(2).ask("CLUSTER", "MYID"));
            String slot = "16000";
            cluster.send(0, "CLUSTER", "SETSLOT", slot, "IMPORTING", source.value());
            cluster.send(2, "CLUSTER", "SETSLOT", slot, "MIGRATING", target.value());
            Await.until("all answer", () -> session.latest().health().ok());
            assertThat(findings(session)).noneMatch(SlotFinding.MigrationTargetLost.class::isInstance);

            cluster.server(0).kill();

            SlotFinding.MigrationTargetLost lost = new SlotFinding.MigrationTargetLost(
                    source, target, SlotSet.ofSlots(List.of(Integer.parseInt(slot))));
            Await.until(
                    "the replica serves, and the slot is named",
                    () -> Situation.at(session.timeline(), session.nowMicros())
                            .equals(Optional.of(new Situation.Misdirected(lost))));
            assertThat(findings(session)).contains(lost);
            assertThat(FailoverStory.latest(session.timeline(), session.nowMicros())
                            .orElseThrow()
                            .steps())
                    .noneMatch(step -> step.kind() == StoryKind.SLOTS_COVERED);
        }
    }

    @Test
    void keysThatABrokenMoveHasLeftAreFoundWithoutAnExamination() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1);
                RemoteSession session = open(cluster.server(1), journals);
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            RedisProcess target = cluster.server(0);
            RedisProcess source = cluster.server(2);
            moveOneKey(source, target);
            Await.until(
                    "the replica has the key",
                    () -> cluster.server(3).send("DBSIZE").equals(new NodeReply.Int(1)));
            fleet.watch(List.of(session));
            target.kill();
            Await.until("the outage is found", () -> has(fleet, SlotFinding.MigrationTargetLost.class));

            source.send("CLUSTER", "SETSLOT", SLOT_OF_FOO, "STABLE");

            Set<HealthState> states = EnumSet.noneOf(HealthState.class);
            Await.until("the key on the successor is found", () -> {
                fleet.now().forEach(status -> states.add(status.state()));
                return has(fleet, SlotFinding.KeysStranded.class);
            });
            assertThat(states).isSubsetOf(HealthState.OUTAGE, HealthState.UNKNOWN);
            assertThat(Phase.of(session.timeline(), session.nowMicros())
                            .getLast()
                            .kind())
                    .isNotEqualTo(Phase.Kind.UNSERVED);
        }
    }

    @Test
    void keysThatHaveLeftAReplacedSourceAreAnOutageAlsoInRetrospect() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3);
                RemoteSession session = open(cluster.server(1), journals)) {
            RedisProcess target = cluster.server(0);
            RedisProcess source = cluster.server(2);
            moveOneKey(source, target);
            assertThat(findings(session)).noneMatch(SlotFinding.KeysStranded.class::isInstance);

            cluster.send(5, "CLUSTER", "FAILOVER");

            Await.until(
                    "the key is missed",
                    () -> findings(session).stream().anyMatch(SlotFinding.KeysStranded.class::isInstance));
            HealthJudge judge = new HealthJudge();
            WatchedOutagesTest.survey(session, judge);
            DeploymentSnapshot then = session.latest();
            judge.diagnose(then, session, true, Map.of());
            assertThat(judge.diagnose(then, session, false, Map.of()).findings())
                    .anyMatch(SlotFinding.KeysStranded.class::isInstance);
        }
    }

    @Test
    void aRepairIsOutOfDateWhenAnotherToolHasFinishedTheMove() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.server(1), journals)) {
            RedisProcess target = cluster.server(0);
            moveOneKey(cluster.server(2), target);
            ClusterSurvey survey = survey(session);
            Plan repair = repair(session);
            Supplier<PlanStaleness> staleness =
                    () -> new PlanStaleness(List.of()).withPolls(repair, survey.picture(), session.latest());
            Await.until("the polls show the open slot", () -> !staleness.get().isBlocking());

            String owner = target.ask("CLUSTER", "MYID");
            cluster.servers().forEach(server -> server.send("CLUSTER", "SETSLOT", SLOT_OF_FOO, "NODE", owner));

            Await.until("the polls show its end", () -> staleness.get().isBlocking());
            assertThat(staleness.get().differences())
                    .allMatch(one -> one.reason().what() == Drift.CLOSED_SINCE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theKeysThatTheSuccessorOfATargetHidesAreNotGivenUp(boolean isWrittenAgain) {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8_8, 3, 1);
                RemoteSession session = open(cluster.server(1), journals);
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            RedisProcess successor = cluster.server(3);
            moveOneKey(cluster.server(2), cluster.server(0));
            Await.until(
                    "the replica has the key",
                    () -> successor.ask("INFO", "keyspace").contains("keys=1,"));
            fleet.watch(List.of(session));
            cluster.server(0).kill();
            Await.until(
                    "the key is missed",
                    () -> has(fleet, SlotFinding.KeysHidden.class)
                            && !has(fleet, SlotFinding.SlotsOfFailedOwner.class)
                            && !has(fleet, SlotFinding.ClusterDown.class));

            assertThat(repair(session).moves())
                    .extracting(move -> move.target().value())
                    .containsExactly(successor.ask("CLUSTER", "MYID"));

            cluster.server(2).send("CLUSTER", "SETSLOT", SLOT_OF_FOO, "STABLE");
            if (isWrittenAgain) {
                cluster.server(2).send("SET", "foo", "newer");
            }
            Await.until("only the hidden key is left", () -> !has(fleet, SlotFinding.MigrationTargetLost.class));
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            operations
                    .start(repair(session), OperationPace.FULL)
                    .toCompletableFuture()
                    .join();
            Await.until(
                    () -> "the outage is over: "
                            + operations
                                    .current()
                                    .map(now -> now.state().phase() + " " + now.problem() + " "
                                            + now.state().operation().plan().steps()),
                    // the repair goes through two thirds of all slots
                    Duration.ofMinutes(3),
                    () -> !has(fleet, SlotFinding.KeysHidden.class));
            assertThat(operations.current().orElseThrow().state().isUnderWay()).isFalse();
            assertThat(cluster.server(2).ask("GET", "foo")).isEqualTo(isWrittenAgain ? "newer" : "value");
            assertThat(has(fleet, SlotFinding.CopiesHidden.class)).isEqualTo(isWrittenAgain);
        }
    }

    private static ClusterSurvey survey(RemoteSession session) {
        return session.inspection()
                .orElseThrow()
                .survey(Set.of())
                .toCompletableFuture()
                .join();
    }

    private static Plan repair(RemoteSession session) {
        ClusterSurvey survey = survey(session);
        return FixPlanner.plan(new FixRequest(survey.observation(), survey.holdings(), Set.of()))
                .plan();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveThatOneEndHasForgottenIsAnOutage(boolean isForgottenBySource) {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.server(1), journals);
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            moveOneKey(cluster.server(2), cluster.server(0));
            cluster.server(isForgottenBySource ? 2 : 0).send("CLUSTER", "SETSLOT", SLOT_OF_FOO, "STABLE");

            fleet.watch(List.of(session));

            Await.until(
                    "the key is missed",
                    () -> has(
                            fleet,
                            isForgottenBySource
                                    ? SlotFinding.KeysStranded.class
                                    : SlotFinding.MigrationTargetLost.class));
        }
    }

    @Test
    void copiesAtATargetAreNoOutageWhileTheOwnerHasTheKeys() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RemoteSession session = open(cluster.server(1), journals)) {
            RedisProcess owner = cluster.server(2);
            moveOneKey(owner, cluster.server(0));
            owner.send("CLUSTER", "SETSLOT", SLOT_OF_FOO, "STABLE");
            owner.send("SET", "{foo}other", "value");
            ClusterSurvey moved = survey(session);
            owner.send("SET", "foo", "value");
            ClusterSurvey copied = survey(session);

            assertThat(MisplacedKeys.brokenMoves(moved.observation(), moved.holdings(), SlotSet.ALL))
                    .singleElement()
                    .isInstanceOf(SlotFinding.KeysStranded.class);
            assertThat(MisplacedKeys.brokenMoves(copied.observation(), copied.holdings(), SlotSet.ALL))
                    .isEmpty();
        }
    }

    /** Moves the key {@code foo}, and leaves its slot open. */
    private static void moveOneKey(RedisProcess source, RedisProcess target) {
        source.send("SET", "foo", "value");
        target.send("CLUSTER", "SETSLOT", SLOT_OF_FOO, "IMPORTING", source.ask("CLUSTER", "MYID"));
        source.send("CLUSTER", "SETSLOT", SLOT_OF_FOO, "MIGRATING", target.ask("CLUSTER", "MYID"));
        String port = Integer.toString(target.address().port());
        source.send("MIGRATE", target.address().host(), port, "foo", "0", "5000");
    }

    @Test
    void theKeysOfASlotThatItsOldOwnerTakesBackEmptyAreAnOutage() {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_6, 3, 1);
                RemoteSession session = open(cluster.server(1), journals);
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            RedisProcess target = cluster.server(0);
            String id = target.ask("CLUSTER", "MYID");
            moveOneKey(cluster.server(2), target);
            Await.until(
                    "the replica has the key",
                    () -> cluster.server(3).send("DBSIZE").equals(new NodeReply.Int(1)));
            target.kill();
            cluster.send(2, "FLUSHALL");
            List.of(1, 2).forEach(master -> cluster.send(master, "CLUSTER", "SETSLOT", SLOT_OF_FOO, "NODE", id));
            Await.until(
                    "the slot is orphaned",
                    () -> Situation.at(session.timeline(), session.nowMicros())
                            .filter(Situation.Orphaned.class::isInstance)
                            .isPresent());
            fleet.watch(List.of(session));
            Await.until("the outage is found", () -> has(fleet, SlotFinding.ClusterDown.class));

            String source = cluster.server(2).ask("CLUSTER", "MYID");
            List.of(2, 1).forEach(master -> cluster.send(master, "CLUSTER", "SETSLOT", SLOT_OF_FOO, "NODE", source));

            Await.until("the key on the successor is found", () -> has(fleet, SlotFinding.KeysStranded.class));
        }
    }

    private static boolean has(FleetWatch fleet, Class<? extends Finding> kind) {
        return fleet.now().stream()
                .flatMap(status -> status.verdict().health().findings().stream())
                .anyMatch(kind::isInstance);
    }

    @Test
    void aSlotThatOnlyItsImporterAscribesToTheDeadSourceIsShownAtTheSuccessor() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3);
                RemoteSession session = open(cluster.server(0), journals)) {
            NodeId source = new NodeId(cluster.server(2).ask("CLUSTER", "MYID"));
            NodeId successor = new NodeId(cluster.server(5).ask("CLUSTER", "MYID"));
            // both other masters import it, so that most views keep the dead owner
            cluster.send(0, "CLUSTER", "SETSLOT", "16000", "IMPORTING", source.value());
            cluster.send(1, "CLUSTER", "SETSLOT", "16000", "IMPORTING", source.value());
            cluster.server(3).kill();
            cluster.server(4).kill();

            cluster.server(2).kill();

            Await.until(
                    "its replica has its slots",
                    () -> !session.latest().topology().slotsOf(successor).isEmpty()
                            && session.latest().topology().slotsOf(source).isEmpty());
            assertThat(session.latest().topology().slotsOf(successor).contains(16_000))
                    .isTrue();
        }
    }
}
