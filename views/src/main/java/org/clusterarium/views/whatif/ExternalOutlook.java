package org.clusterarium.views.whatif;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.whatif.Outlook.Damage;
import org.clusterarium.views.whatif.Outlook.Line;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Tells which masters a loss hits if a provider, an outside controller or Raft does the failovers. It does not predict them. */
final class ExternalOutlook implements OutageForecaster {
    private final DeploymentSnapshot snapshot;
    private final Messages texts;

    /** @param texts of the bundle {@code WhatIf} */
    ExternalOutlook(DeploymentSnapshot snapshot, Messages texts) {
        this.snapshot = snapshot;
        this.texts = texts;
    }

    @Override
    public Outlook predict(Set<NodeId> dying, Set<String> hosts) {
        NodeNames names = NodeNames.of(snapshot);
        List<Line> lines = snapshot.topology().masters().stream()
                .filter(master -> snapshot.topology().isServing(master) && dying.contains(master.id()))
                .map(master -> new Line(Damage.UNKNOWN, texts.get("external.master", names.of(master.id()))))
                .toList();
        if (snapshot.topology().has(Capability.CONSENSUS)) {
            // replicas vote, so even their loss can stop the cluster
            return new Outlook(Damage.UNKNOWN, texts.get("raft"), lines);
        }
        return lines.isEmpty()
                ? new Outlook(Damage.NONE, texts.get("group.NONE"), lines)
                : new Outlook(Damage.UNKNOWN, texts.get("external"), lines);
    }
}
