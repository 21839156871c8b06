package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.Question;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** When each server was last asked, so that the ledger knows in which span its answer was true. Thread-safe. */
final class AskedQuestions {
    /** After a failure to connect, a gateway repeats that failure for so long without asking. */
    private static final long REPEAT_MICROS = 500_000;

    /** When the last answered question was sent, and the last one that also asked for the list of nodes. */
    private record Sent(long micros, long viewMicros) {}

    private final Map<NodeAddress, Sent> answered = new ConcurrentHashMap<>();
    /** The failed questions whose failure a gateway may still repeat, the oldest first. */
    private final Map<NodeAddress, List<Span>> failed = new ConcurrentHashMap<>();

    /** Call it after the answer has become the latest one. */
    void answered(NodeAddress address, long askedMicros, NodeObservation answer) {
        failed.remove(address);
        Sent sent = new Sent(askedMicros, askedMicros);
        boolean hasView = answer.viewMicros() >= askedMicros;
        answered.merge(address, sent, (before, _) -> hasView ? sent : new Sent(askedMicros, before.viewMicros()));
    }

    void failed(NodeAddress address, long askedMicros, long nowMicros) {
        failed.merge(
                address,
                List.of(Span.at(askedMicros).with(Span.at(nowMicros))),
                (earlier, last) -> Stream.concat(
                                earlier.stream().filter(one -> askedMicros - one.latestMicros() <= REPEAT_MICROS),
                                last.stream())
                        .toList());
    }

    /** Notes that all servers have answered a heartbeat. */
    void repeated(long askedMicros) {
        answered.replaceAll((_, before) -> new Sent(askedMicros, before.viewMicros()));
    }

    void retain(Set<NodeAddress> servers) {
        answered.keySet().retainAll(servers);
        failed.keySet().retainAll(servers);
    }

    /** Copy it before reading the latest answers. One that arrives in between then gets too wide a span, and never a wrong one. */
    AskedQuestions copy() {
        AskedQuestions copy = new AskedQuestions();
        copy.answered.putAll(answered);
        copy.failed.putAll(failed);
        return copy;
    }

    /** The questions from which a snapshot was made. */
    Map<NodeId, Question> behind(DeploymentSnapshot snapshot, List<NodeObservation> answers, PollPlan plan) {
        Map<NodeId, Question> questions = new HashMap<>();
        for (ClusterNode node : snapshot.topology().nodes()) {
            if (!snapshot.answers(node.id())) {
                Optional.ofNullable(failed.get(plan.reachable()
                                .apply(node.id(), node.address())
                                .withoutBus()))
                        .flatMap(spans -> spans.stream().reduce(Span::with))
                        .ifPresent(at -> questions.put(node.id(), Question.at(at)));
            }
        }
        for (NodeObservation answer : answers) {
            Sent sent = answered.getOrDefault(answer.address(), new Sent(0, 0));
            answer.id()
                    .filter(snapshot::answers)
                    .ifPresent(id -> questions.put(id, Question.of(answer, sent.micros(), sent.viewMicros())));
        }
        return questions;
    }
}
