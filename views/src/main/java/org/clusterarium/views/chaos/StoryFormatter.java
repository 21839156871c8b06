package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.serverlog.LoggedSentinels;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.chaos.StorySentence.Mood;
import org.clusterarium.views.sentinel.OutlookWords;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Writes a failover story in sentences. Needs no toolkit: the window, the command line and the demo tell the same story. */
public final class StoryFormatter {
    /** Equal steps about several nodes within this time are merged into one sentence. */
    private static final long ONE_SENTENCE_MICROS = 100_000;

    /** Equal events of several Sentinels within this time are merged into one sentence. */
    private static final long ONE_EVENT_MICROS = 1_000_000;

    private static final int MAX_VOTES_SHOWN = 5;
    private static final int TIME_COLUMN = 10;

    private final Messages messages;
    private final Quantities quantities;
    private final FaultWords faults;
    private final OutlookWords outlooks;

    public StoryFormatter(Locale language) {
        messages = Messages.of(StoryFormatter.class, "Chaos", language);
        quantities = new Quantities(language);
        faults = new FaultWords(language);
        outlooks = new OutlookWords(language);
    }

    /**
     * The sentences of a story, in order of time; none without a story.
     *
     * @param snapshot gives the nodes their names
     */
    public List<StorySentence> sentences(Optional<FailoverStory> story, DeploymentSnapshot snapshot) {
        return sentences(story, NodeNames.of(snapshot), micros -> snapshot);
    }

    /** The sentences of a story, with the names of nodes that were removed since. In a timeline from log files, only events name the Sentinels. */
    public List<StorySentence> sentences(Optional<FailoverStory> story, DeploymentSnapshot snapshot, Timeline past) {
        NodeNames names = NodeNames.of(snapshot);
        for (StoryStep step : story.map(FailoverStory::steps).orElse(List.of())) {
            if (!nodes(step).allMatch(names::isKnown)) {
                names = names.with(past.snapshotAt(step.timeMicros()))
                        .with(past.snapshotAt(step.timeMicros() - step.sinceMicros() - 1));
            }
        }
        return sentences(
                story,
                snapshot.topology().has(Capability.BUS) ? names : names.with(LoggedSentinels.addresses(past)),
                past::snapshotAt);
    }

    private static Stream<NodeId> nodes(StoryStep step) {
        Optional<NodeId> hit =
                step.fault().filter(Fault.OfNode.class::isInstance).map(fault -> ((Fault.OfNode) fault).node());
        Optional<NodeId> told =
                step.news().flatMap(ParsedSentinelEvent::subject).map(AddressId::of);
        return Stream.of(step.subject(), step.actor(), hit, told).flatMap(Optional::stream);
    }

    private List<StorySentence> sentences(
            Optional<FailoverStory> story, NodeNames names, LongFunction<DeploymentSnapshot> snapshots) {
        List<StoryStep> steps = story.map(FailoverStory::steps).orElse(List.of()).stream()
                // Sentinels publish some events for programs only
                .filter(step -> step.news()
                        .filter(news -> !messages.has("news." + news.event()))
                        .isEmpty())
                .filter(step ->
                        step.kind() != StoryKind.ACCEPTS || step.subject().isPresent())
                .toList();
        List<StorySentence> sentences = new ArrayList<>();
        StepReasons reasons = new StepReasons(messages, snapshots);
        for (List<StoryStep> group : groups(withoutEarlierVotes(steps))) {
            StoryStep first = group.getFirst();
            String text =
                    text(first, list(group, StoryStep::actor, names), list(group, StoryStep::subject, names), names);
            sentences.add(new StorySentence(
                    first.sinceMicros(),
                    quantities.seconds(first.sinceMicros()),
                    group.size() == 1 ? withLastAnswer(text, first, snapshots) : text,
                    mood(first),
                    first.kind(),
                    reasons.of(first),
                    first.news().map(ParsedSentinelEvent::event).orElse("")));
        }
        return sentences;
    }

