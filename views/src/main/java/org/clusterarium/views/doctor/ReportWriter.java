package org.clusterarium.views.doctor;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.ReplicationFinding.ReplicaLoginRefused;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.plan.FixObstacle;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.doctor.DoctorReport.Accepted;
import org.clusterarium.views.doctor.DoctorReport.AreaLine;
import org.clusterarium.views.doctor.DoctorReport.Card;
import org.clusterarium.views.doctor.DoctorReport.Condition;
import org.clusterarium.views.doctor.DoctorReport.NodeLink;
import org.clusterarium.views.words.Advice;
import org.clusterarium.views.words.FindingSubjects;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.ReasonWords;
import org.clusterarium.views.words.TroubleWords;

/** Puts a diagnosis into words. */
final class ReportWriter {
    private static final int MAX_LISTED = 3;

    private final Messages texts;
    private final Quantities quantities;
    private final TroubleWords troubles;
    private final HealthWords health;
    private final Predicate<FindingAction> isPossible;
    private final Function<Finding, Optional<FindingAction>> labRepair;

    /**
     * @param isPossible whether the window can perform an action for the deployment shown
     * @param labRepair gives the action that ends the lab's fault behind a finding; it comes before other actions
     */
    ReportWriter(
            Messages texts,
            ZoneId zone,
            Predicate<FindingAction> isPossible,
            Function<Finding, Optional<FindingAction>> labRepair) {
        this.labRepair = labRepair;
        this.isPossible = isPossible;
        this.texts = texts;
        quantities = new Quantities(texts.locale());
        troubles = new TroubleWords(texts.locale());
        health = new HealthWords(texts.locale(), zone);
    }

    DoctorReport write(Diagnosis diagnosis, HealthVerdict verdict, NodeNames names) {
        ClusterTopology merged = diagnosis.merged();
        int asked = diagnosis.observation().map(known -> known.views().size()).orElse(0);
        FindingWords words = new FindingWords(texts.locale(), names, MAX_LISTED).withNodeCount(asked);

        Advice advice = Advice.of(words, verdict.health(), names.snapshot());
        List<Card> cards = new ArrayList<>();
        words.describeGrouped(byUrgency(withoutRepetition(verdict.health().findings())))
                .forEach((alike, what) -> {
                    Card usual =
                            card(alike, what, words, advice.on(alike), names, diagnosis, merged, verdict.isOperating());
                    Card card = endangered(alike, usual, diagnosis, verdict)
                            .map(holder ->
                                    usual.withAdviceOnly(texts.get("help.keysFirst", names.of(holder), usual.help())))
                            .orElse(usual);
                    cards.add(
                            verdict.health().isLeftToProvider(alike.getFirst())
                                    ? card.withAdviceOnly(advice.on(alike))
                                    : card);
                });
        List<Accepted> accepted = new ArrayList<>();
        words.describeGrouped(verdict.health().accepted()).forEach((alike, what) -> {
            String kind = WireNames.of(alike.get(0));
            accepted.add(new Accepted(kind, what, verdict.suppression().risks().getOrDefault(kind, "")));
        });
        List<AreaLine> areas = new ArrayList<>();
        for (Area area : Area.values()) {
            boolean isApplicable = area != Area.SENTINELS || diagnosis.covers(area);
            if (isApplicable
                    && diagnosis.observation().isPresent()
                    && merged.shape().hasAll(area.needs())) {
                areas.add(area(area, diagnosis, merged));
            }
        }
        ReasonWords reasons = new ReasonWords(texts.locale(), names);
        return new DoctorReport(
                verdict.health().state(),
                texts.get(
                        diagnosis.covers(Area.EPOCHS) ? "title.close" : "title.passing",
                        health.time(diagnosis.timeMicros()),
                        asked),
                areas,
                cards,
                accepted,
                diagnosis.troubles().stream().map(troubles::full).toList(),
                diagnosis.repair().map(made -> made.fix().left()).orElse(List.of()).stream()
                        .map(reasons::of)
                        .toList(),
                hasRepairPlan(diagnosis));
    }

    private static boolean hasRepairPlan(Diagnosis diagnosis) {
        return diagnosis.repair().filter(made -> !made.fix().plan().isEmpty()).isPresent();
    }

    private Optional<String> whyNoPlan(Diagnosis diagnosis, NodeNames names) {
        return diagnosis
                .repair()
                .filter(any -> !hasRepairPlan(diagnosis))
                .flatMap(made -> made.fix().left().stream().findFirst())
                .map(why -> texts.get("help.noPlan", new ReasonWords(texts.locale(), names).of(why)));
    }

    /** Puts last copies first, because the repairs of other findings can delete their keys. The finding of the headline follows. */
    private static List<Finding> byUrgency(List<Finding> all) {
        return all.stream()
                .sorted(Comparator.comparing((Finding finding) -> !(finding instanceof ReplicationFinding.LastCopy))
                        .thenComparing(Finding::state)
                        .thenComparing(finding -> !HealthWords.isUrgent(finding)))
                .toList();
    }

