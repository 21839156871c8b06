package org.clusterarium.views.words;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerFinding;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** Findings of a check in words, for the window and for the command line: what is so, why it matters, what helps. Needs no toolkit. */
public final class FindingWords {
    private static final String MEMORY = "maxmemory";

    private final Messages texts;
    private final Quantities quantities;
    private final Function<NodeId, String> names;
    private final int mostListed;
    private final int allNodes;

    /**
     * @param names what nodes are called
     * @param mostListed so many nodes or ranges of slots are listed before the rest is only counted; at least 1
     */
    public FindingWords(Locale language, Function<NodeId, String> names, int mostListed) {
        this(language, names, mostListed, 0);
    }

    private FindingWords(Locale language, Function<NodeId, String> names, int mostListed, int allNodes) {
        this.texts = Messages.of(FindingWords.class, "Finding", language);
        this.quantities = new Quantities(language);
        this.names = names;
        this.mostListed = mostListed;
        this.allNodes = allNodes;
    }

    /** Returns words for a survey in which so many nodes answered: what is so for all of them, or what all of them say, is told without their names. */
    public FindingWords among(int nodes) {
        return new FindingWords(texts.locale(), names, mostListed, nodes);
    }

    /** Words for a terminal: nodes by their addresses, and nothing left out. */
    public static FindingWords ofAddresses(ClusterTopology topology, Locale language) {
        return ofAddresses(topology, Map.of(), language);
    }

    /**
     * Words for a terminal that also name others by their addresses.
     *
     * @param others where they are, such as Sentinels
     */
    public static FindingWords ofAddresses(ClusterTopology topology, Map<NodeId, NodeAddress> others, Locale language) {
        return new FindingWords(
                language,
                id -> topology.node(id)
                        .map(ClusterNode::name)
                        .or(() -> Optional.ofNullable(others.get(id)).map(NodeAddress::hostAndPort))
                        .orElseGet(id::shortForm),
                Integer.MAX_VALUE);
    }

    /** What is so, in one sentence without a full stop. */
    public String what(Finding finding) {
        String ofAll = kind(finding) + ".all";
        if (allNodes > 1 && texts.has(ofAll) && Evidence.nodes(finding).size() == allNodes) {
            return texts.get(ofAll, allNodes);
        }
        return texts.get(kind(finding) + ".what", arguments(finding));
    }

    /** What is so in a few words, for a line that has room for two such reasons; only frequent reasons have them. */
    public Optional<String> brief(List<Finding> alike, List<Finding> all) {
        // with full coverage, a master that is down stops the keys of all masters
        boolean stopsAll = alike.get(0) instanceof Finding.SlotsOfFailedOwner
                && all.stream().anyMatch(Finding.ClusterDown.class::isInstance);
        boolean stopsWrites = alike.get(0) instanceof Finding.DiskRefused disk && disk.refusesWrites();
        String key = kind(alike.get(0)) + (stopsAll ? ".brief.all" : stopsWrites ? ".brief.outage" : ".brief");
        List<NodeId> named = Evidence.nodes(alike).stream()
                .sorted(Comparator.comparing(names))
                .toList();
        int last = Math.max(0, named.size() - 1);
        return Optional.of(key)
                .filter(texts::has)
                .map(known -> texts.get(
                        known,
                        alike.size(),
                        nodes(named),
                        nodes(named.subList(0, last)),
                        nodes(named.subList(last, named.size())),
                        named.size()));
    }

    /**
     * What is so, finding after finding. What is alike is told together: a reshard that was killed leaves hundreds of open slots, and servers that
     * share one host do so for every master.
     *
     * @return the sentences, each by the findings that it tells
     */
    public Map<List<Finding>, String> together(List<Finding> findings) {
        Map<List<Finding>, String> sentences = new LinkedHashMap<>();
        alike(findings).forEach(group -> sentences.put(group, group.size() == 1 ? what(group.get(0)) : many(group)));
        return sentences;
    }

    /** Findings in the groups that are told together. */
    public static List<List<Finding>> alike(List<Finding> findings) {
        Map<Object, List<Finding>> alike = new LinkedHashMap<>();
        for (Finding finding : findings) {
            alike.computeIfAbsent(likeness(finding), first -> new ArrayList<>()).add(finding);
        }
        return List.copyOf(alike.values());
    }