    /**
     * The whole story as lines of text, with the outages and the writes at its end.
     *
     * @param sentences of the story
     * @param snapshot supplies the probe's report
     */
    public String asText(FailoverStory story, List<StorySentence> sentences, DeploymentSnapshot snapshot) {
        StringBuilder text = new StringBuilder();
        for (StorySentence sentence : sentences) {
            text.append(" ".repeat(Math.max(0, TIME_COLUMN - sentence.time().length())))
                    .append(sentence.time())
                    .append("  ")
                    .append(sentence.text())
                    .append('\n');
        }
        ProbeReport probe = snapshot.probe();
        probe.interruptions().stream()
                .filter(outage -> outage.toMicros().orElse(Long.MAX_VALUE) >= story.startMicros())
                .forEach(outage -> text.append(outage(
                                outage,
                                snapshot.timeMicros(),
                                snapshot.topology().has(Capability.SLOTS)))
                        .append('\n'));
        if (probe.acknowledged() + probe.refused() > 0) {
            text.append(writes(probe.acknowledged(), probe.refused())).append('\n');
            text.append(lost(probe.lost().isPresent() ? Optional.of(probe.lost().getAsLong()) : Optional.empty()))
                    .append('\n');
        }
        return text.toString();
    }

    /** @param hasSlots false outside a cluster, where only the client of a lab divides its keys by slots */
    String outage(ProbeReport.Interruption outage, long nowMicros, boolean hasSlots) {
        boolean running = outage.toMicros().isEmpty();
        String key = running ? "outage.running" : "outage.over";
        long micros = outage.micros(nowMicros);
        String duration = running ? quantities.roughSeconds(micros) : quantities.seconds(micros);
        SlotSet slots = outage.slots();
        if (!hasSlots && slots.size() < HashSlot.COUNT) {
            return messages.get(key + ".some", duration);
        } else if (slots.ranges().size() > 1) {
            return messages.get(key + ".scattered", quantities.count(slots.size()), duration);
        }
        return messages.get(
                key + (slots.size() == HashSlot.COUNT ? ".all" : ""),
                slots.ranges().getFirst().toString().replace('-', '–'),
                duration);
    }

    /** A running outage of some slots, with the time since which all slots are out. */
    String outage(ProbeReport.Interruption part, ProbeReport.Interruption total, long nowMicros) {
        return messages.get(
                "outage.running.both", outage(part, nowMicros, true), quantities.roughSeconds(total.micros(nowMicros)));
    }

    private String writes(long acknowledged, long refused) {
        return messages.get("writes", quantities.count(acknowledged), quantities.count(refused));
    }

    private String lost(Optional<Long> lost) {
        if (lost.isEmpty()) {
            return messages.get("lost.unknown");
        }
        return lost.get() == 0
                ? messages.get("lost.none")
                : messages.get("lost", quantities.count(lost.get()), lost.get());
    }

    String noNodeFailed() {
        return messages.get("writes.busy");
    }

    /** Leaves out votes that came too late to count. Keeps one vote of a large election: the latest that the candidate has counted, or else the latest. */
    private static List<StoryStep> withoutEarlierVotes(List<StoryStep> steps) {
        Map<List<Object>, List<StoryStep>> elections = new HashMap<>();
        for (StoryStep step : steps) {
            if (step.kind() == StoryKind.VOTE) {
                elections
                        .computeIfAbsent(List.of(step.actor(), step.epoch()), first -> new ArrayList<>())
                        .add(step);
            }
        }
        Set<StoryStep> leftOut = new HashSet<>();
        for (List<StoryStep> votes : elections.values()) {
            if (votes.stream().anyMatch(vote -> vote.needed() > 0 && vote.count() >= vote.needed())) {
                // the candidate no longer counts votes when it has won
                votes.stream().filter(vote -> vote.needed() == 0).forEach(leftOut::add);
            }
            if (votes.size() > MAX_VOTES_SHOWN) {
                List<StoryStep> counted =
                        votes.stream().filter(vote -> vote.needed() > 0).toList();
                leftOut.addAll(votes);
                leftOut.remove(counted.isEmpty() ? votes.getLast() : counted.getLast());
            }
        }
        return steps.stream().filter(step -> !leftOut.contains(step)).toList();
    }

