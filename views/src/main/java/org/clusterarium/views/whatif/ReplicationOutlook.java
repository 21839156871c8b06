package org.clusterarium.views.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.FailoverOutlook.Obstacle;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.views.sentinel.OutlookWords;
import org.clusterarium.views.whatif.Outlook.Damage;
import org.clusterarium.views.whatif.Outlook.Line;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Predicts what the loss of nodes does to masters outside a cluster, which only Sentinels can fail over. */
final class ReplicationOutlook implements OutageForecaster {
    private final DeploymentSnapshot snapshot;
    private final Messages texts;
    private final OutlookWords words;
    private final NodeNames names;

    /** @param texts of the bundle {@code WhatIf} */
    ReplicationOutlook(DeploymentSnapshot snapshot, Messages texts) {
        this.snapshot = snapshot;
        this.texts = texts;
        words = new OutlookWords(texts.locale());
        names = NodeNames.of(snapshot);
    }

    @Override
    public Outlook predict(Set<NodeId> dying, Set<String> hosts) {
        SentinelReports survivingReports = survivingReports(dying, hosts);
        List<Line> lines = new ArrayList<>();
        int paused = 0;
        int gone = 0;
        boolean isUnproven = false;
        for (ClusterNode master : snapshot.topology().masters()) {
            boolean dies = dying.contains(master.id());
            Optional<String> name = survivingReports
                    .nameOf(master.address())
                    .or(() -> snapshot.sentinels().nameOf(master.address()));
            if (name.isEmpty()) {
                if (dies) {
                    gone++;
                    lines.add(new Line(Damage.GONE, texts.get("group.alone", names.of(master.id()))));
                }
                continue;
            }
            FailoverOutlook outlook = FailoverOutlook.of(survivingReports, name.get());
            boolean isReplaced = outlook.hindrance() == Obstacle.NONE || outlook.hindrance() == Obstacle.UNDER_WAY;
            if (dies || !isReplaced) {
                Damage damage = dies && !isReplaced ? Damage.GONE : Damage.PAUSE;
                lines.add(new Line(
                        damage,
                        texts.get(
                                "group.master",
                                names.of(master.id()),
                                name.get(),
                                words.verdict(
                                        outlook, names.hasLabNames() ? names::ofAddress : NodeAddress::hostAndPort))));
            }
            isUnproven |= dies && outlook.areRightsHidden();
            paused += dies && isReplaced ? 1 : 0;
            gone += dies && !isReplaced ? 1 : 0;
        }
        Damage worst = gone > 0 ? Damage.GONE : paused > 0 ? Damage.PAUSE : Damage.NONE;
        String key = worst == Damage.PAUSE && isUnproven ? "group.unproven" : "group." + worst.name();
        return new Outlook(worst, texts.get(key, gone > 0 ? gone : paused), lines);
    }

    /** The reports that the surviving Sentinels would give after the failure. */
    private SentinelReports survivingReports(Set<NodeId> dying, Set<String> hosts) {
        List<HostStatus> dead = snapshot.hosts().stream()
                .filter(host -> hosts.contains(host.host().name()))
                .toList();
        Set<String> servers = snapshot.topology().nodes().stream()
                .filter(node -> dying.contains(node.id()))
                .map(node -> node.address().hostAndPort())
                .collect(Collectors.toSet());
        return snapshot.sentinels()
                .after(address ->
                        dead.stream().anyMatch(host -> host.has(address)) || servers.contains(address.hostAndPort()));
    }
}
