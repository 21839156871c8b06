package org.clusterarium.views.topology;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/**
 * The status line of a lab's client: its acknowledged, refused and lost writes. Needs no UI toolkit.
 *
 * @param wordings from the longest to the shortest
 * @param hasLost whether acknowledged writes are known to be gone, or go to a master that was replaced
 */
public record ClientLine(List<String> wordings, boolean hasLost) {

    /**
     * Builds the line for a snapshot; empty if no client writes.
     *
     * @param isCut whether the network is cut: a master may then acknowledge writes that it will lose, so an earlier count is not valid
     * @param lostBefore the lost writes of the last count before this snapshot; those writes stay lost
     */
    public static Optional<ClientLine> of(DeploymentSnapshot snapshot, boolean isCut, long lostBefore, Messages texts) {
        ProbeReport probe = snapshot.probe();
        if (probe.acknowledged() + probe.refused() == 0) {
            return Optional.empty();
        }
        Quantities quantities = new Quantities(texts.locale());
        OptionalLong lost = isCut ? OptionalLong.empty() : StatusLight.lostWrites(snapshot);
        boolean hasLost = lost.orElse(lostBefore) > 0;
        String counts =
                texts.get("client.writes", quantities.count(probe.acknowledged()), quantities.count(probe.refused()));
        String roundedCounts =
                texts.get("client.writes", quantities.brief(probe.acknowledged()), quantities.brief(probe.refused()));
        String lostBrief = texts.get(
                "client.lost",
                lost.isPresent()
                        ? quantities.count(lost.getAsLong())
                        : hasLost ? "≥ " + quantities.count(lostBefore) : "?");
        boolean hasLossCount = lost.isPresent() || hasLost;
        String lostInFull = lost.orElse(0) > 0
                ? texts.get("client.lost.some", lost.getAsLong())
                : hasLossCount ? lostBrief : texts.get("client.lost.unknown");
        boolean isDoomed =
                target(snapshot).filter(node -> isReplaced(node, snapshot)).isPresent();
        String whole = counts + " · " + (isDoomed ? texts.get("client.lost.doomed") : lostInFull);
        return Optional.of(new ClientLine(
                List.of(
                        target(snapshot)
                                        .map(node -> texts.get(
                                                        "client.target",
                                                        NodeNames.of(snapshot).of(node.id())) + " · ")
                                        .orElse("")
                                + whole,
                        whole,
                        counts + " · " + lostBrief,
                        roundedCounts + " · " + lostBrief,
                        texts.get(
                                        "client.writes.short",
                                        quantities.brief(probe.acknowledged()),
                                        quantities.brief(probe.refused()))
                                + " · " + lostBrief,
                        lostBrief,
                        ""),
                hasLost || isDoomed));
    }

    /** The server that receives the writes, if there are no slots and thus no ribbon to show it. */
    private static Optional<ClusterNode> target(DeploymentSnapshot snapshot) {
        List<ProbeReport.Target> targets = snapshot.probe().targets();
        return snapshot.topology().nodes().stream()
                .filter(node -> targets.size() == 1 && !snapshot.topology().has(Capability.SLOTS))
                .filter(node ->
                        node.address().hostAndPort().equals(targets.getFirst().address()))
                .findFirst();
    }

    /** Whether a master accepts writes, although the latest failover of the Sentinels has made it a replica. */
    private static boolean isReplaced(ClusterNode node, DeploymentSnapshot snapshot) {
        SentinelReports sentinels = snapshot.sentinels();
        // ask all that know the latest failover: one that joined after it has never heard of the old master
        return node.isMaster()
                && snapshot.acceptsWrites(node.id())
                && sentinels.masterNames().stream()
                        .filter(name -> !sentinels.isSwitching(name))
                        .flatMap(name -> sentinels.leading(name).stream())
                        .map(SentinelReports.Opinion::master)
                        .anyMatch(latest -> sentinels.opinions(latest.name()).stream()
                                .map(SentinelReports.Opinion::master)
                                .anyMatch(one -> one.configEpoch() == latest.configEpoch()
                                        && one.replica(node.address()).isPresent()));
    }
}
