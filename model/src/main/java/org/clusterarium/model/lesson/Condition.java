package org.clusterarium.model.lesson;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.check.Completeness;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.check.StatusLight.Answer;
import org.clusterarium.model.check.StatusLight.Question;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/** A condition that an experiment can wait for. */
public enum Condition {
    /** A node does not answer another one: PFAIL or SDOWN. */
    SUSPECTED(
            "suspected",
            sight -> sight.published("+sdown")
                    || sight.happened(event -> event instanceof TraceEvent.Suspected it && it.suspected())),
    /** Enough nodes or Sentinels agree on the failure: FAIL or ODOWN. */
    FAILED(
            "failed",
            sight -> sight.published("+odown")
                    || sight.happened(event -> event instanceof TraceEvent.Failed it && it.failed())),
    /** A master has voted for a replica, or a Sentinel for a leader. */
    VOTED(
            "voted",
            sight -> sight.published("+vote-for-leader") || sight.happened(TraceEvent.VoteGranted.class::isInstance)),
    /** A replica has taken the place of its master. */
    PROMOTED("promoted", sight -> sight.happened(TraceEvent.Promoted.class::isInstance)),
    WRITES_STOP("writes stop", sight -> sight.says(Question.TAKES_WRITES, Answer.NO)),
    WRITES_GO_ON("writes go on", sight -> sight.says(Question.TAKES_WRITES, Answer.YES)),
    TWO_MASTERS(
            "two masters",
            sight -> sight.says(Question.ONE_MASTER, Answer.NO) || sight.says(Question.SOLE_MASTER, Answer.NO)),
    /** The client has looked for its acknowledged writes, and more are gone than at the start. */
    WRITES_LOST("writes lost", LabState::hasLostWrites),
    /** Every server knows all others. */
    MET("met", sight -> sight.now().knowEachOther()),
    /** Every node that answers says {@code cluster_state:fail}. */
    CLUSTER_DOWN(
            "cluster down",
            sight -> !sight.now().health().ok()
                    && sight.now().health().coveredSlots().isEmpty()),
    /** A replica that answers has no connection to its master. */
    LINK_DOWN("link down", LabState::hasUnlinkedReplica),
    LINKS_UP("links up", sight -> !sight.hasUnlinkedReplica()),
    /** A former master has become a replica. */
    DEMOTED(
            "demoted",
            sight -> sight.happened(TraceEvent.BecameReplica.class::isInstance)
                    && sight.now().rivals().isEmpty()),
    /** All Sentinels name the same new master. */
    SWITCHED("switched", LabState::haveSwitched),
    /** Nothing is missing, and lost writes are counted. */
    HEALED(
            "healed",
            sight -> Completeness.isWhole(sight.now())
                    && sight.lights().stream()
                            .allMatch(light -> light.answer() == Answer.YES
                                    || light.question() == Question.WRITES_KEPT && light.answer() == Answer.NO));

    private final String text;
    private final Predicate<LabState> holds;

    Condition(String text, Predicate<LabState> holds) {
        this.text = text;
        this.holds = holds;
    }

    /** The condition's name in the text of an experiment. */
    public String text() {
        return text;
    }

    /** Whether an experiment that waits for this condition is about write availability. */
    boolean concernsOutage() {
        return this != HEALED && this != MET && this != LINK_DOWN && this != LINKS_UP && this != DEMOTED;
    }

    /** Whether the condition holds at {@code nowMicros}. Only events since {@code sinceMicros} count. */
    public boolean holds(Timeline timeline, long sinceMicros, long nowMicros) {
        DeploymentSnapshot now = timeline.snapshotAt(nowMicros);
        return holds.test(new LabState(now, timeline, sinceMicros, nowMicros, StatusLight.of(now)));
    }

    static Optional<Condition> of(String text) {
        return Arrays.stream(values())
                .filter(condition -> condition.text.equals(text))
                .findFirst();
    }

    static String all() {
        return Arrays.stream(values()).map(Condition::text).collect(Collectors.joining(", "));
    }

    /**
     * The state of a lab against which conditions are tested.
     *
     * @param sinceMicros when the last action was taken
     */
    record LabState(
            DeploymentSnapshot now, Timeline timeline, long sinceMicros, long nowMicros, List<StatusLight> lights) {
        boolean happened(Predicate<TraceEvent> wanted) {
            return timeline.events(sinceMicros, nowMicros + 1).stream().anyMatch(wanted);
        }

        boolean published(String channel) {
            return happened(event -> event instanceof TraceEvent.SentinelPublished it
                    && it.event().equals(channel));
        }

        boolean hasLostWrites() {
            return Challenge.lostWrites(timeline, sinceMicros, nowMicros).orElse(0) > 0;
        }

        boolean hasUnlinkedReplica() {
            return now.topology().nodes().stream()
                    .filter(node -> node.isReplica() && now.answers(node.id()))
                    .anyMatch(node ->
                            !Objects.requireNonNull(now.nodes().get(node.id())).masterLinkUp());
        }

        /** An event can be newer than the snapshot, in which all Sentinels then still agree on the old master. */
        boolean haveSwitched() {
            return Completeness.isAgreed(now)
                    && happened(event -> event instanceof TraceEvent.SentinelPublished it
                            && it.event().equals("+switch-master")
                            && ParsedSentinelEvent.of(it.event(), it.text())
                                    .subject()
                                    .filter(now.sentinels().namedMasters()::contains)
                                    .isPresent());
        }

        boolean says(Question question, Answer answer) {
            return lights.stream().anyMatch(light -> light.question() == question && light.answer() == answer);
        }
    }
}
