package org.clusterarium.views.scene;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.theme.Token;

/** Which nodes call for attention: by staying in view when rows scroll, and by dashes around them. */
final class Emphasis {
    private final Focus focus;
    private final PlannedChanges plan;
    private final Loads loads;
    private final RecentEvents events;
    private final Set<NodeId> changing;

    Emphasis(Moment moment, Focus focus, PlannedChanges plan, Loads loads, RecentEvents events) {
        this.focus = focus;
        this.plan = plan;
        this.loads = loads;
        this.events = events;
        changing = new HashSet<>(plan.nodes());
        Stream.concat(focus.planned(moment).stream(), moment.moving().stream())
                .forEach(move -> changing.addAll(List.of(move.source(), move.target())));
    }

    /** How much it matters that a node stays in view when the rows scroll; 0 if not at all. */
    int urgency(Actor actor) {
        boolean isTroubled = actor.isDown() || actor.isTroubled();
        if (actor.kind() == Actor.Kind.SENTINEL
                || events.isElecting(actor.id())
                || isTroubled && !actor.slots().isEmpty()) {
            return 4;
        } else if (loads.of(actor.id()).filter(Loads.Load::standsOut).isPresent()) {
            return 3;
        }
        return changing.contains(actor.id()) ? 2 : isTroubled ? 1 : 0;
    }

    /** The colour of the dashes around a node that the plan changes, or whose host is chosen and has no box around it. */
    Optional<Token> dashes(Actor actor, Optional<Rows> rows) {
        Optional<String> host = rows.map(Rows::columns)
                .filter(columns -> columns.kind() != RowColumns.Kind.HOSTS)
                .flatMap(columns -> columns.hostOf(actor.id()))
                .map(status -> status.host().name());
        if (host.filter(focus.whatIfHosts()::contains).isPresent()) {
            return Optional.of(Token.WARN);
        } else if (host.isPresent() && host.equals(focus.host())) {
            return Optional.of(Token.ACCENT);
        }
        return Optional.of(Token.TEXT).filter(any -> plan.nodes().contains(actor.id()));
    }
}
