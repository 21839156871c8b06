package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.loss.Loss;
import org.clusterarium.model.loss.MasterChange;
import org.clusterarium.model.loss.WriteLosses;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Gives each incident the answers of {@link WriteLosses} that belong to it. An answer can still change after its incident has ended. */
final class LossAnswers {
    private final WriteLosses losses = new WriteLosses();
    private final Map<Long, Answers> byStart = new HashMap<>();

    /** When each change that needed an incident of its own has got one, by its number. */
    private final Map<Long, Long> announcedMicros = new HashMap<>();

    /** The numbers of the changes that an operation of this program has made. The operation checks the data itself. */
    private final Set<Long> own = new HashSet<>();

    private List<MasterChange> changes = List.of();
    private DeploymentSnapshot poll = DeploymentSnapshot.EMPTY;

    /** What is known about the writes in one incident. */
    private static final class Answers {
        private final Map<Long, MasterChange> changes = new TreeMap<>();

        /** The masters that have failed, were cut off, have restarted or were replaced. */
        private final Set<NodeId> named = new TreeSet<>();

        /** The masters that have no change, but whose fate is open. */
        private final Map<NodeId, Loss.Possible> open = new TreeMap<>();

        /** The masters that were first read when the incident had begun. */
        private final Set<NodeId> unknown = new TreeSet<>();

        /** Whether another incident of the same time has a loss, or may have one. */
        private boolean overlapsLoss;

        private boolean hasEnded;

        /** The servers when the incident was found. One that joins later has no past to ask about. */
        private final Set<NodeId> members;

        Answers(Set<NodeId> members) {
            this.members = members;
        }
    }

    /** Takes the evidence of a poll. */
    void note(DeploymentSnapshot now, boolean isOperating) {
        ClusterTopology topology = now.topology();
        for (ClusterNode node : topology.nodes()) {
            Optional.ofNullable(now.nodes().get(node.id()))
                    .flatMap(NodeStatus::writes)
                    .ifPresent(reading -> losses.accept(node.id(), reading, isServing(node, now)));
        }
        emptied(poll.topology(), topology).forEach(losses::noteEmptied);
        poll = now;
        Set<Long> known = changes.stream().map(MasterChange::number).collect(Collectors.toSet());
        changes = losses.changes();
        Set<Long> numbers = changes.stream().map(MasterChange::number).collect(Collectors.toSet());
        numbers.stream()
                .filter(number -> isOperating && !known.contains(number))
                .forEach(own::add);
        own.retainAll(numbers);
        announcedMicros.keySet().retainAll(numbers);
        // a change that is gone before it has settled was a promotion that was taken back
        byStart.values()
                .forEach(one -> one.changes
                        .values()
                        .removeIf(change -> !change.isSettled() && !numbers.contains(change.number())));
    }

    private static boolean isServing(ClusterNode node, DeploymentSnapshot poll) {
        return poll.topology().isServing(node) && !poll.sentinels().haveReplaced(node);
    }

    /** The masters whose last slots have gone to masters that had slots already. A failover gives them to a former replica. */
    private static Stream<NodeId> emptied(ClusterTopology before, ClusterTopology now) {
        Set<NodeId> owners = now.owners().stream().map(ClusterNode::id).collect(Collectors.toSet());
        return before.owners().stream()
                .filter(was -> !owners.contains(was.id()))
                .filter(was -> was.slots()
                        .minus(SlotSet.union(before.owners().stream().map(other -> now.slotsOf(other.id()))))
                        .isEmpty())
                .map(ClusterNode::id);
    }

    /** The symptoms of losses that no incident would show: a certain loss is an outage, and a possible one at least begins an incident. */
    List<Symptom> symptoms(Collection<Incident> incidents, long nowMicros) {
        List<Symptom> symptoms = new ArrayList<>();
        for (MasterChange change : changes) {
            List<Incident> its = incidentsOf(change, incidents);
            boolean isCertain = change.loss() instanceof Loss.AtLeast;
            boolean isUnshown = isCertain
                    ? its.stream()
                            .noneMatch(one -> one.worst() == HealthState.OUTAGE
                                    && (one.endMicros().isEmpty() || tellsOf(one, change)))
                    : change.loss() instanceof Loss.Possible
                            && change.isSettled()
                            && its.isEmpty()
                            && !own.contains(change.number());
            if (isUnshown && announcedMicros.putIfAbsent(change.number(), nowMicros) == null) {
                Symptom loss = new Symptom(
                                nowMicros, isCertain ? HealthState.OUTAGE : HealthState.HEALTHY, _ -> Stream.empty())
                        .confirm();
                loss.end(nowMicros);
                symptoms.add(loss);
            }
        }
        return symptoms;
    }