    private static List<List<StoryStep>> groups(List<StoryStep> steps) {
        List<List<StoryStep>> groups = new ArrayList<>();
        for (StoryStep step : steps) {
            Optional<List<StoryStep>> same = groups.stream()
                    .filter(group -> saysTheSame(group.getFirst(), step))
                    .findFirst();
            if (same.isPresent()) {
                same.get().add(step);
            } else {
                groups.add(new ArrayList<>(List.of(step)));
            }
        }
        return groups;
    }

    private static boolean saysTheSame(StoryStep one, StoryStep other) {
        if (one.news().isPresent()) {
            return one.news().equals(other.news()) && other.timeMicros() - one.timeMicros() < ONE_EVENT_MICROS;
        }
        boolean listsSubjects = switch (one.kind()) {
            case SILENT,
                    ANSWERS,
                    RESTARTED,
                    FORGOTTEN,
                    NO_REPLICA,
                    UNSAVED_WRITES,
                    PFAIL,
                    PFAIL_CLEARED,
                    FAIL_AGREED,
                    FAIL_CLEARED -> true;
            case REFUSES -> one.obstacle().equals(other.obstacle());
            default -> false;
        };
        return listsSubjects
                && one.kind() == other.kind()
                && one.actor().equals(other.actor())
                && one.count() == other.count()
                && one.needed() == other.needed()
                && other.timeMicros() - one.timeMicros() <= ONE_SENTENCE_MICROS;
    }

    private static String list(List<StoryStep> group, Function<StoryStep, Optional<NodeId>> node, NodeNames names) {
        return group.stream()
                .flatMap(step -> node.apply(step).stream())
                .distinct()
                .map(names::of)
                .collect(Collectors.joining(", "));
    }

    private String text(ParsedSentinelEvent news, String sentinels, NodeNames names) {
        String key = "news." + news.event();
        String[] vote = news.rest().split(" ");
        if (news.event().equals("+vote-for-leader") && vote.length == 2 && NodeId.isValid(vote[0])) {
            return messages.get(key, sentinels, "", names.of(new NodeId(vote[0])), vote[1]);
        }
        return messages.get(
                key,
                sentinels,
                news.subject().isEmpty() ? "" : messages.get("type." + news.type()),
                news.subject().map(names::ofAddress).orElse(""),
                news.rest().replace("#quorum ", ""));
    }

    private String reason(StoryStep.RejectionReason handicap) {
        return handicap.fitness() == ReplicaFitness.FIT
                ? messages.get("step.not_chosen." + handicap.comparison().name())
                : outlooks.unfit(handicap.fitness());
    }

