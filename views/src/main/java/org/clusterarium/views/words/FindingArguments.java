package org.clusterarium.views.words;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** Formats the facts of a finding as the arguments of its messages. */
final class FindingArguments {
    static final String MEMORY = "maxmemory";

    private final Messages texts;
    private final Quantities quantities;
    private final NodeNaming names;
    private final int maxListed;
    private final int allNodes;

    FindingArguments(Messages texts, Locale language, NodeNaming names, int maxListed, int allNodes) {
        this.texts = texts;
        this.quantities = new Quantities(language);
        this.names = names;
        this.maxListed = maxListed;
        this.allNodes = allNodes;
    }

    /** The arguments of a finding's message. Nodes that share an address are named by their ids. */
    Object[] arguments(Finding finding) {
        return switch (finding) {
            case SlotFinding f -> ofSlot(f);
            case MembershipFinding f -> ofMembership(f);
            case ReplicationFinding f -> ofReplication(f);
            case PlacementFinding f -> ofPlacement(f);
            case ServiceFinding f -> ofService(f);
            case ConfigurationFinding f -> ofConfiguration(f);
            case SentinelFinding f -> ofSentinels(f);
        };
    }

    /** The arguments of most messages: the fields of the finding, in their order. */
    private Object[] ofFields(Finding finding) {
        return Records.parts(finding).stream()
                .map(field -> switch (field) {
                    case NodeId id -> node(id);
                    case List<?> list
                    when list.stream().allMatch(NodeId.class::isInstance) ->
                        nodes(list.stream().map(NodeId.class::cast).toList());
                    case SlotSet set -> slots(set);
                    case NodeAddress address -> names.ofAddress(address);
                    case Boolean isSo -> isSo ? 1 : 0;
                    default -> field;
                })
                .toArray();
    }

    private String ids(List<NodeId> nodes) {
        return listed(nodes.stream().map(NodeId::shortForm).toList());
    }

    private Object[] ofSlot(SlotFinding finding) {
        return switch (finding) {
            case SlotFinding.ReplicaEpochOld f ->
                of(node(f.replica()), node(f.master()), Long.toString(f.epoch()), Long.toString(f.newestEpoch()));
            case SlotFinding.ImportRepeats f ->
                of(node(f.node()), slots(f.slots()), f.attempts(), f.reason(), cliCommand(f.node()), f.task());
            case SlotFinding.KeysHidden f -> of(node(f.node()), f.keys());
            case SlotFinding.SlotsOfFailedOwner f -> of(slots(f.slots()), node(f.owner()));
            case SlotFinding.SlotsOfLostOwner f -> of(slots(f.slots()), node(f.owner()));
            case SlotFinding.StrayKeys f -> of(node(f.node()), f.keys(), slots(f.slots()));
            case SlotFinding.SlotsClaimedTwice f -> of(slots(f.slots()), nodes(f.owners()));
            case SlotFinding.SlotsDisputed f -> of(slots(f.slots()), nodes(f.owners()));
            case SlotFinding.OfOpenSlot f -> open(f.node(), f.slot());
            case SlotFinding.ViewsDisagree f -> of(f.groups().size());
            case SlotFinding.EpochCollision f -> of(nodes(f.masters()), Long.toString(f.epoch()));
            case SlotFinding.EpochsDiffer f ->
                of(Long.toString(f.lowest()), Long.toString(f.highest()), nodes(f.behind()));
            default -> ofFields(finding);
        };
    }

    private Object[] ofMembership(MembershipFinding finding) {
        return switch (finding) {
            case MembershipFinding.MasterSilent f ->
                of(node(f.master()), f.seconds(), f.replicas().size(), nodes(f.replicas()), f.withinSeconds());
            case MembershipFinding.BusPortClosed f -> of(node(f.node()), Integer.toString(f.busPort()));
            case MembershipFinding.NodeFailed f ->
                of(node(f.node()), reporters(f.seenBy()), f.seenBy().size());
            case MembershipFinding.NotKnownToAll f -> of(node(f.node()), nodes(f.unknownTo()));
            case MembershipFinding.AddressShared f -> of(ids(f.nodes()), f.address());
            case MembershipFinding.SlowNode f -> of(node(f.node()), quantities.duration(f.millis()));
            default -> ofFields(finding);
        };
    }