    private boolean tellsOf(Incident incident, MasterChange change) {
        return Optional.ofNullable(byStart.get(incident.startMicros()))
                .map(known -> known.changes.get(change.number()))
                .filter(told -> told.loss() instanceof Loss.AtLeast)
                .isPresent();
    }

    /** The incidents of that time which name the master; else the latest of that time. */
    private List<Incident> incidentsOf(MasterChange change, Collection<Incident> incidents) {
        List<Incident> overlapping =
                incidents.stream().filter(one -> overlaps(one, change)).toList();
        List<Incident> naming = overlapping.stream()
                .filter(one -> answersOf(one).named.contains(change.master()))
                .toList();
        Stream<Incident> its = naming.isEmpty()
                ? overlapping.stream().max(Comparator.comparingLong(Incident::startMicros)).stream()
                : naming.stream();
        Long announced = announcedMicros.get(change.number());
        Stream<Incident> announcing = incidents.stream()
                .filter(one -> announced != null && overlaps(one, announced, announced))
                .max(Comparator.comparingLong(Incident::startMicros))
                .stream();
        return Stream.concat(its, announcing).distinct().toList();
    }

    private static boolean overlaps(Incident incident, MasterChange change) {
        // the times of an incident are estimated between two polls
        return overlaps(
                incident, change.fromMicros() - Symptom.CERTAIN_MICROS, change.toMicros() + Symptom.CERTAIN_MICROS);
    }

    private static boolean overlaps(Incident incident, long fromMicros, long toMicros) {
        return incident.startMicros() <= toMicros
                && fromMicros <= incident.endMicros().orElse(Long.MAX_VALUE);
    }

    private void noteMasters(Incident incident) {
        Set<NodeId> named = answersOf(incident).named;
        for (IncidentFact fact : incident.facts()) {
            switch (fact) {
                case IncidentFact.MasterFailed failed -> named.add(failed.master());
                case IncidentFact.Restarted restarted -> named.add(restarted.master());
                case IncidentFact.TookOver takeover -> named.add(takeover.master());
                case IncidentFact.CutOff cut
                when losses.wasMasterAt(cut.node(), cut.timeMicros()) -> named.add(cut.node());
                default -> {}
            }
        }
    }

    /** Brings the answers up to date with the last poll. */
    void update(Collection<Incident> incidents) {
        byStart.keySet().retainAll(incidents.stream().map(Incident::startMicros).collect(Collectors.toSet()));
        incidents.forEach(this::noteMasters);
        for (MasterChange change : changes) {
            List<Incident> its = incidentsOf(change, incidents);
            for (Incident incident : incidents) {
                Answers answers = answersOf(incident);
                if (its.contains(incident)) {
                    answers.changes.put(change.number(), change);
                } else {
                    answers.changes.remove(change.number());
                    answers.overlapsLoss |=
                            change.isSettled() && !(change.loss() instanceof Loss.None) && overlaps(incident, change);
                }
            }
        }
        incidents.forEach(incident -> updateOpenFates(incident, answersOf(incident)));
    }

    private Answers answersOf(Incident incident) {
        return byStart.computeIfAbsent(
                incident.startMicros(),
                first -> new Answers(Set.copyOf(poll.nodes().keySet())));
    }

    private void updateOpenFates(Incident incident, Answers answers) {
        if (!answers.hasEnded) {
            Set<NodeId> serving = poll.topology().masters().stream()
                    .filter(master -> isServing(master, poll))
                    .map(ClusterNode::id)
                    .collect(Collectors.toSet());
            Set<NodeId> changed =
                    answers.changes.values().stream().map(MasterChange::master).collect(Collectors.toSet());
            Set<NodeId> named = answers.named;
            answers.open.clear();
            answers.unknown.clear();
            for (NodeId master : Stream.concat(serving.stream(), named.stream().filter(one -> !changed.contains(one)))
                    .toList()) {
                if ((named.contains(master) || answers.members.contains(master))
                        && !losses.knowsSince(master, firstMentionMicros(incident, master))) {
                    answers.unknown.add(master);
                } else if (!poll.answers(master) || named.contains(master) && isAway(incident, master)) {
                    answers.open.put(master, losses.atStake(master));
                }
            }
            // one sentence about a master is enough while it has not been a master again
            changed.stream()
                    .filter(master -> answers.changes.values().stream()
                            .anyMatch(one -> one.master().equals(master) && !one.isSettled()))
                    .forEach(answers.open::remove);
            answers.hasEnded = incident.endMicros().isPresent();
        }
        incident.endMicros()
                .ifPresent(end -> answers.open.keySet().removeIf(master -> losses.hasAnsweredSince(master, end)));
    }

