package org.clusterarium.model.preview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** The risks of maintenance: what a deployment cannot do or would not survive while servers are away, and when an upgrade can no longer be undone. */
final class MaintenanceRisks {
    private final Plan plan;
    private final ClusterPicture picture;
    /** Masters that already refuse writes, or for which that risk was already reported. */
    private final Set<NodeId> refusing = new TreeSet<>();

    private final List<Risk> risks = new ArrayList<>();
    private final Set<NodeId> singlyRestartedNodes = new LinkedHashSet<>();
    private final Set<Finding> mastersWithoutReplica = new LinkedHashSet<>();

    private MaintenanceRisks(Plan plan, ClusterPicture picture) {
        this.plan = plan;
        this.picture = picture;
    }

    static List<Risk> risks(Plan plan, ClusterPicture picture) {
        MaintenanceRisks assessor = new MaintenanceRisks(plan, picture);
        assessor.assessSteps();
        assessor.assessDowngrade();
        assessor.assessBusProtection();
        pointOfNoReturn(plan, picture).ifPresent(assessor.risks::add);
        return assessor.risks;
    }

    private void assessSteps() {
        // findings that hold before or after the plan are not temporary risks
        Set<Finding> known = new HashSet<>(placement(picture.topology()));
        known.addAll(placement(Projection.after(picture.topology(), plan)));
        refusing.addAll(lackingReplicas(picture.topology(), Set.of()));
        ClusterTopology now = picture.topology();
        for (PlanStep step : plan.steps()) {
            now = Projection.after(now, plan, List.of(step));
            Set<NodeId> away = step instanceof PlanStep.Restart work ? Set.copyOf(work.nodes()) : Set.of();
            for (NodeId master : lackingReplicas(now, away)) {
                if (refusing.add(master)) {
                    risks.add(
                            new Risk.WritesStop(master, picture.factsOf(master).wantedReplicas(), !away.isEmpty()));
                }
            }
            if (step instanceof PlanStep.Restart work) {
                assessRestart(work, now, known);
            }
        }
        if (!singlyRestartedNodes.isEmpty()) {
            risks.add(new Risk.DuringMaintenance(
                    "", List.copyOf(singlyRestartedNodes), List.copyOf(mastersWithoutReplica)));
        }
    }