    private Object[] ofReplication(ReplicationFinding finding) {
        return switch (finding) {
            case ReplicationFinding.CopyRepeats f ->
                of(
                        node(f.replica()),
                        node(f.master()),
                        quantities.count(f.copies()),
                        overflowChoice(f),
                        quantities.bytes(f.bufferBytes()));
            case ReplicationFinding.ReplicaDropsWrites f ->
                of(node(f.replica()), node(f.master()), quantities.bytes(f.limitBytes()));
            case ReplicationFinding.BufferBelowBacklog f ->
                of(node(f.node()), f.option(), quantities.bytes(f.limitBytes()), quantities.bytes(f.backlogBytes()));
            case ReplicationFinding.BacklogFillsMemory f ->
                of(node(f.node()), quantities.bytes(f.backlogBytes()), quantities.bytes(f.maxMemoryBytes()));
            case ReplicationFinding.ReplicaLacksKeys f ->
                of(node(f.replica()), node(f.master()), quantities.count(f.keys()), quantities.count(f.mastersKeys()));
            case ReplicationFinding.ReplicaTooSmall f ->
                of(
                        node(f.replica()),
                        quantities.bytes(f.maxMemoryBytes()),
                        node(f.master()),
                        quantities.bytes(f.usedBytes()));
            case ReplicationFinding.ReplicaRefusesWrites f ->
                of(node(f.replica()), node(f.master()), quantities.count(f.errors()));
            case ReplicationFinding.ReplicaLags f ->
                of(node(f.replica()), quantities.bytes(f.bytes()), node(f.master()));
            default -> ofFields(finding);
        };
    }

    /** Selects the end of the message: 2 names the limit of the output buffer, 1 says that it overflowed, and 0 adds nothing. */
    private static int overflowChoice(ReplicationFinding.CopyRepeats finding) {
        return finding.bufferBytes() > 0 ? 2 : finding.overflows() > 0 ? 1 : 0;
    }

    private Object[] ofPlacement(PlacementFinding finding) {
        return switch (finding) {
            case PlacementFinding.ReplicaBesideMaster f -> of(node(f.replica()), f.host(), node(f.master()));
            case PlacementFinding.ReplicasShareHost f -> of(nodes(f.replicas()), f.host(), node(f.master()));
            case PlacementFinding.MajorityOnOneHost f -> of(f.masters(), f.allMasters(), f.host());
            case PlacementFinding.ShardLarger f ->
                of(node(f.master()), quantities.bytes(f.usedBytes()), quantities.bytes(f.usualBytes()));
            case PlacementFinding.ShardBusier f ->
                of(node(f.master()), quantities.count(f.commandsPerSecond()), quantities.count(f.usualPerSecond()));
            case PlacementFinding.SlotsUneven f ->
                of(node(f.master()), quantities.count(f.owned()), quantities.count(f.share()));
            default -> ofFields(finding);
        };
    }

    private Object[] ofService(ServiceFinding finding) {
        return switch (finding) {
            case ServiceFinding.MemoryFull f -> of(node(f.master()), quantities.bytes(f.usedBytes()));
            case ServiceFinding.MemoryAlmostFull f ->
                of(node(f.master()), quantities.bytes(f.usedBytes()), quantities.bytes(f.maxMemoryBytes()));
            default -> ofFields(finding);
        };
    }

    private Object[] ofConfiguration(ConfigurationFinding finding) {
        return switch (finding) {
            case ConfigurationFinding.ConfigurationDiffers f -> of(f.parameter(), settings(f));
            default -> ofFields(finding);
        };
    }