    private String text(StoryStep step, String actor, String subjects, NodeNames names) {
        String count = quantities.count(step.count());
        String needed = quantities.count(step.needed());
        String epoch = Long.toString(step.epoch());
        String key = "step." + step.kind().name().toLowerCase(Locale.ROOT);
        return switch (step.kind()) {
            case FAULT, REPAIR ->
                step.fault().map(fault -> faults.done(fault, names::of)).orElse("");
            case SILENT, ANSWERS, RESTARTED, FORGOTTEN, STOPPED, NO_REPLICA, UNSAVED_WRITES, ACCEPTS ->
                messages.get(key, subjects);
            case REFUSES -> messages.get(key + "." + step.obstacle().orElseThrow(), subjects);
            case NO_MAJORITY -> messages.get(key, step.count(), needed);
            case PFAIL, PFAIL_CLEARED, FAIL_CLEARED, REPLICA_FOLLOWS, RETURNED_AS_REPLICA ->
                messages.get(key, actor, subjects);
            case SPLIT_BRAIN ->
                messages.get(names.topology().has(Capability.SLOTS) ? key + ".slots" : key, actor, subjects);
            case FAIL_AGREED -> messages.get(step.needed() == 0 ? key + ".seen" : key, subjects, step.count(), needed);
            case RETURNED_EMPTY, PROMOTED_EMPTY -> messages.get(key, subjects, count, needed);
            case CLUSTER_DOWN -> messages.get(step.count() > 0 ? key + ".uncovered" : key, actor);
            case CLUSTER_UP -> messages.get(key);
            case ELECTION_SCHEDULED -> messages.get(key, actor, quantities.millis(step.durationMicros()), count);
            case ELECTION_STARTED -> messages.get(key, actor, epoch);
            // votes are not always known
            case VOTE, PROMOTED ->
                messages.get(step.needed() == 0 ? key + ".seen" : key, actor, subjects, count, needed, epoch);
            case SLOTS_LOST ->
                messages.get(step.count() == 0 ? key + ".all" : key, quantities.count(HashSlot.COUNT - step.count()));
            case SLOTS_COVERED -> messages.get(step.count() == HashSlot.COUNT ? key + ".all" : key, count);
            case SLOTS_PARTLY_COVERED -> messages.get(key, count);
            case SYNCHRONISED_FULLY, SYNCHRONISED_PARTIALLY ->
                messages.get(key, actor, subjects, quantities.millis(step.durationMicros()));
            case ALL_RETURNED -> messages.get(key, count);
            case SENTINEL_EVENT -> text(step.news().orElseThrow(), actor, names);
            case SENTINEL_CUT_OFF -> messages.get(key, actor);
            case TOO_FEW_SENTINELS -> messages.get(key, actor, step.count() - 1, needed);
            case NOT_CHOSEN ->
                messages.get(key, subjects, reason(step.handicap().orElseThrow()));
        };
    }

    private static Mood mood(String event) {
        return switch (event) {
            case "+sdown", "+odown", "+tilt" -> Mood.BAD;
            case "+switch-master", "+promoted-slave", "-sdown", "-odown", "-tilt" -> Mood.GOOD;
            default -> event.startsWith("-failover") ? Mood.BAD : Mood.NEUTRAL;
        };
    }

    private static Mood mood(StoryStep step) {
        return switch (step.kind()) {
            case SENTINEL_EVENT -> mood(step.news().orElseThrow().event());
            case FAULT, SILENT, NO_REPLICA, NO_MAJORITY, TOO_FEW_SENTINELS, FAIL_AGREED, CLUSTER_DOWN, SLOTS_LOST ->
                Mood.BAD;
            case REFUSES, SPLIT_BRAIN, STOPPED, UNSAVED_WRITES, RETURNED_EMPTY, PROMOTED_EMPTY -> Mood.BAD;
            case PFAIL, RESTARTED, SENTINEL_CUT_OFF, ELECTION_SCHEDULED, ELECTION_STARTED, SLOTS_PARTLY_COVERED ->
                Mood.WORRYING;
            case ANSWERS, ACCEPTS, PROMOTED, SLOTS_COVERED, CLUSTER_UP, ALL_RETURNED, FAIL_CLEARED, PFAIL_CLEARED ->
                Mood.GOOD;
            case REPAIR,
                    FORGOTTEN,
                    VOTE,
                    NOT_CHOSEN,
                    REPLICA_FOLLOWS,
                    RETURNED_AS_REPLICA,
                    SYNCHRONISED_FULLY,
                    SYNCHRONISED_PARTIALLY -> Mood.NEUTRAL;
        };
    }

    /** Tells how much older the failure of a real server can be. Its story counts from the first question without an answer. */
    private String withLastAnswer(String text, StoryStep step, LongFunction<DeploymentSnapshot> snapshots) {
        if (step.kind() != StoryKind.SILENT || step.sinceMicros() != 0) {
            return text;
        }
        return step.subject()
                .map(snapshots.apply(step.timeMicros() - 1).nodes()::get)
                .filter(status -> status.reachable() && !status.runId().isEmpty())
                .map(status -> step.timeMicros() - status.asOfMicros())
                .filter(gap -> gap >= ONE_SENTENCE_MICROS)
                .map(gap -> messages.get("step.silent.last", text, quantities.roughSeconds(gap)))
                .orElse(text);
    }
}
