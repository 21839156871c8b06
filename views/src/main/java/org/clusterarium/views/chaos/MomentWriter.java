package org.clusterarium.views.chaos;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.clusterarium.model.check.LostImporters;
import org.clusterarium.model.check.RecentLoss;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.Situation;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Says in one or two short sentences what happens at a moment, and what it waits for. Needs no toolkit. */
public final class MomentWriter {
    private static final int MAX_LISTED = 3;

    private final Messages messages;
    private final Quantities quantities;
    private final FindingWords findings;
    private final SentinelMomentWriter groups;

    public MomentWriter(Locale language) {
        messages = Messages.of(MomentWriter.class, "Chaos", language);
        quantities = new Quantities(language);
        findings = new FindingWords(language, NodeId::shortForm, MAX_LISTED);
        groups = new SentinelMomentWriter(messages);
    }

    /** The sentence of a moment; the same for the present, for simulations and for recordings. */
    public MomentSentence write(Timeline timeline, long nowMicros) {
        DeploymentSnapshot shown = timeline.snapshotAt(nowMicros);
        if (shown.topology().nodes().isEmpty()) {
            return MomentSentence.NONE;
        }
        NodeNames names = NodeNames.of(shown);
        MomentSentence state = Situation.at(timeline, nowMicros)
                .map(situation -> situation instanceof Situation.Abandoned it
                                && it.masters().stream().allMatch(shown::answers)
                        ? say(
                                "isolated",
                                list(it.masters(), names),
                                it.masters().size(),
                                slots(it.slots()))
                        : writeWithWarning(situation, names, shown, timeline))
                .orElseGet(() -> groups.write(timeline, shown, nowMicros, names));
        return RecentLoss.at(timeline, nowMicros).stream()
                .findFirst()
                .map(loss -> lostKeys(loss, names))
                .map(loss -> new MomentSentence(new MomentSentence(loss, state.now()).whole(), state.next()))
                .orElse(state);
    }

    /** Does not promise that an old master becomes a replica if it may take its slots back. */
    private MomentSentence writeWithWarning(
            Situation situation, NodeNames names, DeploymentSnapshot shown, Timeline timeline) {
        MomentSentence usual = write(situation, names);
        return situation instanceof Situation.Replaced it
                        && LostImporters.find(shown, timeline).contains(it.former())
                ? new MomentSentence(usual.now(), messages.get("moment.replaced.importing", names.of(it.former())))
                : usual;
    }

    /** The words of the finding. {@link FindingWords#what} reads its fields by reflection, which the web page lacks. */
    private String lostKeys(ReplicationFinding.MasterLostKeys loss, NodeNames names) {
        return Messages.of(FindingWords.class, "Finding", messages.locale())
                        .get(
                                "MasterLostKeys.what",
                                names.of(loss.master()),
                                loss.keys(),
                                loss.formerKeys(),
                                loss.tookOver() ? 1 : 0)
                + messages.get("moment.stop");
    }

    MomentSentence write(Situation situation, NodeNames names) {
        return switch (situation) {
            case Situation.Split it -> split(it, names);
            case Situation.NoMajority it ->
                say(
                        "noMajority",
                        it.voters().living(),
                        it.voters().all(),
                        it.voters().needed());
            case Situation.Silent it ->
                say("silent", list(it.masters(), names), it.masters().size());
            case Situation.Suspected it ->
                say(
                        "suspected",
                        list(it.masters(), names),
                        it.by().map(names::of).orElse(messages.get("moment.someone")),
                        it.voters().all(),
                        it.voters().needed(),
                        it.masters().size());
            case Situation.Agreed it ->
                say(
                        "agreed",
                        it.agreed(),
                        it.voters().all(),
                        list(it.masters(), names),
                        it.masters().size());
            case Situation.Scheduled it -> scheduled(it, names);
            case Situation.Overdue it ->
                say("overdue", list(it.masters(), names), it.masters().size());
            case Situation.Voting it -> voting(it, names);
            case Situation.Returned it ->
                say("returned", list(it.masters(), names), it.masters().size());
            case Situation.Abandoned it ->
                say(
                        withoutElection(names.topology()),
                        list(it.masters(), names),
                        it.masters().size(),
                        slots(it.slots()));
            case Situation.Orphaned it -> say("orphaned", names.of(it.master()), slots(it.slots()));
            case Situation.Unassigned it ->
                say(it.slots().size() == HashSlot.COUNT ? "unassigned.all" : "unassigned", slots(it.slots()));
            case Situation.Met it -> say("met", quantities.count(it.servers()));
            case Situation.Unread it -> say("unread", list(it.masters(), names));
            case Situation.Refused it -> say("refused", quantities.count(it.slots()), it.slots());
            case Situation.Misdirected(var move) ->
                say("misdirected", names.of(move.source()), names.of(move.target()), slots(move.slots()));
            case Situation.ReadOnly it ->
                say("readOnly", list(it.masters(), names), it.masters().size());
            case Situation.Replaced it -> say("replaced", names.of(it.former()), names.of(it.by()));
            case Situation.Away it ->
                say("away", list(it.nodes(), names), it.nodes().size());
            case Situation.CutOff it ->
                say("cutOff", String.join(", ", it.hosts()), it.hosts().size());
            case Situation.Copying it -> say("copying", names.of(it.replica()), names.of(it.master()));
            case Situation.Served it -> say("served");
        };
    }

    private MomentSentence split(Situation.Split it, NodeNames names) {
        String key = switch (it.writes()) {
            case ACCEPTED -> "split";
            case REFUSED -> "split.refusing";
            case UNKNOWN -> "split.claimed";
        };
        return say(key, names.of(it.older()), names.of(it.newer()), slots(it.slots()));
    }

    private MomentSentence scheduled(Situation.Scheduled it, NodeNames names) {
        return new MomentSentence(
                write(new Situation.Agreed(it.masters(), it.agreed(), it.voters()), names)
                        .now(),
                messages.get(
                        "moment.scheduled.next", names.of(it.candidate()), quantities.roughSeconds(it.inMicros())));
    }

    private MomentSentence voting(Situation.Voting it, NodeNames names) {
        String now = messages.get("moment.voting", names.of(it.candidate()), it.votes(), it.needed());
        int missing = it.needed() - it.votes();
        if (missing <= 0 || it.awaited().size() < missing) {
            return new MomentSentence(now, missing <= 0 ? "" : messages.get("moment.voting.split"));
        }
        String voters = it.awaited().stream()
                .map(names::of)
                .collect(Collectors.joining(messages.get(missing == 1 ? "moment.or" : "moment.and")));
        return new MomentSentence(
                now,
                missing == 1 || missing >= it.awaited().size()
                        ? messages.get("moment.voting.next", voters, missing)
                        : messages.get("moment.voting.some", list(it.awaited(), names), missing));
    }

    /** The text of a key, and what follows from it if there is such a text. */
    private MomentSentence say(String key, Object... facts) {
        String next = "moment." + key + ".next";
        return new MomentSentence(
                messages.get("moment." + key, facts), messages.has(next) ? messages.get(next, facts) : "");
    }

    private String list(List<NodeId> nodes, NodeNames names) {
        return new FindingWords(messages.locale(), names, MAX_LISTED).nodes(nodes);
    }

    private String slots(SlotSet slots) {
        return findings.slots(slots);
    }

    /** The key of the text about masters for which this program expects no election. */
    private static String withoutElection(ClusterTopology topology) {
        if (topology.has(Capability.CONSENSUS)) {
            return "raft";
        }
        return topology.has(Capability.ELECTION) ? "abandoned" : "controlled";
    }
}
