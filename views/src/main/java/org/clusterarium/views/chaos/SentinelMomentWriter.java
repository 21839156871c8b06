package org.clusterarium.views.chaos;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.FailoverOutlook.Obstacle;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.sentinel.OutlookWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Describes the current moment of a deployment without cluster mode: the latest Sentinel event, and whether the Sentinels can fail over. */
final class SentinelMomentWriter {
    /** Sentinels that have voted for each other know the winner within this time. */
    private static final long ELECTION_MICROS = 2_000_000;

    private static final Set<String> OF_ELECTION =
            Set.of("+try-failover", "+elected-leader", "+switch-master", "-odown");

    private final Messages messages;
    private final StoryFormatter formatter;
    private final OutlookWords outlooks;

    /** @param messages of the bundle {@code Chaos} */
    SentinelMomentWriter(Messages messages) {
        this.messages = messages;
        Locale language = messages.locale();
        formatter = new StoryFormatter(language);
        outlooks = new OutlookWords(language);
    }

    MomentSentence write(Timeline timeline, DeploymentSnapshot shown, long nowMicros, NodeNames names) {
        List<String> masters = answering(shown, true, names);
        for (Service service : shown.sentinels().isEmpty() ? Set.<Service>of() : shown.services()) {
            if (service instanceof Service.Contested(NodeId one, NodeId other)) {
                List<ClusterNode> rivals = shown.topology().nodes().stream()
                        .filter(node -> List.of(one, other).contains(node.id()))
                        .toList();
                String both = rivals.stream()
                        .map(node -> names.of(node.id()))
                        .collect(Collectors.joining(messages.get("moment.and")));
                return new MomentSentence(
                        messages.get("moment.group.split", both), endOfSplit(rivals, shown.sentinels(), names));
            }
        }
        Set<NodeId> refusingMasters = refusingMasters(shown);
        Optional<ClusterNode> lost = shown.topology().masters().stream()
                .filter(master -> !shown.answers(master.id())
                        && (!shown.topology().replicasOf(master.id()).isEmpty() || isNamedBySentinels(master, shown)))
                // a master that refuses the polls still runs, and only Sentinels would replace it
                .filter(master -> !refusingMasters.contains(master.id())
                        || !shown.sentinels().isEmpty())
                .findFirst();
        if (lost.isPresent()) {
            return ofLost(lost.get(), timeline, shown, nowMicros, names);
        }
        // the ledger calls the keys served if the successor takes the writes that the old master refuses
        Optional<String> refusal = shown.refusals().keySet().stream()
                .findFirst()
                .flatMap(old -> successorOfRefusing(shown, names)
                        .map(master -> messages.get("moment.group.fenced", master, names.of(old))));
        if (refusal.isPresent() || !refusingMasters.isEmpty()) {
            String refusing = refusingMasters.stream().map(names::of).collect(Collectors.joining(", "));
            return new MomentSentence(
                    refusal.orElseGet(() -> messages.get("moment.readOnly", refusing, refusingMasters.size())), "");
        }
        Set<String> cutOff = LastingFaults.at(timeline, nowMicros).cutOff();
        if (!cutOff.isEmpty()) {
            String cut = messages.get("moment.cutOff", String.join(", ", new TreeSet<>(cutOff)), cutOff.size());
            // show Sentinel events only if a master is cut off: the cut of another host starts no failover
            return hasMaster(cutOff, shown)
                    ? new MomentSentence(
                            lastSentinelSentence(timeline, shown, nowMicros, _ -> true)
                                    .orElse(cut),
                            afterAnySplitVote(timeline, shown, nowMicros))
                    : new MomentSentence(cut, served(shown, masters, names).now());
        }
        return served(shown, masters, names);
    }

    private static Set<NodeId> refusingMasters(DeploymentSnapshot shown) {
        Map<NodeId, Cause> refusing = new LinkedHashMap<>(shown.refusingMasters());
        refusing.values().removeIf(cause -> cause == Cause.ACL_READS);
        return refusing.keySet();
    }

    private static boolean isNamedBySentinels(ClusterNode master, DeploymentSnapshot shown) {
        return namedMasters(shown.sentinels()).anyMatch(master.id()::equals);
    }

    private static Stream<NodeId> namedMasters(SentinelReports reports) {
        return reports.masterNames().stream()
                .flatMap(name -> reports.leading(name).stream())
                .map(opinion -> AddressId.of(opinion.master().instance().address()));
    }