    /** Drops "node failed" findings for masters whose slots have a card, because that card already says the master is down. */
    private static List<Finding> withoutRepetition(List<Finding> all) {
        return all.stream()
                .filter(finding -> !(finding instanceof MembershipFinding.NodeFailed down)
                        || all.stream()
                                .noneMatch(other -> other instanceof SlotFinding.SlotsOfFailedOwner lost
                                        && lost.owner().equals(down.node())))
                // that card would advise a plain start
                .filter(finding -> !(finding instanceof MembershipFinding.NodeFailed down
                        && all.stream()
                                .anyMatch(other -> other instanceof ReplicationFinding.MayRetakeSlots risky
                                        && risky.node().equals(down.node()))))
                .toList();
    }

    private Card card(
            List<Finding> alike,
            String what,
            FindingWords words,
            String help,
            NodeNames names,
            Diagnosis diagnosis,
            ClusterTopology merged,
            boolean isOperating) {
        Finding finding = alike.get(0);
        boolean hasRepairPlan = hasRepairPlan(diagnosis);
        List<NodeLink> links = FindingSubjects.nodes(alike).stream()
                .map(id -> new NodeLink(id, names.of(id)))
                .sorted(Comparator.comparing(NodeLink::name))
                .toList();
        Optional<FindingAction> action = labRepair
                .apply(finding)
                .or(() -> new RepointActions(merged, diagnosis.observation(), diagnosis.sentinels())
                        .of(cause(finding, diagnosis)))
                .or(() -> new FindingActions(merged, diagnosis.observation()).of(cause(finding, diagnosis)))
                .or(() -> Optional.of(new FindingAction.Repair())
                        .filter(any -> finding.remedy() == Finding.Remedy.FIX
                                && diagnosis.repair().isEmpty()
                                && merged.has(Capability.SLOTS)))
                .filter(isPossible)
                // the operation may still bring these keys back
                .filter(one -> !isOperating || !one.equals(FindingAction.Fix.GIVE_UP_SLOTS))
                .filter(one -> !isOperating || !(one instanceof FindingAction.Repair));
        // nothing needs to be given up unless the usual repair waits for a silent master
        boolean keepsAllKeys = hasRepairPlan
                && action.equals(Optional.of(FindingAction.Fix.GIVE_UP_SLOTS))
                && diagnosis.repair().stream()
                        .flatMap(repair -> repair.fix().left().stream())
                        .noneMatch(left ->
                                left.what() == FixObstacle.OWNER_SILENT || left.what() == FixObstacle.TARGET_SILENT);
        return new Card(
                finding.severity(),
                words.severity(finding.severity()),
                what,
                words.why(finding),
                finding.remedy() == Finding.Remedy.FIX
                        ? whyNoPlan(diagnosis, names).orElse(help)
                        : help,
                evidence(finding, words, diagnosis),
                links,
                FindingSubjects.slot(finding),
                hasRepairPlan
                        && (finding.remedy() == Finding.Remedy.FIX
                                        && action.flatMap(FindingAction::alternative)
                                                .isEmpty()
                                || keepsAllKeys
                                || refusesForOpenSlot(finding, merged)),
                action.filter(any -> !keepsAllKeys),
                finding.state() == HealthState.AT_RISK ? Optional.of(WireNames.of(finding)) : Optional.empty());
    }

    /** Whether a node refuses commands while it has a slot open. It keeps the dead source of an import as the owner, until a repair closes the slot. */
    private static boolean refusesForOpenSlot(Finding finding, ClusterTopology merged) {
        return finding instanceof SlotFinding.ClusterDown down
                && down.nodes().stream()
                        .flatMap(node -> merged.node(node).stream())
                        .anyMatch(node -> !node.openSlots().isEmpty());
    }

    /** The server whose last copy of keys a repair of these findings would delete, by letting it sync. Empty if the user has accepted that. */
    private static Optional<NodeId> endangered(
            List<Finding> alike, Card card, Diagnosis diagnosis, HealthVerdict verdict) {
        boolean healsFault =
                card.action().filter(FindingAction.Heal.class::isInstance).isPresent();
        Set<NodeId> joining = alike.stream()
                .map(finding -> cause(finding, diagnosis))
                .filter(cause -> healsFault
                        || cause instanceof ReplicationFinding.ReplicaLinkDown
                        || cause instanceof ReplicaLoginRefused
                        || cause instanceof SentinelFinding.Refuses
                        || cause instanceof SentinelFinding.MasterUnwatched
                        || cause.down().isPresent())
                .flatMap(cause -> FindingSubjects.nodes(cause).stream())
                .collect(Collectors.toSet());
        return first(
                        verdict.health().findings(),
                        ReplicationFinding.LastCopy.class,
                        copy -> joining.contains(copy.holder()))
                .map(ReplicationFinding.LastCopy::holder);
    }