    /** Findings with equal ones are told together. */
    private static Object likeness(Finding finding) {
        return switch (finding) {
            case Finding.SlotOpen(NodeId node, OpenSlot open) -> List.of(node, open.direction(), open.peer());
            case Finding.MasterWithoutReplica f -> f.getClass();
            case Finding.NodeFailed f -> f.getClass();
            case Finding.NotAsked f -> f.getClass();
            case Finding.ReplicasOnHostOfMaster f -> List.of(f.getClass(), f.host());
            default -> finding;
        };
    }

    private String many(List<Finding> alike) {
        Finding first = alike.get(0);
        Object[] arguments = arguments(first);
        if (first instanceof Finding.SlotOpen) {
            arguments[1] = slots(SlotSet.ofSlots(alike.stream()
                    .map(finding -> ((Finding.SlotOpen) finding).slot().slot())
                    .toList()));
        } else {
            arguments[0] = nodes(Evidence.nodes(alike));
        }
        return texts.get(kind(first) + ".many", arguments);
    }

    /** Why it matters. */
    public String why(Finding finding) {
        String variant = "";
        if (finding instanceof Finding.ConfigurationDiffers f) {
            variant = f.parameter().startsWith(MEMORY)
                    ? ".memory"
                    : ConfigurationCheck.needsRestart(f.parameter()) ? ".restart" : "";
        }
        return texts.get(kind(finding) + ".why" + variant);
    }

    /** What helps, or why a person must decide; for a finding that was not seen to get better. */
    public String help(Finding finding) {
        return help(finding, false);
    }

    /** @param improves whether it gets better by itself, as {@link org.clusterarium.model.check.Progress} has found */
    public String help(Finding finding, boolean improves) {
        if (improves) {
            return texts.get("help.WAIT");
        }
        if (finding instanceof Finding.ConfigurationDiffers f && ConfigurationCheck.needsRestart(f.parameter())) {
            return texts.get("ConfigurationDiffers.help.restart");
        }
        if (finding instanceof Finding.ReplicaOfNoMaster) {
            return texts.get("ReplicaOfNoMaster.help");
        }
        return switch (finding.remedy()) {
            case DECIDE, REPAIR, WAIT -> texts.get(kind(finding) + ".help", arguments(finding));
            default -> texts.get("help." + finding.remedy().name());
        };
    }

    /** How bad it is, in a word. */
    public String severity(Finding.Severity severity) {
        return texts.get("severity." + severity.name());
    }

    /** A state in a word, such as "At risk". */
    public String name(HealthState state) {
        return texts.get("state." + state + ".name");
    }

    /** What a state means for clients. */
    public String meaning(HealthState state) {
        return texts.get("state." + state);
    }

    /** The word and what it means. */
    public String state(HealthState state) {
        return texts.get("state", name(state), meaning(state));
    }

    private static String kind(Finding finding) {
        return WireNames.of(finding);
    }

