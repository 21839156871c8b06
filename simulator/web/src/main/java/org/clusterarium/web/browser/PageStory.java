package org.clusterarium.web.browser;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Everything that has happened since the page was opened, in plain words, with the reason for each step. */
final class PageStory {
    /** The same thing about several nodes within this time is one step. */
    private static final long ONE_STEP_MICROS = 100_000;
    /** Of larger clusters single votes are not told, and steps about different nodes are put together sooner. */
    private static final int FEW_NODES = 12;

    private static final long ONE_STEP_OF_MANY_MICROS = 2_000_000;
    private static final int MOST_NAMES = 2;
    private static final int MOST_ARROWS = 6;

    private final Timeline timeline;
    private final Function<Long, PageMoment> moments;
    private final long timeoutMillis;
    private final Messages texts;
    private final Quantities quantities;
    private final FaultWords faults;

    /** @param timeoutMillis the node timeout */
    PageStory(Timeline timeline, Function<Long, PageMoment> moments, long timeoutMillis, Locale language) {
        this.timeline = timeline;
        this.moments = moments;
        this.timeoutMillis = timeoutMillis;
        texts = Messages.of(PageStory.class, "Page", language);
        quantities = new Quantities(language);
        faults = new FaultWords(language);
    }

    /** All steps until now, in order of time. */
    List<PageStep> steps() {
        List<PageStep> steps = new ArrayList<>();
        List<Long> blows = blows();
        for (int i = 0; i < blows.size(); i++) {
            long end = i + 1 < blows.size() ? blows.get(i + 1) - 1 : Long.MAX_VALUE;
            tell(FailoverStory.since(timeline, blows.get(i), end), steps);
        }
        return steps;
    }

    /** When something was broken: each time a story of its own begins. */
    private List<Long> blows() {
        List<Long> blows = new ArrayList<>();
        long last = Long.MIN_VALUE / 2;
        for (TraceEvent event : timeline.events(Long.MIN_VALUE, Long.MAX_VALUE)) {
            if (event instanceof TraceEvent.FaultInjected injected
                    && injected.fault().heals().isPresent()) {
                if (event.timeMicros() - last > FailoverStory.ONE_BLOW_MICROS) {
                    blows.add(event.timeMicros());
                }
                last = event.timeMicros();
            }
        }
        return blows;
    }

    private void tell(FailoverStory story, List<PageStep> all) {
        DeploymentSnapshot before = timeline.snapshotAt(story.startMicros() - 1);
        boolean isSmall = before.topology().nodes().size() <= FEW_NODES;
        List<StoryStep> steps = matter(story.steps(), isSmall);
        NodeNames names = NodeNames.of(before);
        for (List<StoryStep> group : groups(steps, isSmall)) {
            all.add(step(group, names, steps));
            StoryStep first = group.getFirst();
            if (first.kind() == StoryKind.FAULT) {
                whyNothingHappens(first.timeMicros(), names).ifPresent(all::add);
            }
        }
    }

    private List<StoryStep> matter(List<StoryStep> steps, boolean isSmall) {
        Set<NodeId> suspected = new HashSet<>();
        return steps.stream()
                .filter(step -> switch (step.kind()) {
                    // other steps say the same: slots that are online again, and nodes that are back
                    case CLUSTER_UP, FAIL_CLEARED, SYNCHRONISED_FULLY, SYNCHRONISED_PARTIALLY -> false;
                    case NO_MAJORITY, NO_REPLICA, REFUSES, ACCEPTS, SPLIT_BRAIN -> false;
                    // too much for a newcomer; the sentence under the picture tells them
                    case SENTINEL_EVENT, TOO_FEW_SENTINELS, NOT_CHOSEN -> false;
                    // nodes without a majority refuse everything; those that miss slots are told of by the slots
                    case CLUSTER_DOWN -> step.count() == 0;
                    // a vote is told when the candidate has counted it
                    case VOTE -> isSmall && step.needed() > 0;
                    case PFAIL ->
                        isFailureOfMaster(step) && suspected.add(step.subject().orElseThrow());
                    case PFAIL_CLEARED -> suspected.contains(step.subject().orElseThrow());
                    case FAIL_AGREED -> isFailureOfMaster(step);
                    // others may be gone since an earlier story
                    case ALL_RETURNED -> moments.apply(step.timeMicros()).isWhole();
                    default -> true;
                })
                .toList();
    }