    private Object[] ofSentinels(SentinelFinding finding) {
        return switch (finding) {
            case SentinelFinding.NoFitReplica f -> of(f.master(), f.replicas().size(), nodes(f.replicas()));
            case SentinelFinding.IdTwice f -> of(f.addresses());
            case SentinelFinding.Refuses f -> of(node(f.server()), nodes(f.sentinels()));
            case SentinelFinding.HidesInfo f -> of(node(f.server()), nodes(f.sentinels()));
            case SentinelFinding.RightsMissing f ->
                of(
                        f.master(),
                        node(f.server()),
                        f.user(),
                        f.rights(),
                        f.rights().contains(PromotionCheck.HELLO_CHANNEL) ? 1 : 0);
            case SentinelFinding.AtTlsPort f -> of(node(f.replica()));
            case SentinelFinding.OutOfReach f -> of(node(f.server()));
            case SentinelFinding.MasterDown f -> of(f.master(), node(f.server()), nextStep(f));
            case SentinelFinding.MasterIsReplica f ->
                of(f.master(), node(f.server()), node(f.actual()), f.actual().equals(f.server()) ? 0 : 1);
            case SentinelFinding.WithoutData f -> of(f.master(), node(f.replica()), cliCommand(f.replica()));
            case SentinelFinding.NothingWatched f ->
                of(nodes(f.sentinels()), f.sentinels().size());
            case SentinelFinding.NameUsedTwice f -> of(f.master(), values(f.sentinelsByServer()));
            case SentinelFinding.SettingsDiffer f -> of(f.master(), f.option(), values(f.sentinelsByValue()));
            case SentinelFinding.DownAfterShort f ->
                of(f.master(), Long.toString(f.pauseMillis()), Long.toString(f.downAfterMillis()));
            case SentinelFinding.RestartsEmpty f -> of(node(f.server()));
            default -> ofFields(finding);
        };
    }

    /** What happens to a master that is down. */
    private String nextStep(SentinelFinding.MasterDown down) {
        return texts.get(
                "next." + down.hindrance().name(),
                nodes(down.successors()),
                Long.toString(TimeUnit.MILLISECONDS.toSeconds(down.downAfterMillis())));
    }

    /** The start of a {@code redis-cli} command line for one server. */
    private String cliCommand(NodeId server) {
        return names.addressOf(server)
                .map(address -> "redis-cli -h " + address.host() + " -p " + address.port())
                .orElse("redis-cli");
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

    private String reporters(List<NodeId> nodes) {
        return allNodes > 2 && nodes.size() == allNodes ? texts.get("allOthers", nodes.size()) : nodes(nodes);
    }

    /** Lists the differing values of a setting, the rarest first. The nodes with the most common value are only counted. */
    private String settings(ConfigurationFinding.ConfigurationDiffers finding) {
        List<Map.Entry<String, List<NodeId>>> byValue = finding.nodesByValue().entrySet().stream()
                .sorted(Comparator.comparingInt(value -> value.getValue().size()))
                .toList();
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, List<NodeId>> value : byValue) {
            boolean areOthers =
                    parts.size() == byValue.size() - 1 && value.getValue().size() > 1;
            String valueText = setting(finding.parameter(), value.getKey());
            parts.add(
                    areOthers
                            ? texts.get(
                                    "value.others", valueText, value.getValue().size())
                            : texts.get("value", valueText, nodes(value.getValue())));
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
        return names.of(id);
    }

    String nodes(List<NodeId> ids) {
        return listed(ids.stream().map(this::node).sorted().toList());
    }

    String slots(SlotSet slots) {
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
        if (items.size() <= maxListed) {
            return String.join(separator, items);
        }
        return texts.get(more, String.join(separator, items.subList(0, maxListed)), items.size() - maxListed);
    }
}