    /** Nodes that share an address are named by their ids. */
    private Object[] arguments(Finding finding) {
        return switch (finding) {
            case Finding.SlotsWithoutOwner f -> of(slots(f.slots()));
            case Finding.SlotsOfFailedOwner f -> of(slots(f.slots()), node(f.owner()));
            case Finding.SlotsOfLostOwner f -> of(slots(f.slots()), node(f.owner()));
            case Finding.StrayKeys f -> of(node(f.node()), f.keys(), slots(f.slots()));
            case Finding.ClusterDown f -> of(nodes(f.nodes()));
            case Finding.SlotsClaimedTwice f -> of(slots(f.slots()), nodes(f.owners()));
            case Finding.SlotsDisputed f -> of(slots(f.slots()), nodes(f.owners()));
            case Finding.OfOpenSlot f -> open(f.node(), f.slot());
            case Finding.ViewsDisagree f -> of(f.groups().size());
            case Finding.NoMajority f -> of(nodes(f.lost()), f.masters());
            case Finding.NodeFailed f ->
                of(node(f.node()), witnesses(f.seenBy()), f.seenBy().size());
            case Finding.NodeSuspected f -> of(node(f.node()), nodes(f.seenBy()));
            case Finding.NotAsked f -> of(node(f.node()));
            case Finding.NotKnownToAll f -> of(node(f.node()), nodes(f.unknownTo()));
            case Finding.AddressLost f -> of(node(f.node()), nodes(f.lostBy()));
            case Finding.Ghost f -> of(node(f.node()), nodes(f.knownBy()));
            case Finding.InHandshake f -> of(f.address().hostAndPort(), nodes(f.seenBy()));
            case Finding.NoRedirects f -> of(node(f.node()), nodes(f.from()));
            case Finding.LinkDown f -> of(node(f.from()), nodes(f.to()));
            case Finding.EpochCollision f -> of(nodes(f.masters()), Long.toString(f.epoch()));
            case Finding.EpochsDiffer f -> of(Long.toString(f.lowest()), Long.toString(f.highest()), nodes(f.behind()));
            case Finding.ReplicaOfNoMaster f -> of(node(f.replica()), node(f.master()));
            case Finding.MasterWithoutReplica f -> of(node(f.master()));
            case Finding.ReplicasOnHostOfMaster f -> of(node(f.master()), f.host());
            case Finding.SeveralMasters f -> of(nodes(f.masters()));
            case Finding.SplitMasters f -> of(nodes(f.masters()));
            case Finding.ReplicaBesideMaster f -> of(node(f.replica()), f.host(), node(f.master()));
            case Finding.ReplicasShareHost f -> of(nodes(f.replicas()), f.host(), node(f.master()));
            case Finding.MajorityOnOneHost f -> of(f.masters(), f.allMasters(), f.host());
            case Finding.ReplicaLinkDown f -> of(node(f.replica()), node(f.master()));
            case Finding.ReplicaCopies f -> of(node(f.replica()), node(f.master()));
            case Finding.AddressShared f -> of(ids(f.nodes()), f.address());
            case Finding.OperationUnfinished f -> of(f.operation(), f.isUnderWay() ? 1 : 0);
            case ServerFinding f -> ofReplicas(f);
            case Finding.ReplicaRefusesWrites f ->
                of(node(f.replica()), node(f.master()), quantities.count(f.errors()));
            case Finding.DiskRefused f -> of(node(f.node()), f.refusesWrites() ? 1 : 0);
            case Finding.TooFewReplicas f -> of(node(f.master()));
            case Finding.MemoryFull f -> of(node(f.master()), quantities.bytes(f.usedBytes()));
            case Finding.MemoryAlmostFull f ->
                of(node(f.master()), quantities.bytes(f.usedBytes()), quantities.bytes(f.maxMemoryBytes()));
            case Finding.ClientsPaused f -> of(node(f.master()));
            case Finding.NoMaster f -> of(nodes(f.servers()));
            case Finding.OneHost f -> of(f.host());
            case Finding.ReplicaLags f -> of(node(f.replica()), quantities.bytes(f.bytes()), node(f.master()));
            case Finding.OutsiderCopies f -> of(node(f.master()), f.outsider().hostAndPort());
            case Finding.ConfigurationDiffers f -> of(f.parameter(), settings(f));
            case Finding.SlotsUneven f ->
                of(node(f.master()), quantities.count(f.owned()), quantities.count(f.share()));
            case Finding.NothingSaved f -> of(nodes(f.nodes()));
            case Finding.SlowNode f -> of(node(f.node()), quantities.duration(f.millis()));
            case Finding.NoMemoryLimit f -> of(nodes(f.nodes()));
            case SentinelFinding f -> ofSentinels(f);
        };
    }

    private String ids(List<NodeId> nodes) {
        return listed(nodes.stream().map(NodeId::shortForm).toList());
    }

