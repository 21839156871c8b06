package org.clusterarium.app.engine.session;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.engine.monitor.poll.RefusedPolls;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.Question;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.observe.SnapshotAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/** Gives the surveys of one check to a ledger, as a monitor gives it its polls. Not thread-safe. */
final class SurveyLedger {
    /** No rule needs more answers of a server. */
    private static final int ROUNDS = 3;

    private final Testimony testimony = new Testimony();
    private DeploymentSnapshot last = DeploymentSnapshot.EMPTY;
    private Optional<Long> lastEndMicros = Optional.empty();
    private int rounds;

    /** Returns the answers of a session as a snapshot, with the service that all rounds so far prove. */
    DeploymentSnapshot judge(Session session, Optional<ClusterObservation> survey, SentinelReports sentinels) {
        List<NodeObservation> foreign = MemberViews.foreignAnswers(session.answers());
        List<NodeObservation> answers =
                session.answers().stream().filter(one -> !foreign.contains(one)).toList();
        // the wait for a silent server must not make the answers of the others look old
        long micros =
                answers.stream().mapToLong(NodeObservation::timeMicros).max().orElseGet(Time.REAL::nowMicros);
        long askedMicros = lastEndMicros.orElseGet(
                () -> answers.stream().mapToLong(NodeObservation::timeMicros).reduce(micros, Math::min));
        DeploymentSnapshot poll = RefusedPolls.addTo(
                SnapshotAssembler.assemble(
                        last, NodeObservation.inGroups(answers, sentinels), Surroundings.REMOTE, micros),
                session.troubles(),
                session.gateway().routes()::reachable);
        Map<NodeId, NodeStatus> statuses = new LinkedHashMap<>(poll.nodes());
        survey.ifPresent(seen -> statuses.replaceAll(
                (id, status) -> obstacles(seen, id).stream().reduce(status, NodeStatus::with, (_, last) -> last)));
        Map<NodeId, Question> questions = new HashMap<>();
        // Sentinels are asked before the servers, and their reports must count for a silent one
        Question failed =
                Question.at(Span.at(askedMicros - Tolerances.answerMicros(0)).with(Span.at(micros)));
        poll.nodes().keySet().forEach(node -> questions.put(node, failed));
        answers.forEach(answer ->
                answer.id().ifPresent(id -> questions.put(id, Question.of(answer, askedMicros, askedMicros))));
        last = testimony.judge(
                SentinelViews.withSentinels(poll.withNodes(statuses), sentinels, last.topology()), questions);
        lastEndMicros = Optional.of(Time.REAL.nowMicros());
        rounds++;
        return last;
    }

    /** What the probes and the settings of a survey add to the answers. */
    private static Set<WriteObstacle> obstacles(ClusterObservation survey, NodeId server) {
        Set<WriteObstacle> all = WriteCheck.refusals(survey.factsOf(server), survey.settingsOf(server));
        if (all.contains(WriteObstacle.SNAPSHOT)) {
            all.add(WriteObstacle.MISCONF);
        }
        all.addAll(survey.factsOf(server).obstacles());
        return all;
    }

    /** Whether further answers can change the decision: a service is unknown although its masters answer, or two masters claim the same keys. */
    boolean needsAnotherRound() {
        return rounds < ROUNDS && last.stretches().stream().anyMatch(this::isOpen);
    }

    private boolean isOpen(Stretch stretch) {
        List<ClusterNode> masters = last.nodes().keySet().stream()
                .filter(last::answers)
                .flatMap(node -> last.ownRecord(node).stream())
                .filter(ClusterNode::isMaster)
                .toList();
        return switch (stretch.service()) {
            case Service.Unknown _ ->
                last.topology().masters().stream()
                        .filter(master -> stretch.shard().servers().contains(master.id())
                                || !master.slots().and(stretch.slots()).isEmpty())
                        .allMatch(master -> last.answers(master.id()));
            case Service.Served _ ->
                masters.stream()
                                        .filter(master ->
                                                stretch.shard().servers().contains(master.id()))
                                        .count()
                                > 1
                        || !SlotSet.inSeveral(
                                        masters.stream().map(ClusterNode::slots).toList())
                                .isEmpty();
            case Service.Refused _, Service.Contested _ -> false;
        };
    }
}
