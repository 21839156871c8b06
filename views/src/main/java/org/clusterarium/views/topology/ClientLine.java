package org.clusterarium.views.topology;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/**
 * The status line of a lab's client: its acknowledged, refused and lost writes. Needs no UI toolkit.
 *
 * @param wordings from the longest to the shortest
 * @param hasLost whether acknowledged writes are known to be gone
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
        String whole = counts + " · " + lostInFull;
        return Optional.of(new ClientLine(
                List.of(
                        target(snapshot, texts) + whole,
                        whole,
                        counts + " · " + lostBrief,
                        roundedCounts + " · " + lostBrief,
                        lostBrief,
                        ""),
                hasLost));
    }

    /** Names the server that receives the writes, if there are no slots and thus no ribbon to show it; otherwise "". */
    private static String target(DeploymentSnapshot snapshot, Messages texts) {
        List<ProbeReport.Target> targets = snapshot.probe().targets();
        return snapshot.topology().nodes().stream()
                .filter(node -> targets.size() == 1 && !snapshot.topology().has(Capability.SLOTS))
                .filter(node ->
                        node.address().hostAndPort().equals(targets.getFirst().address()))
                .map(node -> texts.get("client.target", NodeNames.of(snapshot).of(node.id())) + " · ")
                .findFirst()
                .orElse("");
    }
}