    private Object[] ofReplicas(ServerFinding finding) {
        return switch (finding) {
            case ServerFinding.MasterSilent f ->
                of(node(f.master()), f.seconds(), f.replicas().size(), nodes(f.replicas()), f.withinSeconds());
            case ServerFinding.CopyRepeats f ->
                of(
                        node(f.replica()),
                        node(f.master()),
                        quantities.count(f.copies()),
                        f.bufferBytes() > 0 ? 2 : f.overflows() > 0 ? 1 : 0,
                        quantities.bytes(f.bufferBytes()));
            case ServerFinding.NoAutomaticFailover f -> of(node(f.master()));
            case ServerFinding.RefusesCommands f -> of(node(f.node()), f.error());
            case ServerFinding.FiguresHidden f -> of(nodes(f.nodes()));
            case ServerFinding.FewMasters f -> of(f.masters());
            case ServerFinding.NoSpareReplica f -> of(node(f.master()), f.replicas());
            case ServerFinding.ReplicaNeedsReplicas f -> of(node(f.replica()), f.wanted(), f.left());
            case ServerFinding.ReplicaLacksUsers f -> of(node(f.replica()), node(f.master()), f.users());
            case ServerFinding.ReadOnly f -> of(nodes(f.masters()));
            case ServerFinding.WritesDenied f -> of(nodes(f.masters()));
            case ServerFinding.ReplicaLoginRefused f -> of(node(f.node()), nodes(f.refusedBy()));
            case ServerFinding.ReplicaDropsWrites f ->
                of(node(f.replica()), node(f.master()), quantities.bytes(f.limitBytes()));
            case ServerFinding.BufferBelowBacklog f ->
                of(node(f.node()), f.option(), quantities.bytes(f.limitBytes()), quantities.bytes(f.backlogBytes()));
            case ServerFinding.ReplicaEmptied f -> of(node(f.replica()), node(f.master()));
            case ServerFinding.ReplicaEpochOld f ->
                of(node(f.replica()), node(f.master()), Long.toString(f.epoch()), Long.toString(f.newestEpoch()));
            case ServerFinding.BusPortClosed f -> of(node(f.node()), Integer.toString(f.busPort()));
            case ServerFinding.AofRewriteFailed f -> of(node(f.node()));
            case ServerFinding.NetworkCut f -> of(f.hosts());
            case ServerFinding.AofMissing f -> of(node(f.node()));
            case ServerFinding.BacklogFillsMemory f ->
                of(node(f.node()), quantities.bytes(f.backlogBytes()), quantities.bytes(f.maxMemoryBytes()));
            case ServerFinding.NodeTimeoutShort f -> of(nodes(f.nodes()), f.millis());
            case ServerFinding.HostnamesMissing f -> of(nodes(f.nodes()));
            case ServerFinding.ClientsAlmostFull f -> of(node(f.node()));
            case ServerFinding.ImportRepeats f ->
                of(node(f.node()), slots(f.slots()), f.attempts(), f.reason(), client(f.node()), f.task());
            case ServerFinding.KeysHidden f -> of(node(f.node()), quantities.count(f.keys()));
            case ServerFinding.ReplicaMissing f -> of(f.address());
            case ServerFinding.ReplicaLacksKeys f ->
                of(node(f.replica()), node(f.master()), quantities.count(f.keys()), quantities.count(f.mastersKeys()));
            case ServerFinding.ReplicaTooSmall f ->
                of(
                        node(f.replica()),
                        quantities.bytes(f.maxMemoryBytes()),
                        node(f.master()),
                        quantities.bytes(f.usedBytes()));
            case ServerFinding.ReplicaTooOld f ->
                of(node(f.replica()), f.version(), node(f.master()), f.versionOfMaster());
        };
    }

    private Object[] ofSentinels(SentinelFinding finding) {
        return switch (finding) {
            case SentinelFinding.QuorumLost f -> of(f.master(), f.usable(), f.quorum());
            case SentinelFinding.MajorityLost f -> of(f.master(), f.usable(), f.majority(), f.voters());
            case SentinelFinding.NoFitReplica f -> of(f.master(), f.replicas().size(), nodes(f.replicas()));
            case SentinelFinding.Disagree f -> of(f.master(), nodes(f.servers()));
            case SentinelFinding.IdTwice f -> of(f.addresses());
            case SentinelFinding.FollowsOutsider f -> of(f.master(), node(f.replica()), node(f.followed()));
            case SentinelFinding.Refuses f -> of(node(f.server()), nodes(f.sentinels()));
            case SentinelFinding.HidesInfo f -> of(node(f.server()), nodes(f.sentinels()));
            case SentinelFinding.OutOfReach f -> of(node(f.server()));
            case SentinelFinding.Dead f -> of(node(f.sentinel()), f.master(), f.voters(), f.majority());
            case SentinelFinding.Silent f -> of(node(f.sentinel()));
            case SentinelFinding.CutOff f -> of(node(f.sentinel()), nodes(f.from()));
            case SentinelFinding.Unknown f -> of(node(f.sentinel()), nodes(f.unknownTo()));
            case SentinelFinding.MasterDown f -> of(f.master(), node(f.server()), nextStep(f));
            case SentinelFinding.MasterIsReplica f ->
                of(f.master(), node(f.server()), node(f.actual()), f.actual().equals(f.server()) ? 0 : 1);
            case SentinelFinding.ReplicaDown f -> of(f.master(), node(f.replica()));
            case SentinelFinding.WithoutData f -> of(f.master(), node(f.replica()), client(f.replica()));
            case SentinelFinding.RightsMissing f -> of(f.master(), node(f.server()), f.user(), f.rights());
            case SentinelFinding.CommandsRenamed f -> of(f.master(), nodes(f.servers()), f.commands());
            case SentinelFinding.NothingWatched f ->
                of(nodes(f.sentinels()), f.sentinels().size());
            case SentinelFinding.NameUsedTwice f -> of(f.master(), values(f.sentinelsByServer()));
            case SentinelFinding.RefusesOthers f -> of(node(f.sentinel()), nodes(f.others()));
            case SentinelFinding.QuorumTooHigh f -> of(f.master(), f.quorum(), f.sentinels());
            case SentinelFinding.Idle f -> of(node(f.sentinel()), f.master());
            case SentinelFinding.InTilt f -> of(node(f.sentinel()));
            case SentinelFinding.FileUnwritable f -> of(node(f.sentinel()), f.error());
            case SentinelFinding.SettingsDiffer f -> of(f.master(), f.option(), values(f.sentinelsByValue()));
            case SentinelFinding.Few f -> of(f.master(), f.sentinels(), f.hosts());
            case SentinelFinding.Even f -> of(f.master(), f.sentinels());
            case SentinelFinding.DownAfterShort f ->
                of(f.master(), Long.toString(f.pauseMillis()), Long.toString(f.downAfterMillis()));
            case SentinelFinding.WatchedTwice f -> of(f.master(), f.other(), node(f.server()));
            case SentinelFinding.MasterUnwatched f -> of(node(f.server()));
            case SentinelFinding.RestartsEmpty f -> of(node(f.server()));
        };
    }

