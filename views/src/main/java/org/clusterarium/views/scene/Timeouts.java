package org.clusterarium.views.scene;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.clusterarium.views.theme.Token;

/** Finds the timeouts that run in the observers of a silent node. Each observer counts for itself, so that is where the picture shows them. */
final class Timeouts {
    private final Moment moment;
    private final RecentEvents events;
    private final SceneWords words;
    private final Map<NodeId, Actor> actors;
    private final Optional<List<BeliefChanged>> reported;

    Timeouts(Moment moment, RecentEvents events, SceneWords words, Map<NodeId, Actor> actors, Hearsay hearsay) {
        this.moment = moment;
        this.events = events;
        this.words = words;
        this.actors = actors;
        reported = hearsay.waits();
    }

    /** Gives each observer the timeout that ends first, unless it has another timer. Among many nodes only the first observer gets one. */
    void addToActors() {
        List<Actor> awaited = actors.values().stream()
                .filter(actor -> actor.isDown() || moment.isCutOff(actor.address()))
                .toList();
        boolean isCrowded = actors.size() > Layout.MAX_BY_HOST;
        for (Actor observer : List.copyOf(actors.values())) {
            if (!observer.isDown() && observer.timer().isEmpty()) {
                Optional<Actor> counting = observer.kind() == Actor.Kind.SENTINEL
                        ? ofSentinel(observer)
                        : reported.isPresent() ? asReported(observer, reported.get()) : estimated(observer, awaited);
                counting.ifPresent(actor -> actors.put(actor.id(), actor));
                if (isCrowded && counting.isPresent()) {
                    return;
                }
            }
        }
    }

    private Optional<Actor> ofSentinel(Actor observer) {
        return moment.snapshot()
                .sentinels()
                .byKey(observer.id())
                .flatMap(sentinel -> sentinel.masters().stream()
                        .filter(master -> master.instance().missedMillis() > 0
                                && events.downState(sentinel, master.instance()) == DownState.UP)
                        // a poll can meet any ping before its reply
                        .filter(master -> master.instance().isOverdue()
                                || Optional.ofNullable(actors.get(
                                                AddressId.of(master.instance().address())))
                                        .filter(Actor::isDown)
                                        .isPresent())
                        .map(master -> new Actor.Timer(
                                sentinel.asOfMicros() - master.instance().missedMillis() * 1_000,
                                master.settings().downAfterMillis() * 1_000))
                        .min(Comparator.comparingLong(Actor.Timer::fromMicros))
                        .map(timer -> observer.with(timer, observer.note())));
    }

    /** The timeout for a master comes first, because it alone leads to a failover. */
    private Optional<Actor> asReported(Actor observer, List<BeliefChanged> waits) {
        return waits.stream()
                .filter(wait -> wait.node().equals(observer.id()))
                .min(Comparator.comparing((BeliefChanged wait) -> moment.snapshot()
                                .topology()
                                .slotsOf(wait.subject())
                                .isEmpty())
                        .thenComparingLong(Timeouts::sinceMicros))
                .flatMap(wait -> nodeTimeout(sinceMicros(wait))
                        .map(timer -> observer.with(
                                timer,
                                observer.note().ink() == Token.MUTED
                                        ? words.phrase(Token.TEXT, "note.awaits", words.name(wait.subject()))
                                        : observer.note())));
    }

    private static long sinceMicros(BeliefChanged wait) {
        return wait.timeMicros() - wait.waitedMillis() * 1_000;
    }

    /** Real servers do not tell when they began to count. It was no earlier than the silence. */
    private Optional<Actor> estimated(Actor observer, List<Actor> awaited) {
        DeploymentSnapshot snapshot = moment.snapshot();
        if (!snapshot.topology().has(Capability.BUS)) {
            return Optional.empty();
        }
        ClusterTopology view = snapshot.views().getOrDefault(observer.id(), snapshot.topology());
        return awaited.stream()
                .filter(silent -> !snapshot.refusesLogin(silent.id())
                        && !events.suspecters(silent.id()).contains(observer.id()))
                .filter(silent ->
                        view.node(silent.id()).filter(node -> !node.isFlagged()).isPresent())
                .flatMap(silent -> Stream.concat(
                        silent.isDown() ? events.silentSince(silent.id(), snapshot).stream() : Stream.empty(),
                        moment.isCut(observer.address(), silent.address())
                                ? events.cutSince().stream().boxed()
                                : Stream.empty()))
                .min(Long::compare)
                .flatMap(this::nodeTimeout)
                .map(timer -> observer.with(timer, observer.note()));
    }

    private Optional<Actor.Timer> nodeTimeout(long sinceMicros) {
        return moment.nodeTimeoutMillis().stream()
                .mapToObj(millis -> new Actor.Timer(sinceMicros, millis * 1_000))
                .findFirst();
    }
}