    private static boolean hasMaster(Set<String> hosts, DeploymentSnapshot shown) {
        return shown.hosts().stream()
                .filter(host -> hosts.contains(host.host().name()))
                .anyMatch(host ->
                        shown.topology().masters().stream().map(ClusterNode::id).anyMatch(host.nodes()::contains));
    }

    private MomentSentence served(DeploymentSnapshot shown, List<String> masters, NodeNames names) {
        List<String> away = answering(shown, false, names);
        MomentSentence state = new MomentSentence(
                messages.get("moment.group.served", masters.size(), String.join(", ", masters)),
                away.isEmpty() ? "" : messages.get("moment.group.away", String.join(", ", away), away.size()));
        // both parts describe the current state; neither is a next step
        boolean isUnwatched = !shown.sentinels().isEmpty()
                && shown.sentinels().all().stream().noneMatch(SentinelReports.SentinelReport::answers);
        return new MomentSentence(state.whole(), isUnwatched ? messages.get("moment.group.unwatched") : "");
    }

    /** What a Sentinel has published last in the latest story, as a sentence. */
    private Optional<String> lastSentinelSentence(
            Timeline timeline, DeploymentSnapshot shown, long nowMicros, Predicate<ParsedSentinelEvent> isWanted) {
        List<StorySentence> sentences = formatter.sentences(
                FailoverStory.latest(timeline, nowMicros).map(story -> ofSentinels(story, isWanted)), shown);
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of(sentences.getLast().text() + messages.get("moment.stop"));
    }

    /** What the Sentinels will do about two masters. They keep the one that they name, which need not be the newer one. */
    private String endOfSplit(List<ClusterNode> rivals, SentinelReports reports, NodeNames names) {
        if (reports.answering().isEmpty()) {
            return messages.get("moment.group.split.unasked");
        }
        return rivals.stream()
                .flatMap(master -> reports.demoting(master.address()).stream())
                .max(Comparator.comparingLong(MasterReport::configEpoch)
                        .thenComparing(report -> report.failoverState().isEmpty()))
                .map(kept -> demotion(kept, reports, names))
                // after SENTINEL RESET or REMOVE, they no longer know a master that was down
                .orElse(messages.get("moment.group.split.unknown"));
    }

    /** Empty while a Sentinel replaces this master: the reports list it until the failover ends. */
    private String demotion(MasterReport kept, SentinelReports reports, NodeNames names) {
        String key = kept.configEpoch() > 0 ? "moment.group.split.next" : "moment.group.split.named";
        boolean stays = reports.opinions(kept.name()).stream()
                .map(SentinelReports.Opinion::master)
                .filter(kept::namesSameServer)
                .allMatch(one -> one.failoverState().isEmpty());
        return stays ? messages.get(key, names.of(AddressId.of(kept.instance().address()))) : "";
    }

    /** Names of the masters that answer, or of all servers that do not. */
    private static List<String> answering(DeploymentSnapshot shown, boolean answers, NodeNames names) {
        return shown.topology().nodes().stream()
                .filter(node -> shown.answers(node.id()) == answers && (node.isMaster() || !answers))
                .map(node -> names.of(node.id()))
                .toList();
    }

    /** False for an event about a server of another master of these Sentinels. */
    private static boolean mayConcern(ParsedSentinelEvent news, String name, SentinelReports reports) {
        return news.subject().flatMap(reports::nameOf).orElse(name).equals(name);
    }

    private static FailoverStory ofSentinels(FailoverStory story, Predicate<ParsedSentinelEvent> isWanted) {
        return new FailoverStory(
                story.startMicros(),
                story.steps().stream()
                        .filter(step -> step.news()
                                .filter(isWanted.and(SentinelMomentWriter::concernsMaster))
                                .isPresent())
                        .toList());
    }

    /** Whether an event is about the master or its failover. That a replica or another Sentinel is down says nothing about those. */
    private static boolean concernsMaster(ParsedSentinelEvent news) {
        return !news.event().endsWith("sdown") || news.type().equals("master");
    }