    /** What happens to a master that is down. */
    private String nextStep(SentinelFinding.MasterDown down) {
        return texts.get(
                "next." + down.hindrance().name(),
                nodes(down.heirs()),
                Long.toString(TimeUnit.MILLISECONDS.toSeconds(down.downAfterMillis())));
    }

    /** The beginning of a command for one server. */
    private String client(NodeId server) {
        String name = names.apply(server);
        int colon = name.lastIndexOf(':');
        return colon < 0
                ? "redis-cli"
                : "redis-cli -h " + name.substring(0, colon) + " -p " + name.substring(colon + 1);
    }

    private static Object[] of(Object... arguments) {
        return arguments;
    }

    private Object[] open(NodeId node, OpenSlot slot) {
        return of(
                node(node),
                Integer.toString(slot.slot()),
                texts.get("direction." + slot.direction().name()),
                node(slot.peer()));
    }

    private String values(Map<String, List<NodeId>> nodesByValue) {
        return nodesByValue.entrySet().stream()
                .map(entry -> texts.get("value", entry.getKey(), nodes(entry.getValue())))
                .collect(Collectors.joining("; "));
    }

    private String witnesses(List<NodeId> nodes) {
        return allNodes > 2 && nodes.size() == allNodes ? texts.get("allOthers", nodes.size()) : nodes(nodes);
    }

    /** The odd ones first, and most nodes only counted. */
    private String settings(Finding.ConfigurationDiffers finding) {
        List<Map.Entry<String, List<NodeId>>> byValue = finding.nodesByValue().entrySet().stream()
                .sorted(Comparator.comparingInt(value -> value.getValue().size()))
                .toList();
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, List<NodeId>> value : byValue) {
            boolean areOthers =
                    parts.size() == byValue.size() - 1 && value.getValue().size() > 1;
            String told = setting(finding.parameter(), value.getKey());
            parts.add(
                    areOthers
                            ? texts.get("value.others", told, value.getValue().size())
                            : texts.get("value", told, nodes(value.getValue())));
        }
        return String.join(texts.get("separator"), parts);
    }

    private String setting(String parameter, String value) {
        if (!parameter.equals(MEMORY) || !value.matches("[0-9]{1,18}")) {
            return value.isEmpty() ? "\"\"" : value;
        }
        return value.equals("0") ? texts.get("unlimited") : quantities.bytes(Long.parseLong(value));
    }

    private String node(NodeId id) {
        return names.apply(id);
    }

    public String nodes(List<NodeId> ids) {
        return listed(ids.stream().map(this::node).sorted().toList());
    }

    public String slots(SlotSet slots) {
        String ranges = listed(slots.ranges().stream().map(SlotRange::toString).toList(), "andMoreRanges");
        return slots.size() == 1
                ? texts.get("slots.one", ranges)
                : texts.get("slots.many", quantities.count(slots.size()), ranges);
    }

    private String listed(List<String> items) {
        return listed(items, "andMore");
    }

    private String listed(List<String> items, String more) {
        String separator = texts.get("separator");
        if (items.size() <= mostListed) {
            return String.join(separator, items);
        }
        return texts.get(more, String.join(separator, items.subList(0, mostListed)), items.size() - mostListed);
    }
}