    private static long firstMentionMicros(Incident incident, NodeId master) {
        return incident.facts().stream()
                .filter(fact -> fact instanceof IncidentFact.MasterFailed failed
                        && failed.master().equals(master))
                .mapToLong(IncidentFact::timeMicros)
                .findFirst()
                .orElse(incident.startMicros());
    }

    /** Whether the other servers still miss a master. It may be replaced at any moment. */
    private static boolean isAway(Incident incident, NodeId master) {
        boolean isAway = false;
        for (IncidentFact fact : incident.facts()) {
            isAway = switch (fact) {
                case IncidentFact.MasterFailed failed when failed.master().equals(master) -> true;
                case IncidentFact.CutOff cut when cut.node().equals(master) -> true;
                case IncidentFact.Returned back when back.node().equals(master) -> false;
                default -> isAway;
            };
        }
        return isAway;
    }

    /** Returns the incident with its answers. One that is only a risk and concerns no master has none. */
    Incident addTo(Incident incident) {
        Answers answers = answersOf(incident);
        Set<NodeId> named = answers.named;
        long micros = incident.facts().isEmpty()
                ? incident.startMicros()
                : incident.facts().getLast().timeMicros();
        List<IncidentFact> told = new ArrayList<>();
        answers.changes.values().forEach(change -> lossOf(change, micros).ifPresent(told::add));
        boolean isAsked = !named.isEmpty()
                || incident.worst() == HealthState.OUTAGE
                || incident.facts().stream().anyMatch(IncidentFact.NoAnswer.class::isInstance);
        if (isAsked) {
            told.addAll(doubts(answers, named, micros));
        }
        boolean isCalm = incident.endMicros().isPresent()
                || !incident.hasOngoingOutage() && incident.silence().isEmpty();
        if (told.isEmpty() && isAsked && isCalm && !answers.overlapsLoss) {
            told.add(new IncidentFact.NoWritesLost(micros, Optional.empty()));
        } else {
            Set<NodeId> spared = new TreeSet<>(named);
            spared.removeAll(answers.open.keySet());
            spared.removeAll(answers.unknown);
            answers.changes.values().stream()
                    .filter(change -> !(change.loss() instanceof Loss.None))
                    .map(MasterChange::master)
                    .forEach(spared::remove);
            spared.forEach(master -> told.add(new IncidentFact.NoWritesLost(micros, Optional.of(master))));
        }
        return told.isEmpty()
                ? incident
                : new Incident(
                        incident.startMicros(),
                        incident.endMicros(),
                        incident.worst(),
                        Stream.concat(incident.facts().stream(), told.stream().distinct())
                                .toList(),
                        incident.addresses());
    }

    private static Optional<IncidentFact> lossOf(MasterChange change, long micros) {
        return switch (change.loss()) {
            case Loss.None none -> Optional.empty();
            case Loss.AtLeast lost ->
                Optional.of(new IncidentFact.WritesLost(
                        micros, change.master(), lost.writes(), lost.afterMicros(), lost.untilMicros()));
            case Loss.Possible maybe ->
                Optional.of(
                        new IncidentFact.WritesMayBeLost(micros, Optional.of(change.master()), maybe.afterMicros()));
        };
    }

    /** A fact for each named master whose fate is open, and one for all others: a silence of all servers must not list them. */
    private static List<IncidentFact> doubts(Answers answers, Set<NodeId> named, long micros) {
        Map<NodeId, OptionalLong> after = new TreeMap<>();
        answers.open.forEach((master, stake) -> after.put(master, stake.afterMicros()));
        answers.unknown.forEach(master -> after.put(master, OptionalLong.empty()));
        List<NodeId> others = after.keySet().stream()
                .filter(master -> !named.contains(master))
                .toList();
        List<IncidentFact> doubts = new ArrayList<>();
        after.forEach((master, safe) -> {
            if (named.contains(master) || others.size() == 1) {
                doubts.add(new IncidentFact.WritesMayBeLost(micros, Optional.of(master), safe));
            }
        });
        if (others.size() > 1) {
            OptionalLong earliest = others.stream()
                    .map(after::get)
                    .min(Comparator.comparingLong(safe -> safe.orElse(Long.MIN_VALUE)))
                    .orElseThrow();
            doubts.add(new IncidentFact.WritesMayBeLost(micros, Optional.empty(), earliest));
        }
        return doubts;
    }
}
