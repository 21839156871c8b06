package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.theme.Token;

/** The columns in which the nodes of rows stand: zones, or else a few hosts, or else master and replicas. The first kind that leaves the names room is taken. */
final class RowColumns {
    /** The room of a node and of the end of an arrow, beside its name. */
    static final double NODE_WIDTH = 44;

    private static final double NOTE_WIDTH = 70;
    private static final double NARROW_GAP = 8;
    private static final int MAX_HOSTS = 6;

    /** A narrower host has no room for its name and its buttons. */
    private static final double MIN_HOST_WIDTH = 104;

    enum Kind {
        ZONES,
        HOSTS,
        ROLES,
        ONE
    }

    /**
     * @param hosts the hosts whose nodes stand in it; empty for a role
     * @param across how many nodes of a row stand side by side in it
     */
    record Column(Phrase heading, List<HostStatus> hosts, double left, double width, int across) {}

    private final List<ShardRow> rows;
    private final SceneWords words;
    private final Map<NodeId, HostStatus> hostOf = new HashMap<>();
    private final Map<NodeId, Integer> columnOf = new HashMap<>();
    private final List<Column> columns = new ArrayList<>();
    private final Box room;
    private final double nameWidth;
    private Kind kind = Kind.ONE;

    /** @param room only its left edge and its width count */
    RowColumns(List<ShardRow> rows, List<Columns.Column> hosts, Box room, Moment moment, SceneWords words) {
        this.rows = rows;
        this.words = words;
        this.room = room;
        hosts.forEach(host -> host.members().forEach(node -> hostOf.put(node, host.host())));
        nameWidth = widest(Actor::name);
        List<HostStatus> all = hosts.stream().map(Columns.Column::host).toList();
        boolean areLocated = actors().allMatch(actor -> hostOf.containsKey(actor.id()));
        if (!(areLocated && (byZone(all) || byHost(all, moment.isLab()))) && !byRole()) {
            actors().forEach(actor -> columnOf.put(actor.id(), 0));
            place(Kind.ONE, List.of(words.phrase(Token.MUTED, "rows.nodes")), List.of(List.of()), 0, NARROW_GAP);
        }
    }

    private Stream<Actor> actors() {
        return rows.stream().flatMap(row -> row.members().stream());
    }

    private double widest(Function<Actor, String> name) {
        return actors().mapToDouble(actor -> Math.ceil(TextWidths.of(name.apply(actor), Face.BOLD)))
                .max()
                .orElse(0);
    }

    private boolean byZone(List<HostStatus> hosts) {
        List<String> zones = hosts.stream()
                .flatMap(host -> host.zone().stream())
                .distinct()
                .sorted()
                .toList();
        if (zones.size() < 2) {
            return false;
        }
        Abbreviations names = new Abbreviations(zones);
        List<Phrase> headings = new ArrayList<>();
        List<List<HostStatus>> members = new ArrayList<>();
        for (String zone : zones) {
            headings.add(new Phrase(
                    Token.MUTED,
                    Stream.concat(Stream.of(words.text("rows.zone", zone)), names.of(zone).stream())
                            .toList()));
            members.add(hosts.stream()
                    .filter(host -> host.zone().equals(Optional.of(zone)))
                    .toList());
        }
        if (hosts.stream().anyMatch(host -> host.zone().isEmpty())) {
            headings.add(words.phrase(Token.MUTED, "rows.noZone"));
            members.add(hosts.stream().filter(host -> host.zone().isEmpty()).toList());
        }
        hostOf.forEach((node, host) ->
                columnOf.put(node, host.zone().map(zones::indexOf).orElse(zones.size())));
        double needed = widest(actor -> words.serverNames().withoutSharedWords(actor.name()));
        return place(Kind.ZONES, headings, members, NODE_WIDTH + needed, NARROW_GAP);
    }

    private boolean byHost(List<HostStatus> hosts, boolean isLab) {
        if (hosts.size() > MAX_HOSTS) {
            return false;
        }
        hostOf.forEach((node, host) -> columnOf.put(node, hosts.indexOf(host)));
        return place(
                Kind.HOSTS,
                hosts.stream().map(any -> Phrase.NONE).toList(),
                hosts.stream().map(List::of).toList(),
                MIN_HOST_WIDTH,
                isLab ? Columns.GAP : NARROW_GAP);
    }

    private boolean byRole() {
        rows.forEach(row -> row.members()
                .forEach(actor -> columnOf.put(
                        actor.id(), actor.equals(row.lead()) || !actor.slots().isEmpty() ? 0 : 1)));
        return place(
                Kind.ROLES,
                List.of(words.phrase(Token.MUTED, "role.master"), words.phrase(Token.MUTED, "rows.replicas")),
                List.of(List.of(), List.of()),
                NODE_WIDTH + nameWidth,
                NARROW_GAP);
    }

    /** Shares the width among the columns, if each gets at least {@code minWidth}. The fullest columns get room for several nodes side by side. */
    private boolean place(
            Kind wanted, List<Phrase> headings, List<List<HostStatus>> hosts, double minWidth, double gap) {
        double free = room.width() - gap * (headings.size() - 1);
        if (free < minWidth * headings.size()) {
            return false;
        }
        int[] fullest = new int[headings.size()];
        for (ShardRow row : rows) {
            int[] counts = new int[fullest.length];
            row.members().forEach(actor -> counts[of(actor)]++);
            Arrays.setAll(fullest, column -> Math.max(fullest[column], counts[column]));
        }
        double roomy = Math.max(minWidth, NODE_WIDTH + nameWidth + NOTE_WIDTH);
        int most = 1;
        while (cells(fullest, most + 1) > cells(fullest, most) && cells(fullest, most + 1) * roomy <= free) {
            most++;
        }
        double left = room.left();
        for (int i = 0; i < fullest.length; i++) {
            int across = Math.clamp(fullest[i], 1, most);
            columns.add(new Column(headings.get(i), hosts.get(i), left, free * across / cells(fullest, most), across));
            left += columns.getLast().width() + gap;
        }
        kind = wanted;
        return true;
    }

    private static int cells(int[] fullest, int most) {
        return Arrays.stream(fullest).map(count -> Math.clamp(count, 1, most)).sum();
    }

    /** The width of the longest name. */
    double nameWidth() {
        return nameWidth;
    }

    Kind kind() {
        return kind;
    }

    List<Column> all() {
        return columns;
    }

    /** The number of a node's column. */
    int of(Actor actor) {
        return columnOf.getOrDefault(actor.id(), 0);
    }

    Optional<HostStatus> hostOf(NodeId node) {
        return Optional.ofNullable(hostOf.get(node));
    }

    /** The wordings of a node's name. In the column of its host, the port is enough. */
    List<String> names(Actor actor) {
        Column first = columns.getFirst();
        boolean isTight = first.width() / first.across() < NODE_WIDTH + nameWidth + NOTE_WIDTH / 2;
        return kind == Kind.HOSTS && isTight && !actor.hasLabName()
                ? List.of(":" + actor.address().port())
                : words.serverNames().of(actor.name());
    }
}