    private void assessDowngrade() {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.VerifyRestart(var wanted, var nodes) && !wanted.isEmpty()) {
                nodes.stream()
                        .map(node -> picture.factsOf(node).version())
                        .filter(now -> !RdbVersions.canCopy(ReportedVersion.withProduct(wanted, now), now))
                        .map(now -> new Risk.Downgrade(
                                ReportedVersion.displayText(now),
                                capitalized(ReportedVersion.withProduct(wanted, now))))
                        .filter(risk -> !risks.contains(risk))
                        .findFirst()
                        .ifPresent(risks::add);
            }
        }
    }

    /** Some earlier releases know the option, with the default {@code no}. Their reply does not show that their file has it, so it is not asked for. */
    private void assessBusProtection() {
        Map<String, List<NodeId>> byVersion = new LinkedHashMap<>();
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.VerifyRestart(var wanted, var nodes)
                    && picture.topology().has(Capability.BUS)) {
                for (NodeId node : nodes) {
                    ServerState now = picture.factsOf(node);
                    String next = ReportedVersion.withProduct(wanted, now.version());
                    if (protectsBus(next)
                            && !protectsBus(now.version())
                            && !now.clusterSettings().hasTlsBus()) {
                        byVersion
                                .computeIfAbsent(capitalized(next), _ -> new ArrayList<>())
                                .add(node);
                    }
                }
            }
        }
        byVersion.forEach((version, nodes) -> risks.add(new Risk.BusUnprotected(List.copyOf(nodes), version)));
    }

    private static boolean protectsBus(String version) {
        return ReportedVersion.named(version)
                .filter(ReportedVersion::protectsBusByDefault)
                .isPresent();
    }

    private void assessRestart(PlanStep.Restart work, ClusterTopology now, Set<Finding> known) {
        List<ClusterNode> others = now.nodes().stream()
                .filter(node -> !work.nodes().contains(node.id()))
                .toList();
        List<Finding> findings = new ArrayList<>(placement(now.with(others)).stream()
                .filter(finding -> finding instanceof PlacementFinding.MajorityOnOneHost
                        || finding instanceof PlacementFinding.MasterWithoutReplica)
                .filter(finding -> !known.contains(finding))
                .sorted(Comparator.comparing(PlacementFinding.MasterWithoutReplica.class::isInstance))
                .toList());
        findings.addAll(withoutSentinels(
                work instanceof PlanStep.Evict evict
                        ? address -> picture.pods().isIn(address, evict.pod())
                        : onHostsOf(work)));
        boolean isWholeHost =
                others.stream().noneMatch(node -> picture.hostOf(node).equals(work.host()));
        boolean isOnlyReplica = work.nodes().size() == 1
                && findings.stream().allMatch(PlacementFinding.MasterWithoutReplica.class::isInstance);
        if (!findings.isEmpty() && isOnlyReplica) {
            singlyRestartedNodes.addAll(work.nodes());
            mastersWithoutReplica.addAll(findings);
        } else if (!findings.isEmpty()) {
            String away = work instanceof PlanStep.Evict evict ? evict.pod() : isWholeHost ? work.host() : "";
            risks.add(new Risk.DuringMaintenance(away, work.nodes(), findings));
        }
    }

    /** Whether an address is on a host that the user may stop in this step. */
    private Predicate<NodeAddress> onHostsOf(PlanStep.Restart work) {
        Set<String> hosts = picture.topology().nodes().stream()
                .filter(node ->
                        work.nodes().contains(node.id()) && (work.nodes().size() > 1 || isOnlyServerOfHost(node)))
                .map(picture::hostOf)
                .collect(Collectors.toSet());
        return address -> hosts.stream().anyMatch(host -> picture.isOn(address, host))
                || picture.domains().zoneOf(address).equals(Optional.of(work.host()));
    }

    /** Reports the masters that the remaining Sentinels could no longer fail over. */
    private List<Finding> withoutSentinels(Predicate<NodeAddress> isAway) {
        SentinelReports reports = picture.watching().reports();
        SentinelReports left = reports.after(isAway);
        List<Finding> findings = new ArrayList<>();
        for (String name : reports.masterNames()) {
            FailoverOutlook outlook = FailoverOutlook.of(left, name);
            if (FailoverOutlook.of(reports, name).hindrance() != FailoverOutlook.Obstacle.NONE) {
                continue;
            }
            if (outlook.hindrance() == FailoverOutlook.Obstacle.NO_QUORUM) {
                findings.add(new SentinelFinding.QuorumLost(name, outlook.usable(), outlook.quorum()));
            } else if (outlook.hindrance() == FailoverOutlook.Obstacle.NO_MAJORITY) {
                findings.add(new SentinelFinding.MajorityLost(
                        name, outlook.usable(), outlook.voters() / 2 + 1, outlook.voters()));
            }
        }
        return findings;
    }

    /** Whether no other server runs on its host. Maintenance of this server may then stop the whole host. */
    private boolean isOnlyServerOfHost(ClusterNode node) {
        return picture.topology().nodes().stream()
                        .filter(other -> picture.hostOf(other).equals(picture.hostOf(node)))
                        .count()
                == 1;
    }

    private List<Finding> placement(ClusterTopology topology) {
        return PlacementCheck.check(topology, picture.domains());
    }

    private List<NodeId> lackingReplicas(ClusterTopology topology, Set<NodeId> away) {
        return topology.masters().stream()
                .filter(master -> topology.isServing(master) && !away.contains(master.id()))
                .filter(master -> topology.replicasOf(master.id()).stream()
                                .filter(replica -> replica.isUsable() && !away.contains(replica.id()))
                                .count()
                        < picture.factsOf(master.id()).wantedReplicas())
                .map(ClusterNode::id)
                .toList();
    }

    /** The step of an upgrade after which servers of the old version cannot copy the data any more. */
    private static Optional<Risk> pointOfNoReturn(Plan plan, ClusterPicture picture) {
        Set<NodeId> restarted = new TreeSet<>();
        String wanted = "";
        // assume an upgrade only for single nodes or a named version: whole hosts also restart for other work
        boolean isUpgrade = plan.steps().stream()
                .noneMatch(step -> step instanceof PlanStep.VerifyRestart verified
                        && verified.nodes().size() > 1
                        && verified.version().isEmpty());
        for (PlanStep step : plan.steps()) {
            Optional<Risk> risk = Optional.empty();
            if (isUpgrade && step instanceof PlanStep.VerifyRestart verified) {
                restarted.addAll(verified.nodes());
                wanted = verified.version();
            } else if (step instanceof PlanStep.Failover(var successor, var master, var mode)) {
                risk = rollbackRisk(
                        step,
                        picture,
                        master,
                        restarted.contains(successor)
                                ? wanted
                                : picture.factsOf(successor).version());
            } else if (step instanceof SentinelStep.FailOver failover) {
                NodeId successor = failover.replica();
                risk = rollbackRisk(
                        step,
                        picture,
                        failover.master(),
                        restarted.contains(successor)
                                ? wanted
                                : picture.factsOf(successor).version());
            }
            if (risk.isPresent()) {
                return risk;
            }
        }
        return Optional.empty();
    }

    /** @param futureVersion that the successor will run, with or without a product; empty if unknown */
    private static Optional<Risk> rollbackRisk(
            PlanStep step, ClusterPicture picture, NodeId master, String futureVersion) {
        String now = picture.factsOf(master).version();

        boolean mayPreventRollback = futureVersion.isEmpty()
                ? !isMixed(picture)
                : !RdbVersions.canCopy(now, ReportedVersion.withProduct(futureVersion, now));
        return now.isEmpty() || !mayPreventRollback || hasNewerMaster(picture, now)
                ? Optional.empty()
                : Optional.of(
                        new Risk.RollbackEnds(step, ReportedVersion.displayText(now), capitalized(futureVersion)));
    }

    /** Whether a master has data that this version cannot read. The way back to it has closed already. */
    private static boolean hasNewerMaster(ClusterPicture picture, String version) {
        return picture.topology().masters().stream()
                .filter(picture.topology()::isServing)
                .map(master -> picture.factsOf(master.id()).version())
                .anyMatch(other -> !other.isEmpty() && !RdbVersions.canCopy(version, other));
    }

    /** Whether the servers have different versions. In the middle of an upgrade, the version of the plan is unknown. */
    private static boolean isMixed(ClusterPicture picture) {
        return picture.facts().values().stream()
                        .map(ServerState::version)
                        .distinct()
                        .count()
                > 1;
    }

    /** Capitalizes a version that the user entered, as in {@code Redis 8.6}. */
    private static String capitalized(String version) {
        return version.isEmpty() ? "" : version.substring(0, 1).toUpperCase(Locale.ROOT) + version.substring(1);
    }
}
