package org.clusterarium.views.whatif;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.FailoverOutlook.Obstacle;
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
        List<Damage> ofMasters = new ArrayList<>();
        for (ClusterNode master : snapshot.topology().masters()) {
            boolean dies = dying.contains(master.id());
            Optional<Line> line = survivingReports
                    .nameOf(master.address())
                    .or(() -> snapshot.sentinels().nameOf(master.address()))
                    .map(name -> watched(master, name, FailoverOutlook.of(survivingReports, name), dies))
                    .orElseGet(() -> Optional.of(new Line(Damage.GONE, texts.get("group.alone", names.of(master.id()))))
                            .filter(any -> dies));
            line.ifPresent(lines::add);
            line.filter(any -> dies).map(Line::damage).ifPresent(ofMasters::add);
        }
        Damage worst = ofMasters.stream().max(Comparator.naturalOrder()).orElse(Damage.NONE);
        return new Outlook(worst, texts.get("group." + worst.name(), Collections.frequency(ofMasters, worst)), lines);
    }

    /** Empty for a master that lives, and that the Sentinels could still replace. */
    private Optional<Line> watched(ClusterNode master, String name, FailoverOutlook outlook, boolean dies) {
        Damage damage = damageOfDeath(outlook);
        if (!dies && (damage == Damage.PAUSE || outlook.hindrance() == Obstacle.NONE)) {
            return Optional.empty();
        }
        String verdict = words.verdict(outlook, names::ofAddress);
        return Optional.of(new Line(
                dies ? damage : Damage.PAUSE, texts.get("group.master", names.of(master.id()), name, verdict)));
    }

    private static Damage damageOfDeath(FailoverOutlook outlook) {
        return switch (outlook.hindrance()) {
            case NONE -> outlook.areRightsHidden() ? Damage.UNKNOWN : Damage.PAUSE;
            case UNDER_WAY -> Damage.PAUSE;
            case RENAMED_COMMANDS -> Damage.UNKNOWN;
            case NO_DATA -> Damage.LOST;
            default -> Damage.GONE;
        };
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
