package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.words.NodeNames;

/** Decides which nodes share the box of a host, and in which order. The masters that serve come first, and so stand in the upper row. */
final class Arrangement {
    private static final double FOOTER = 40;
    private static final double LOW_FOOTER = 29;
    private static final double MIN_HEIGHT_FOR_FULL_FOOTER = 240;

    private final Moment moment;
    private final SceneWords words;
    private final Map<NodeId, Actor> actors;
    private final Comparator<Actor> order;
    private final Set<NodeId> masters;

    /** @param masters those that count as serving */
    Arrangement(Moment moment, Map<NodeId, Actor> actors, SceneWords words, Set<NodeId> masters) {
        this.words = words;
        this.moment = moment;
        this.actors = actors;
        this.masters = masters;
        order = Comparator.comparing((Actor actor) -> !masters.contains(actor.id()))
                .thenComparingInt(actor -> masters.contains(actor.id()) ? actor.shard() : 0)
                .thenComparing(Actor::address, NodeAddress.BY_HOST_AND_PORT);
    }

    /** In a ring, a failover moves no node. */
    Layout ring(Box area) {
        return new Ring(new Arrangement(moment, actors, words, Set.of()).hosts(), area).layout();
    }

    Layout in(Box area) {
        boolean isLow = area.height() < MIN_HEIGHT_FOR_FULL_FOOTER
                || !moment.isLab() && moment.snapshot().hosts().size() > Layout.MAX_BY_HOST / 3;
        Columns columns = new Columns(hosts(), area, isLow ? LOW_FOOTER : FOOTER);
        return Layout.of(Layout.Grouping.HOSTS, columns.groups(), columns.spots());
    }

    /** Real hosts stand in the order of their names, which no failover and no reconnection changes. Hosts that a plan adds come last. */
    List<Columns.Column> hosts() {
        List<HostStatus> hosts = new ArrayList<>(moment.snapshot().hosts());
        if (!moment.isLab()) {
            hosts.sort(Comparator.comparing(words::hostName, NodeNames.BY_NAME));
        }
        Set<NodeId> listed =
                hosts.stream().flatMap(host -> host.nodes().stream()).collect(Collectors.toSet());
        List<Actor> others = actors.values().stream()
                .filter(actor -> actor.kind() == Actor.Kind.SENTINEL || !listed.contains(actor.id()))
                .toList();
        for (Actor other : others) {
            String machine = other.address().machine();
            if (!machine.isEmpty() && hosts.stream().noneMatch(host -> host.has(other.address()))) {
                hosts.add(new HostStatus(new Host(machine, machine), ProcessState.UNKNOWN, 0, List.of()));
            }
        }
        return hosts.stream().map(host -> column(host, others)).toList();
    }

    /** @param others the Sentinels, and the servers that no host lists */
    private Columns.Column column(HostStatus host, List<Actor> others) {
        List<Actor> members = Stream.concat(
                        host.nodes().stream().flatMap(id -> Stream.ofNullable(actors.get(id))),
                        others.stream().filter(one -> host.has(one.address())))
                .toList();
        List<NodeId> servers = members.stream()
                .filter(one -> one.kind() != Actor.Kind.SENTINEL)
                .sorted(order)
                .map(Actor::id)
                .distinct()
                .toList();
        return new Columns.Column(
                host,
                members.stream()
                        .filter(one -> one.kind() == Actor.Kind.SENTINEL)
                        .map(Actor::id)
                        .distinct()
                        .toList(),
                servers,
                actors.size() > Layout.MAX_BY_HOST
                        ? 0
                        : (int) servers.stream().filter(masters::contains).count());
    }
}
