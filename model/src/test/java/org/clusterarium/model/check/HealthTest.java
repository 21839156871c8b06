package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class HealthTest {
    private static final NodeId NODE = new NodeId("a".repeat(40));
    private static final Finding OUTAGE = new ServiceFinding.TooFewReplicas(NODE);
    private static final Finding RISK = new PlacementFinding.MasterWithoutReplica(NODE);
    private static final Finding NOTE = new ConfigurationFinding.NoMemoryLimit(List.of(NODE));

    /** All kinds of findings, and the state of a deployment in which nothing worse was found. */
    private static final Map<HealthState, String> STATES = Map.of(
            HealthState.OUTAGE,
            """
            AclRefusesReads AclRefusesWrites AddressShared AllStopped ClientsPaused ClientsRefused LabClientRefused ClusterDown KeysHidden KeysStranded MasterSilent MemoryFull MigrationTargetLost NoMajority NoMaster NoRedirects
            SlotsClaimedTwice SlotsOfFailedOwner SlotsOfLostOwner SlotsWithoutOwner SplitMasters TooFewReplicas
            ReplicaEmptied HostnamesMissing NameUsedTwice RefusesCommands WatchedMasterDown WatchedMasterIsReplica WritesDenied
            """,
            HealthState.UNKNOWN,
            """
            FiguresHidden KeysUnchecked NotAsked
            """,
            HealthState.AT_RISK,
            """
            CertificateEnds SentinelsDisagree EndpointFails LoopbackAnnounced
            ClientsAlmostFull CopiesHidden FewMasters NoAutomaticFailover NoSpareReplica ReplicaLacksUsers ReplicaNeedsReplicas ReplicationLoop
            AddressLost ConfigurationDiffers CopyRepeats DiskRefused ImportRepeats OperationUnfinished ReplicaMissing UnlistedMaster
            ReplicaLacksKeys ReplicaTooOld ReplicaTooSmall DownAfterShort EpochCollision FewSentinels
            FollowsOutsider Ghost HidesInfoFromSentinels InHandshake LinkDown MajorityOnOneHost
            MajorityInOneZone OneZone ReplicasInZoneOfMaster SentinelsInOneZone
            MasterWithoutReplica MemoryAlmostFull NoFitReplica NoSentinelMajority NoSentinelQuorum NodeFailed
            NodeSuspected NotKnownToAll OneHost OutOfSentinelsReach RefusesSentinels ReplicaCopies ReplicaLags
            ReplicaLinkDown ReplicaOfNoMaster ReplicaRefusesWrites ReplicasOnHostOfMaster ReplicaSendsNoAck RestartsEmpty
            SentinelCutOff SentinelDead SentinelFileUnwritable SentinelIdTwice SentinelIdle SentinelNamesOldMaster SentinelInTilt
            SentinelSettingsDiffer SentinelSilent SentinelUnknown SeveralMasters SlotOpen SlotOpenOnReplica
            SlotsDisputed SlowNode StrayKeys ViewsDisagree WatchedTwice ServerListedTwice
            NothingWatched QuorumTooHigh ReplicaWithoutData SentinelCommandsRenamed SentinelRefusesOthers
            SentinelRightsMissing WatchedReplicaDown ReplicaAtTlsPort
            AofRewriteFailed BufferBelowBacklog BusPortClosed MasterUnwatched ReplicaDropsWrites ReplicaEpochOld ReplicaLoginRefused
            AofMissing NetworkCut BacklogFillsMemory NodeTimeoutShort NoElection StillFlagged LastCopy MayRetakeSlots MasterLostKeys PasswordsDiffer MasterLacksUsers ReplicaAclRefuses
            """,
            HealthState.MAINTENANCE,
            """
            ReadOnly
            """,
            HealthState.HEALTHY,
            """
            EndpointsUnchecked EpochsDiffer EvenSentinels NoMemoryLimit NothingSaved SettingsHidden OutsiderCopies ReplicaBesideMaster
            ZoneUnknown ReplicasShareHost ShardLarger ShardBusier SlotsUneven ProviderFailsOver OtherProduct RaftCluster SentinelRightsHidden
            """);

    @Test
    void everyKindOfFindingCausesTheStateThatIsListedHere() {
        Map<String, HealthState> listed = new TreeMap<>();
        STATES.forEach(
                (state, kinds) -> Arrays.stream(kinds.strip().split("\\s+")).forEach(kind -> listed.put(kind, state)));
        Map<String, HealthState> judged = new TreeMap<>();
        WireNames.kinds(Finding.class)
                .forEach((name, kind) ->
                        judged.put(name, kind.getAnnotation(Judgement.class).state()));
        assertThat(judged).isEqualTo(listed);
    }

    @Test
    void aConsequenceOfAnotherFindingGetsNoWrongAdvice() {
        Finding refuses = new SentinelFinding.Refuses("shop", NODE, List.of());
        Finding unreached = new SentinelFinding.OutOfReach("shop", NODE);
        assertThat(HealthCheck.isExplained(refuses, List.of(new ServiceFinding.DiskRefused(NODE, false))))
                .isTrue();
        assertThat(HealthCheck.isExplained(unreached, List.of(new ServiceFinding.ClientsPaused(NODE))))
                .isTrue();
        assertThat(HealthCheck.isExplained(refuses, List.of(new ServiceFinding.ClientsPaused(NODE))))
                .isFalse();
    }

    @Test
    void evidenceDecidesWhereTheKindAloneCannot() {
        assertThat(new ServiceFinding.DiskRefused(NODE, true).state()).isEqualTo(HealthState.OUTAGE);
        assertThat(new MembershipFinding.AddressLost(NODE, List.of(), true).state())
                .as("clients are sent to :0")
                .isEqualTo(HealthState.OUTAGE);
        assertThat(new ServiceFinding.DiskRefused(NODE, false).state()).isEqualTo(HealthState.AT_RISK);
        assertThat(new PlacementFinding.OneHost("10.0.0.1").state()).isEqualTo(HealthState.AT_RISK);
        assertThat(new PlacementFinding.OneHost("127.0.0.1").state())
                .describedAs("clients run on the same host")
                .isEqualTo(HealthState.HEALTHY);
        assertThat(new ConfigurationFinding.ConfigurationDiffers("maxmemory", Map.of()).state())
                .isEqualTo(HealthState.AT_RISK);
        assertThat(new ConfigurationFinding.ConfigurationDiffers("appendonly", Map.of()).state())
                .isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void theWorstFindingDecides() {
        assertThat(judge(List.of(NOTE, RISK, OUTAGE)).state()).isEqualTo(HealthState.OUTAGE);
        assertThat(judge(List.of(NOTE, RISK, OUTAGE)).findings()).containsExactly(OUTAGE, RISK, NOTE);
        assertThat(judge(List.of(NOTE, RISK)).state()).isEqualTo(HealthState.AT_RISK);
        assertThat(judge(List.of(NOTE)).state()).isEqualTo(HealthState.HEALTHY);
        assertThat(judge(List.of()).state()).isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void aServerWithoutAnAnswerLeavesTheStateUnknownUnlessItIsKnownToBeWorse() {
        Health.Circumstances unsure = new Health.Circumstances(true, Set.of(), false);
        assertThat(Health.of(List.of(RISK), unsure).state()).isEqualTo(HealthState.UNKNOWN);
        assertThat(Health.of(List.of(OUTAGE), unsure).state()).isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void anAcceptedRiskDoesNotCountAndAnOutageCannotBeAccepted() {
        Health.Circumstances accepting =
                new Health.Circumstances(false, Set.of("MasterWithoutReplica", "TooFewReplicas"), false);
        Health risk = Health.of(List.of(RISK, NOTE), accepting);
        assertThat(risk.state()).isEqualTo(HealthState.HEALTHY);
        assertThat(risk.accepted()).containsExactly(RISK);
        assertThat(Health.of(List.of(RISK, OUTAGE), accepting).state()).isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void workExplainsARiskButNoOutage() {
        Health.Circumstances work = new Health.Circumstances(false, Set.of(), true);
        assertThat(Health.of(List.of(RISK), work).state()).isEqualTo(HealthState.MAINTENANCE);
        assertThat(Health.of(List.of(OUTAGE), work).state()).isEqualTo(HealthState.OUTAGE);
        assertThat(Health.of(List.of(NOTE), work).state()).isEqualTo(HealthState.HEALTHY);
    }

    private static Health judge(List<Finding> findings) {
        return Health.of(findings, Health.Circumstances.DEFAULT);
    }
}