    private MomentSentence ofLost(
            ClusterNode master, Timeline timeline, DeploymentSnapshot shown, long nowMicros, NodeNames names) {
        String silent = messages.get("moment.silent", names.of(master.id()), 1);
        SentinelReports reports = shown.sentinels();
        Optional<String> watched = reports.nameOf(master.address());
        if (shown.refusesLogin(master.id())) {
            return new MomentSentence(messages.get("moment.group.login", names.of(master.id())), "");
        } else if (shown.isReachedOnlyBySentinels(master)) {
            return new MomentSentence(silent, messages.get("moment.group.reached"));
        } else if (watched.isEmpty()
                && shown.topology().replicasOf(master.id()).stream().anyMatch(replica -> shown.hasLink(replica.id()))
                && !shown.process(master.id()).isHalted()) {
            return new MomentSentence(silent, messages.get("moment.group.linked"));
        } else if (watched.isEmpty()
                && (!reports.answering().isEmpty()
                        || !answering(shown, true, names).isEmpty())) {
            // as after a mistyped REPLICAOF: another master serves, or the Sentinels will choose one
            return new MomentSentence(silent, "");
        } else if (watched.isEmpty()
                && shown.topology().replicasOf(master.id()).stream()
                        .noneMatch(replica -> shown.answers(replica.id()))) {
            return new MomentSentence(silent, "");
        } else if (watched.isEmpty()) {

            return new MomentSentence(
                    silent, messages.get(reports.isEmpty() ? "moment.group.alone" : "moment.group.unwatched"));
        }
        FailoverOutlook outlook = FailoverOutlook.of(reports, watched.get());
        boolean isHindered = outlook.hindrance() != Obstacle.NONE && outlook.hindrance() != Obstacle.UNDER_WAY;
        if (isHindered) {
            return new MomentSentence(silent, outlooks.hindrance(outlook));
        }
        boolean isUnnoticed = reports.leading(watched.get()).stream()
                .allMatch(opinion -> opinion.master().instance().state() == DownState.UP);
        return lastSentinelSentence(timeline, shown, nowMicros, news -> mayConcern(news, watched.get(), reports))
                .map(now -> new MomentSentence(now, afterSplitVote(timeline, reports, watched.get(), nowMicros)))
                .orElseGet(() -> new MomentSentence(silent, isUnnoticed ? messages.get("moment.group.waiting") : ""));
    }

    private String afterAnySplitVote(Timeline timeline, DeploymentSnapshot shown, long nowMicros) {
        return shown.topology().masters().stream()
                .flatMap(master -> shown.sentinels().nameOf(master.address()).stream())
                .findFirst()
                .map(name -> afterSplitVote(timeline, shown.sentinels(), name, nowMicros))
                .orElse("");
    }

    /** What follows an election that no Sentinel has won; empty unless the latest is one. */
    private String afterSplitVote(Timeline timeline, SentinelReports reports, String name, long nowMicros) {
        boolean isUndecided = FailoverStory.latest(timeline, nowMicros).stream()
                .flatMap(story -> story.steps().stream())
                .filter(step -> step.news()
                        .filter(news -> OF_ELECTION.contains(news.event()) && mayConcern(news, name, reports))
                        .isPresent())
                .reduce((earlier, later) -> later)
                .filter(last -> last.news().orElseThrow().event().equals("+try-failover")
                        && nowMicros - last.timeMicros() > ELECTION_MICROS)
                .isPresent();
        return reports.leading(name)
                .filter(any -> isUndecided)
                .map(opinion -> messages.get(
                        "moment.group.splitVote",
                        2 * opinion.master().settings().failoverTimeoutMillis() / 1_000))
                .orElse("");
    }

    /** The master that the latest failover chose, if it answers while other Sentinels name masters that refuse writes. Empty if the Sentinels watch several masters. */
    private static Optional<String> successorOfRefusing(DeploymentSnapshot shown, NodeNames names) {
        SentinelReports sentinels = shown.sentinels();
        List<NodeId> named =
                sentinels.namedMasters().stream().map(AddressId::of).toList();
        if (sentinels.masterNames().size() != 1
                || !named.containsAll(shown.refusals().keySet())) {
            return Optional.empty();
        }
        return sentinels.masterNames().stream()
                .flatMap(name -> sentinels.leading(name).stream())
                .map(opinion -> AddressId.of(opinion.master().instance().address()))
                .filter(master -> shown.answers(master) && !shown.refusals().containsKey(master))
                .filter(master -> shown.topology()
                        .node(master)
                        .filter(ClusterNode::isMaster)
                        .isPresent())
                .map(names::of)
                .findFirst();
    }
}