    /** That a replica has failed changes nothing for clients. What those think that are cut off is another story. */
    private boolean isFailureOfMaster(StoryStep step) {
        PageMoment moment = moments.apply(step.timeMicros());
        return step.subject().filter(moment.owners()::contains).isPresent()
                && step.actor().filter(moment::isThere).isPresent();
    }

    /** A story knows only what has been broken since it began; this looks at everything that is broken. */
    private Optional<PageStep> whyNothingHappens(long atMicros, NodeNames names) {
        PageMoment moment = moments.apply(atMicros);
        int owners = moment.owners().size();
        int voters = moment.voters().size();
        int needed = owners / 2 + 1;
        List<NodeId> lost = moment.lost();
        if (owners > 0 && voters < needed) {
            return Optional.of(outlook(
                    atMicros,
                    "NO_MAJORITY",
                    quantities.count(voters),
                    quantities.count(owners),
                    quantities.count(needed)));
        }
        return lost.isEmpty() ? Optional.empty() : Optional.of(outlook(atMicros, "NO_REPLICA", list(lost, names)));
    }

    private PageStep outlook(long atMicros, String key, Object... facts) {
        return new PageStep(
                atMicros,
                key,
                texts.get(key, facts),
                optional(key + ".why", facts),
                optional(key + ".mark", facts),
                List.of(),
                List.of());
    }

    private static List<List<StoryStep>> groups(List<StoryStep> steps, boolean isSmall) {
        List<List<StoryStep>> groups = new ArrayList<>();
        for (StoryStep step : steps) {
            Optional<List<StoryStep>> same = groups.stream()
                    .filter(group -> isOneStep(group.getFirst(), step, isSmall))
                    .findFirst();
            same.ifPresentOrElse(group -> group.add(step), () -> groups.add(new ArrayList<>(List.of(step))));
        }
        return groups;
    }

    private static boolean isOneStep(StoryStep first, StoryStep next, boolean isSmall) {
        if (first.kind() != next.kind()
                || first.kind() == StoryKind.VOTE
                || first.kind() == StoryKind.FAULT
                || first.kind() == StoryKind.REPAIR) {
            return false;
        }
        return isSmall
                ? first.actor().equals(next.actor()) && next.timeMicros() - first.timeMicros() <= ONE_STEP_MICROS
                : next.timeMicros() - first.timeMicros() <= ONE_STEP_OF_MANY_MICROS;
    }

    private PageStep step(List<StoryStep> group, NodeNames names, List<StoryStep> story) {
        StoryStep first = group.getFirst();
        List<NodeId> actors = distinct(group, StoryStep::actor);
        List<NodeId> subjects = distinct(group, StoryStep::subject);
        Object[] facts = {
            first.fault().map(fault -> subject(fault, names)).orElseGet(() -> list(actors, names)),
            list(subjects, names),
            quantities.count(first.kind() == StoryKind.SLOTS_LOST ? HashSlot.COUNT - first.count() : first.count()),
            quantities.count(first.needed()),
            quantities.roughSeconds(first.durationMicros()),
            timeout(),
            quantities.roughSeconds(first.sinceMicros())
        };
        String key = key(first);
        boolean isPlural = Math.max(actors.size(), subjects.size()) > 1 && texts.has(key + ".many");
        return new PageStep(
                first.timeMicros(),
                first.kind().name(),
                texts.get(isPlural ? key + ".many" : key, facts),
                why(first, key, facts),
                optional(key + ".mark", facts),
                Stream.concat(actors.stream(), subjects.stream())
                        .map(NodeId::value)
                        .toList(),
                arrows(first, names, story));
    }

    /** Outside clusters it is the Sentinels who decide. */
    private String why(StoryStep step, String key, Object... facts) {
        boolean isWatched =
                !timeline.snapshotAt(step.timeMicros()).sentinels().all().isEmpty();
        String ofSentinels = key + ".why.sentinels";
        return optional(isWatched && texts.has(ofSentinels) ? ofSentinels : key + ".why", facts);
    }

