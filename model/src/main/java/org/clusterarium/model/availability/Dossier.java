package org.clusterarium.model.availability;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Evidence.Contact;
import org.clusterarium.model.availability.Evidence.NoAnswer;
import org.clusterarium.model.availability.Evidence.Report;
import org.clusterarium.model.availability.Evidence.Role;
import org.clusterarium.model.availability.Evidence.Sight;
import org.clusterarium.model.topology.NodeId;

/** The latest evidence from one server or Sentinel. */
final class Dossier {
    /** Two answers of one master must enclose one of another, and a poll asks both at once. */
    private static final int KEPT_ROLES = 4;

    private final NodeId node;
    private final Deque<Role> roles = new ArrayDeque<>();
    private Optional<Span> roleBegan = Optional.empty();
    private Optional<Report> report = Optional.empty();
    private Map<NodeId, Sight> sights = Map.of();
    private Map<NodeId, Span> namedSince = Map.of();
    private Optional<NoAnswer> silence = Optional.empty();
    private Span firstSilence = Span.at(0);
    private boolean isLost;
    private boolean mayStillRefuse;
    private long closedMicros;

    Dossier(NodeId node) {
        this.node = node;
    }

    void accept(Evidence evidence) {
        switch (evidence) {
            case Role role -> {
                Optional<Role> last = lastRole();
                if (last.filter(one -> one.master().isPresent() == role.master().isPresent())
                        .isEmpty()) {
                    roleBegan = Optional.of(
                            last.map(one -> one.claim().at()).orElse(Span.at(0)).with(role.at()));
                }
                mayStillRefuse = role.awaitsProbe()
                        && last.filter(one -> wasProbedAsRefusing(one, role)).isPresent();
                // what it did during a silence is unknown, so its answers before and after are no chain
                if (silence.isPresent()) {
                    roles.clear();
                }
                isLost = false;
                if (role.master().isPresent()
                        || role.refusals().stream().anyMatch(cause -> cause.stopsWrites() && !cause.isProbed())) {
                    closedMicros = role.claim().at().earliestMicros();
                } else if (role.refusals().stream().anyMatch(Cause::stopsWrites)) {
                    closedMicros = Math.max(closedMicros, role.at().earliestMicros() - Tolerances.REPROBE_MICROS);
                }
                roles.addLast(role);
                if (roles.size() > KEPT_ROLES) {
                    roles.removeFirst();
                }
                // the late answer to the question that began a silence may have left before the server stopped
                silence = silence.filter(_ -> role.at().earliestMicros() <= firstSilence.earliestMicros());
            }
            case Report said -> {
                Map<NodeId, Sight> dated = new HashMap<>(said.sights());
                dated.replaceAll((other, sight) ->
                        dated(stillLost(other, sight), Optional.ofNullable(sights.get(other)), said.at()));
                sights = dated;
                Map<NodeId, Span> named = new HashMap<>();
                said.routes()
                        .forEach(
                                route -> named.put(route.master(), namedSince.getOrDefault(route.master(), said.at())));
                namedSince = named;
                report = Optional.of(said);
                silence = silence.filter(_ -> said.kind() != Evidence.Reporter.SENTINEL);
            }
            case NoAnswer none -> {
                firstSilence = silence.isEmpty() ? none.at() : firstSilence;
                silence = Optional.of(none);
                closedMicros = isLost ? Math.max(closedMicros, none.at().earliestMicros()) : closedMicros;
            }
        }
    }

    private boolean wasProbedAsRefusing(Role last, Role now) {
        return last.process().runId().equals(now.process().runId())
                && (mayStillRefuse || last.refusals().stream().anyMatch(Cause::isProbed));
    }

    /** Whether a probe had found a refusal before a silence or a sleep, and no probe has looked again. */
    boolean mayStillRefuse() {
        return mayStillRefuse;
    }

    /** The kernel of a master that hangs accepts a new connection. It stays lost while a question from before the last report has no answer. */
    private Sight stillLost(NodeId master, Sight sight) {
        boolean isStillLost = sight.contact() == Contact.WAITS
                && sightOf(master)
                        .filter(before -> before.contact() == Contact.LOST)
                        .isPresent()
                && report.filter(last -> sight.missedMicros().orElse(Long.MAX_VALUE)
                                < last.at().earliestMicros())
                        .isPresent();
        return isStillLost ? new Sight(Contact.LOST, sight.aliveMicros(), sight.missedMicros()) : sight;
    }

    /** A witness keeps its last sign of life. One that gives no date for a loss has had it since its first report of it. */
    private static Sight dated(Sight sight, Optional<Sight> before, Span at) {
        OptionalLong alive = Stream.concat(Stream.of(sight), before.stream())
                .flatMapToLong(one -> one.aliveMicros().stream())
                .max();
        OptionalLong missed =
                sight.contact() != Contact.LOST || sight.missedMicros().isPresent()
                        ? sight.missedMicros()
                        : before.filter(one -> one.contact() == Contact.LOST)
                                .map(Sight::missedMicros)
                                .orElse(OptionalLong.of(at.latestMicros()));
        return new Sight(sight.contact(), alive, missed);
    }

    /** Takes an answer that only says that nothing has changed. */
    void repeat(Span at) {
        lastRole().filter(_ -> silence.isEmpty()).ifPresent(last -> {
            roles.removeLast();
            roles.addLast(new Role(
                    at, node, last.process(), last.master(), last.claim(), last.refusals(), last.awaitsProbe()));
        });
    }

    NodeId node() {
        return node;
    }

    /** Its last answers, the oldest first. */
    List<Role> roles() {
        return List.copyOf(roles);
    }

    Optional<Role> lastRole() {
        return Optional.ofNullable(roles.peekLast());
    }

    /** Contains the moment at which it became a master or a replica, whichever it last was. */
    Optional<Span> roleBegan() {
        return roleBegan;
    }

    /** Notes that clients do not reach it. That holds until it answers, also when a successor serves them. */
    void noteLost() {
        isLost = true;
    }

    /** It took no writes at some moment from this one on; 0 if that was never seen. */
    long closedMicros() {
        return closedMicros;
    }

    /** Its last answer, if that still counts. */
    Optional<Role> role(Moment now) {
        return lastRole().filter(role -> silence.isEmpty() && now.counts(role.at()));
    }

    /** Its last report, if that still counts. */
    Optional<Report> report(Moment now) {
        return report.filter(said -> silence.isEmpty()
                && (said.kind() == Evidence.Reporter.SENTINEL
                        ? now.micros() - said.at().latestMicros() <= Tolerances.SENTINEL_MICROS
                        : now.counts(said.at())));
    }

    /** The first of its reports since which it has named a master of its last report. */
    Span namedSince(NodeId master) {
        return Objects.requireNonNull(namedSince.get(master));
    }

    Optional<Sight> sightOf(NodeId other) {
        return Optional.ofNullable(sights.get(other));
    }

    /** The last unanswered question, if no answer has followed it. */
    Optional<NoAnswer> silence() {
        return silence;
    }

    /** The first question of the present {@link #silence}. */
    Span firstSilence() {
        return firstSilence;
    }
}