    /** The finding whose button repairs this one. */
    private static Finding cause(Finding finding, Diagnosis diagnosis) {
        List<Finding> all = diagnosis.findings();
        Optional<? extends Finding> cause = switch (finding) {
            // if the Sentinels' master has been made a replica, a failover is not needed
            case ServiceFinding.NoMaster _ -> first(all, SentinelFinding.MasterIsReplica.class, any -> true);
            // views that disagree settle by themselves, unless gossip cannot reach a node
            case SlotFinding.ViewsDisagree _, SlotFinding.SlotsDisputed _ ->
                first(all, MembershipFinding.BusPortClosed.class, any -> true);
            // Sentinels meet through the servers, so those that cannot log in there stay strangers
            case SentinelFinding.QuorumLost _, SentinelFinding.MajorityLost _, SentinelFinding.Unknown _ ->
                first(all, SentinelFinding.Refuses.class, any -> true);
            case SentinelFinding.NoFitReplica f ->
                first(
                        all,
                        SentinelFinding.Refuses.class,
                        refusal -> f.replicas().contains(refusal.server()));
            case ReplicationFinding.ReplicaLinkDown f ->
                first(all, ReplicaLoginRefused.class, login -> login.node().equals(f.replica()));
            case PlacementFinding.MasterWithoutReplica f ->
                first(all, ReplicaLoginRefused.class, login -> login.refusedBy().contains(f.master()));
            case ServiceFinding.TooFewReplicas f ->
                first(all, ReplicaLoginRefused.class, login -> login.refusedBy().contains(f.master()));
            default -> Optional.empty();
        };
        return cause.map(Finding.class::cast).orElse(finding);
    }

    private static <T extends Finding> Optional<T> first(List<Finding> all, Class<T> kind, Predicate<T> fits) {
        return all.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .filter(fits)
                .findFirst();
    }

    private List<String> evidence(Finding finding, FindingWords words, Diagnosis diagnosis) {
        Long last = diagnosis.past().get(finding);
        if (last != null) {
            return List.of(texts.get("evidence.last", health.time(last)));
        }
        return switch (finding) {
            case SlotFinding.ViewsDisagree f ->
                f.groups().stream()
                        .map(group -> texts.get("evidence.group", group.size(), words.nodes(group)))
                        .toList();
            case MembershipFinding.NotKnownToAll f -> List.of(texts.get("evidence.knownBy", words.nodes(f.knownBy())));
            default -> List.of();
        };
    }

    private AreaLine area(Area area, Diagnosis diagnosis, ClusterTopology merged) {
        List<Finding> findings = diagnosis.of(area);
        String name = texts.get("area." + area.name());
        if (!findings.isEmpty()) {
            Condition worst = Condition.of(findings.getFirst().severity());
            return new AreaLine(area, worst, name, texts.get("area.findings", findings.size()));
        }
        if (diagnosis.unsettled().contains(area)) {
            return new AreaLine(area, Condition.UNSEEN, name, texts.get("area.unsettled"));
        }
        if (!diagnosis.covers(area)) {
            boolean isRefused = area == Area.CONFIGURATION && diagnosis.covers(Area.EPOCHS);
            return new AreaLine(area, Condition.UNSEEN, name, texts.get(isRefused ? "area.refused" : "area.unseen"));
        }
        List<ClusterNode> replicas =
                merged.nodes().stream().filter(ClusterNode::isReplica).toList();
        if (area == Area.REPLICATION && replicas.isEmpty()) {
            return new AreaLine(area, Condition.UNSEEN, name, texts.get("area.REPLICATION.none"));
        }
        long silent = replicas.stream()
                .filter(node -> diagnosis
                        .observation()
                        .filter(known -> known.facts().containsKey(node.id()))
                        .isEmpty())
                .count();
        Object[] numbers = {
            quantities.count(HashSlot.COUNT),
            diagnosis.observation().map(known -> known.views().size()).orElse(0),
            merged.nodes().size(),
            replicas.size(),
            ConfigurationCheck.PARAMETERS.size(),
            silent
        };
        if (area == Area.PLACEMENT
                && diagnosis
                        .observation()
                        .filter(known -> known.domains().spansZones(merged))
                        .isPresent()) {
            return new AreaLine(area, Condition.FINE, name, texts.get("area.PLACEMENT.zones"));
        }
        if (area == Area.REPLICATION && silent > 0) {
            return new AreaLine(area, Condition.WARNING, name, texts.get("area.REPLICATION.silent", numbers));
        }
        return new AreaLine(area, Condition.FINE, name, texts.get("area." + area.name() + ".fine", numbers));
    }
}