    private static List<NodeId> distinct(List<StoryStep> group, Function<StoryStep, Optional<NodeId>> node) {
        return group.stream()
                .flatMap(step -> node.apply(step).stream())
                .distinct()
                .toList();
    }

    private static String key(StoryStep step) {
        boolean isSpecial = step.kind() == StoryKind.SLOTS_LOST && step.count() == 0
                || step.kind() == StoryKind.SLOTS_COVERED && step.count() < HashSlot.COUNT
                || step.kind() == StoryKind.PROMOTED && step.needed() == 0;
        return step.fault().map(PageStory::key).orElse(step.kind().name()) + (isSpecial ? ".other" : "");
    }

    private String subject(Fault fault, NodeNames names) {
        return switch (fault) {
            case Fault.KillHost kill -> kill.host();
            case Fault.BootHost boot -> boot.host();
            case Fault.Cut cut -> String.join(", ", cut.hosts());
            default -> faults.done(fault, names::of);
        };
    }

    /** Frequent faults have sentences of their own; others are told as the window tells them. */
    private static String key(Fault fault) {
        return switch (fault) {
            case Fault.KillHost kill -> "KillHost";
            case Fault.BootHost boot -> "BootHost";
            case Fault.Cut cut -> "Cut";
            case Fault.HealPartition heal -> "HealPartition";
            default -> "OtherFault";
        };
    }

    private String timeout() {
        return timeoutMillis % 1_000 == 0 ? timeoutMillis / 1_000 + " s" : quantities.millis(timeoutMillis * 1_000);
    }

    private String optional(String key, Object... facts) {
        return texts.has(key) ? texts.get(key, facts) : "";
    }

    private String list(List<NodeId> nodes, NodeNames names) {
        String listed = nodes.stream().limit(MOST_NAMES).map(names::of).collect(Collectors.joining(", "));
        return nodes.size() > MOST_NAMES
                ? texts.get("more", listed, quantities.count(nodes.size() - MOST_NAMES))
                : listed;
    }

    private List<PageStep.Arrow> arrows(StoryStep step, NodeNames names, List<StoryStep> story) {
        if (step.actor().isEmpty()) {
            return List.of();
        }
        NodeId actor = step.actor().get();
        return switch (step.kind()) {
            case PFAIL -> toSubject(step, to -> new PageStep.Arrow(actor, to, texts.get("arrow.ping"), true));
            case FAIL_AGREED -> {
                String failed = step.subject().map(names::of).orElse("");
                yield toVoters(step, actor, texts.get("arrow.fail", failed), false);
            }
            case ELECTION_STARTED -> toVoters(step, actor, texts.get("arrow.request"), true);
            case VOTE -> votes(step, actor, story);
            case RETURNED_AS_REPLICA ->
                toSubject(step, master -> new PageStep.Arrow(master, actor, texts.get("arrow.data"), false));
            default -> List.of();
        };
    }

    private static List<PageStep.Arrow> toSubject(StoryStep step, Function<NodeId, PageStep.Arrow> arrow) {
        return step.subject().stream().map(arrow).toList();
    }

    /** The votes that the candidate has got so far, and those that it still waits for. */
    private List<PageStep.Arrow> votes(StoryStep step, NodeId candidate, List<StoryStep> story) {
        List<PageStep.Arrow> arrows = new ArrayList<>(toVoters(step, candidate, texts.get("arrow.request"), true));
        for (StoryStep vote : story.subList(0, story.indexOf(step) + 1)) {
            if (vote.kind() == StoryKind.VOTE && vote.actor().equals(step.actor()) && vote.epoch() == step.epoch()) {
                arrows.removeIf(
                        arrow -> vote.subject().filter(arrow.to()::equals).isPresent());
                arrows.addAll(
                        toSubject(vote, voter -> new PageStep.Arrow(voter, candidate, texts.get("arrow.yes"), false)));
            }
        }
        return arrows;
    }

    private List<PageStep.Arrow> toVoters(StoryStep step, NodeId from, String text, boolean isOpen) {
        return moments.apply(step.timeMicros()).voters().stream()
                .filter(voter -> !voter.equals(from))
                .sorted()
                .limit(MOST_ARROWS)
                .map(voter -> new PageStep.Arrow(from, voter, text, isOpen))
                .toList();
    }
}
