package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Columns.Column;
import org.clusterarium.views.scene.Layout.Grouping;

/** Decides which nodes share a box, and in which order. The masters that serve come first, and so stand in the upper row. */
final class Arrangement {
    private static final double FOOTER = 40;
    private static final double LOW_FOOTER = 29;
    private static final double MIN_HEIGHT_FOR_FULL_FOOTER = 240;
    /** Height of the one shard that stands above the cells. */
    private static final double SHARD_HEIGHT = 112;

    private static final double SHARD_CELL_WIDTH = 220;

    private final Moment moment;
    private final RecentEvents events;
    private final Map<NodeId, Actor> actors;
    private final Comparator<Actor> order;

    private final Set<NodeId> masters;

    /** @param masters those that count as serving */
    Arrangement(Moment moment, Map<NodeId, Actor> actors, RecentEvents events, Set<NodeId> masters) {
        this.events = events;
        this.moment = moment;
        this.actors = actors;
        this.masters = masters;
        order = Comparator.comparing((Actor actor) -> !masters.contains(actor.id()))

                // in the order of their slots, so that their ribbons do not cross
                .thenComparingInt(actor -> masters.contains(actor.id()) ? actor.shard() : 0)
                .thenComparing(Actor::address, NodeAddress.BY_HOST_AND_PORT);
    }

    /** In a ring, a failover moves no node. */
    Layout ring(Box area) {
        return new Ring(new Arrangement(moment, actors, events, Set.of()).hosts(), area).layout();
    }

    Layout in(Box area, Focus focus) {
        if (actors.size() > Layout.MAX_FULL_SIZE) {
            return cells(area, focus);
        }
        boolean isByHost = actors.size() <= Layout.MAX_BY_HOST || focus.byHost();
        boolean isLow = area.height() < MIN_HEIGHT_FOR_FULL_FOOTER
                || !moment.isLab() && moment.snapshot().hosts().size() > Layout.MAX_BY_HOST / 3;
        Columns columns =
                isByHost ? new Columns(hosts(), area, isLow ? LOW_FOOTER : FOOTER) : new Columns(shards(), area, 0);
        return Layout.of(isByHost ? Grouping.HOSTS : Grouping.SHARDS, columns.groups(), columns.spots());
    }

    /** Lays out a large cluster: every node as a small cell, and above them one shard at full size. That is the selected shard, or else one in trouble. */
    private Layout cells(Box area, Focus focus) {
        double height = Math.min(SHARD_HEIGHT, area.height() / 2);
        Cells cells = new Cells(
                hosts(), new Box(area.left(), area.top() + height + 8, area.width(), area.height() - height - 8));
        Actor chosen = focus.selected()
                .map(actors::get)
                .or(() -> actors.values().stream()
                        .filter(actor -> actor.isDown() && !actor.slots().isEmpty())
                        .min(order))
                .or(() -> actors.values().stream()
                        .filter(actor -> events.isElecting(actor.id()))
                        .min(order))
                .or(() -> actors.values().stream().filter(Actor::isTroubled).min(order))
                .or(() -> actors.values().stream().min(order))
                .orElseThrow();
        List<NodeId> shard = chosen.shard() < 0 ? List.of(chosen.id()) : ids(actor -> actor.shard() == chosen.shard());
        Column shown =
                new Column(Optional.empty(), List.of(), shard.subList(0, Math.min(shard.size(), Layout.MAX_BY_HOST)));
        Columns full = new Columns(
                List.of(shown),
                Box.around(
                        area.middleX(),
                        area.top() + height / 2,
                        Math.min(
                                area.width(), SHARD_CELL_WIDTH * shown.servers().size()),
                        height),
                0);
        return Layout.of(
                Grouping.CELLS,
                Stream.concat(cells.groups().stream(), full.groups().stream()).toList(),
                Stream.concat(cells.spots().stream(), full.spots().stream()).toList());
    }

    private List<Column> hosts() {
        List<Actor> sentinels = actors.values().stream()
                .filter(actor -> actor.kind() == Actor.Kind.SENTINEL)
                .toList();
        Set<NodeId> placed = moment.snapshot().hosts().stream()
                .flatMap(host -> host.nodes().stream())
                .collect(Collectors.toSet());
        List<Actor> newcomers = actors.values().stream()
                .filter(actor -> actor.kind() != Actor.Kind.SENTINEL && !placed.contains(actor.id()))
                .toList();
        List<Column> hosts = new ArrayList<>();
        for (HostStatus host : moment.snapshot().hosts()) {
            List<NodeId> servers = Stream.concat(
                            host.nodes().stream(),
                            newcomers.stream()
                                    .filter(one -> host.has(one.address()))
                                    .map(Actor::id))
                    .distinct()
                    .flatMap(id -> Stream.ofNullable(actors.get(id)))
                    .sorted(order)
                    .map(Actor::id)
                    .toList();
            hosts.add(new Column(
                    Optional.of(host),
                    sentinels.stream()
                            .filter(one -> host.has(one.address()))
                            .map(Actor::id)
                            .toList(),
                    servers,
                    actors.size() > Layout.MAX_BY_HOST
                            ? 0
                            : (int) servers.stream().filter(masters::contains).count()));
        }
        hosts.sort(Comparator.comparingInt(column -> column.host()
                .map(status -> moment.hostOrder().indexOf(status.host().address()))
                .filter(place -> place >= 0)
                .orElse(Integer.MAX_VALUE)));
        return hosts;
    }

    private List<Column> shards() {
        List<List<NodeId>> shards = new ArrayList<>();
        actors.values().stream()
                .map(Actor::shard)
                .filter(shard -> shard >= 0)
                .distinct()
                .sorted()
                .forEach(shard -> shards.add(ids(actor -> actor.shard() == shard)));
        shards.add(ids(actor -> actor.shard() < 0 && actor.kind() != Actor.Kind.SENTINEL));
        shards.add(ids(actor -> actor.kind() == Actor.Kind.SENTINEL));
        return shards.stream()
                .filter(members -> !members.isEmpty())
                .map(members -> new Column(Optional.empty(), List.of(), members))
                .toList();
    }

    private List<NodeId> ids(Predicate<Actor> wanted) {
        return actors.values().stream()
                .filter(wanted)
                .sorted(order)
                .map(Actor::id)
                .toList();
    }
}
