package org.clusterarium.model.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.check.SentinelCheck;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.SentinelReports;

/** Finds the risks of steps that change what Sentinels watch or know. */
final class SentinelRisks {
    private final Plan plan;
    private final ClusterPicture picture;
    private final SentinelReports reports;

    SentinelRisks(Plan plan, ClusterPicture picture) {
        this.plan = plan;
        this.picture = picture;
        this.reports = picture.watching().reports();
    }

    List<Risk> of(SentinelStep step) {
        return switch (step) {
            case SentinelStep.Monitor monitor
            when picture.factsOf(AddressId.of(monitor.master())).logins().needsPassword() ->
                List.of(new Risk.SentinelLacksPassword(AddressId.of(monitor.master()), monitor.name()));
            case SentinelStep.FailOver failover
            when reports.trials()
                    .getOrDefault(failover.replica(), PromotionCheck.FINE)
                    .hidesRights() -> List.of(new Risk.SentinelRightsUnknown(failover.replica()));
            case SentinelStep.Reset reset -> ofReset(reset);
            case SentinelStep.Set set -> ofQuorum(set);
            case SentinelStep.Remove remove
            when plan.kind().removesNodes() && plan.joiningSentinels().isEmpty() ->
                SentinelCheck.tooFewWithout(reports, remove.name(), remove.sentinel())
                        .<Risk>map(Risk.Placement::new)
                        .stream()
                        .toList();
            case SentinelStep.Remove remove ->
                plan.repointedMaster()
                        .map(master -> ofRepointing(remove, master))
                        .orElse(List.of());
            default -> List.of();
        };
    }

    /** Warns of a quorum that the living Sentinels cannot reach. */
    private List<Risk> ofQuorum(SentinelStep.Set set) {
        int usable = FailoverOutlook.of(reports, set.name()).usable()
                + plan.joiningSentinels().size();
        int quorum = SentinelPlanner.quorumOf(set.option(), set.value());
        return usable > 0 && quorum > usable
                ? List.of(new Risk.Placement(new SentinelFinding.QuorumLost(set.name(), usable, quorum)))
                : List.of();
    }

    private List<Risk> ofRepointing(SentinelStep.Remove remove, NodeId master) {
        List<Risk> risks = new ArrayList<>();
        reports.all().stream()
                .filter(one -> !one.answers())
                .forEach(silent ->
                        risks.add(new Risk.SentinelKeepsMaster(silent.address().hostAndPort(), master)));
        picture.topology()
                .node(AddressId.of(remove.master()))
                .filter(ClusterNode::isMaster)
                .map(ClusterNode::id)
                .ifPresent(old -> risks.add(
                        picture.facts().containsKey(old)
                                ? new Risk.MasterLeftBehind(
                                        old,
                                        master,
                                        picture.factsOf(old).keys(),
                                        picture.factsOf(master).keys())
                                : new Risk.ServerForgotten(remove.master().hostAndPort(), remove.name())));
        risks.add(new Risk.SentinelsStartAnew(master, remove.name()));
        return risks;
    }

    private List<Risk> ofReset(SentinelStep.Reset reset) {
        // ask all Sentinels: one that was added after a failover has never known the old master
        return reports.opinions(reset.name()).stream()
                .map(SentinelReports.Opinion::master)
                .flatMap(master -> Stream.concat(forgottenServers(master), forgottenSentinels(master)))
                .toList();
    }

    private static Stream<Risk> forgottenServers(MasterReport master) {
        return master.replicas().stream()
                .filter(replica -> replica.mayReturnAsMaster(master.instance().address()))
                .map(replica ->
                        new Risk.ServerForgotten(replica.instance().address().hostAndPort(), master.name()));
    }

    /** Empty unless the plan removes a node. Other plans reset the Sentinels in order to forget the dead. */
    private Stream<Risk> forgottenSentinels(MasterReport master) {
        return master.sentinels().stream()
                .filter(peer -> plan.kind().removesNodes() && peer.isLost())
                .filter(peer -> !reports.answering().contains(peer.address()))
                .map(peer -> new Risk.SentinelForgotten(peer.address().hostAndPort(), master.name()));
    }
}
