package org.clusterarium.model.availability;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Evidence.Role;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** The rules of availability. The first one that applies decides; if none does, the service is unknown. */
final class Rules {

    private Rules() {}

    static Proof judge(Claims claims) {
        return contested(claims)
                .or(() -> served(claims))
                .or(() -> refused(claims))
                .or(() -> withoutMaster(claims))
                .orElse(new Proof(Service.UNKNOWN, Span.at(claims.now().micros())));
    }

    /** One master claims the slots, then another does, then the first does again. A handover cannot look like that. */
    private static Optional<Proof> contested(Claims claims) {
        List<Dossier> admitting = claims.masters().stream()
                .filter(master -> admits(master.lastRole().orElseThrow(), claims.slots()))
                .toList();
        for (Dossier one : admitting) {
            for (Dossier other : admitting) {
                Optional<Span> both = one.equals(other) ? Optional.empty() : enclosed(one, other, claims.slots());
                if (both.isPresent()) {
                    List<NodeId> pair =
                            Stream.of(one.node(), other.node()).sorted().toList();
                    Span began = Span.at(Math.max(one.closedMicros(), other.closedMicros()))
                            .with(both.get());
                    return Optional.of(
                            new Proof(new Service.Contested(pair.get(0), pair.get(1)), both.get(), Optional.of(began)));
                }
            }
        }
        return Optional.empty();
    }

    /** The latest claim of the inner master that lies between two equal claims of the outer one. */
    private static Optional<Span> enclosed(Dossier outer, Dossier inner, SlotSet slots) {
        Role last = outer.lastRole().orElseThrow();
        List<Role> steady = outer.roles().reversed().stream()
                .takeWhile(role -> admits(role, slots)
                        && role.process().runId().equals(last.process().runId())
                        && role.claim().epoch() == last.claim().epoch())
                .toList();
        return inner.roles().reversed().stream()
                .takeWhile(role -> admits(role, slots)
                        && !role.process().runId().equals(last.process().runId()))
                .filter(role -> !role.awaitsProbe())
                .map(role -> role.claim().at())
                .filter(at ->
                        steady.stream().anyMatch(first -> first.claim().at().isBefore(at))
                                && steady.stream()
                                        .anyMatch(again -> !again.awaitsProbe()
                                                && at.isBefore(again.claim().at())))
                .findFirst();
    }

    private static boolean admits(Role role, SlotSet slots) {
        return role.refusals().stream().noneMatch(Cause::stopsWrites)
                && slots.minus(role.claim().slots()).isEmpty()
                && slots.and(role.claim().marked()).isEmpty();
    }

    /** A master that clients are sent to answers, and reports no refusal. */
    private static Optional<Proof> served(Claims claims) {
        return claims.masters().stream()
                .filter(master -> claims.isRouted(master) && ownWord(master).isEmpty() && !master.mayStillRefuse())
                .map(master -> new Proof(
                        Service.SERVED, master.lastRole().orElseThrow().at(), servedSince(master)))
                .max(Comparator.comparingLong(proof -> proof.at().earliestMicros()));
    }

    /** A master has served no client before its promotion. Its predecessor can have returned unnoticed just before. */
    private static Optional<Span> servedSince(Dossier master) {
        return master.roleBegan()
                .map(promotion -> Span.at(promotion.earliestMicros() - Tolerances.RECONNECT_MICROS)
                        .with(master.lastRole().orElseThrow().at()));
    }

    /** Each master that clients may be sent to refuses by its own word, or is lost. */
    private static Optional<Proof> refused(Claims claims) {
        List<Claims.Named> routes = claims.bySentinels().isEmpty() ? claims.routes() : claims.bySentinels();
        List<Dossier> asked = Stream.concat(
                        claims.masters().stream().filter(claims::isRouted),
                        routes.stream().map(Claims.Named::master))
                .distinct()
                .toList();
        List<Proof> proofs = asked.stream()
                .flatMap(master -> (claims.masters().contains(master)
                                ? ownWord(master).filter(word -> followsRoutes(word, claims))
                                : Loss.judge(master, claims).or(() -> readOnly(master, claims)))
                        .stream())
                .toList();
        if (asked.isEmpty() || proofs.size() < asked.size()) {
            return Optional.empty();
        }
        // a replica can have taken over since its last answer
        Stream<Span> replicas = claims.members().stream()
                .flatMap(member -> member.role(claims.now()).stream())
                .filter(role -> asked.stream().anyMatch(master -> role.master().equals(Optional.of(master.node()))))
                .map(Role::at);
        // and Sentinels can have named a rival since theirs
        Stream<Span> sentinels =
                claims.hasUnroutedMaster() ? claims.bySentinels().stream().map(Claims.Named::at) : Stream.empty();
        return Stream.concat(proofs.stream().map(Proof::at), Stream.concat(replicas, sentinels))
                .reduce(Span::with)
                .map(decisive(proofs)::with);
    }

    /** A rival can have served the clients until the Sentinels named another master, so an older refusal of that one proves nothing. */
    private static boolean followsRoutes(Proof word, Claims claims) {
        return !claims.hasUnroutedMaster()
                || claims.bySentinels().stream().allMatch(route -> route.since().isBefore(word.at()));
    }

    /** Clients were served until the last of several masters was lost. */
    private static Proof decisive(List<Proof> refusals) {
        return refusals.stream().allMatch(proof -> proof.began().isPresent())
                ? Collections.max(
                        refusals,
                        Comparator.comparingLong(
                                proof -> proof.began().orElseThrow().earliestMicros()))
                : refusals.getFirst();
    }

    /** Why a master refuses clients, by its last answer or the last probes. */
    private static Optional<Proof> ownWord(Dossier master) {
        Role role = master.lastRole().orElseThrow();
        Span probed = Span.at(Math.max(0, role.at().earliestMicros() - Tolerances.REPROBE_MICROS));
        return role.refusals().stream()
                .min(Comparator.naturalOrder())
                .map(cause -> refusal(
                        cause,
                        master,
                        switch (cause) {
                            case CLUSTER_DOWN -> role.at().with(role.claim().at());
                            default -> cause.isProbed() ? role.at().with(probed) : role.at();
                        }));
    }

    /** A server answers as a replica, all Sentinels still name it as the master, and it answers as a replica again. */
    private static Optional<Proof> readOnly(Dossier server, Claims claims) {
        List<Claims.Named> named = claims.bySentinels().stream()
                .filter(route -> route.master().equals(server))
                .toList();
        Optional<Span> asked = named.stream().map(Claims.Named::at).reduce(Span::with);
        return server.role(claims.now())
                .filter(role -> role.master().isPresent())
                .filter(role -> named.stream()
                        .allMatch(route -> server.roleBegan().orElseThrow().isBefore(route.at())
                                && route.since().isBefore(role.at())))
                .flatMap(role -> asked.map(role.at()::with))
                .map(at -> refusal(Cause.READ_ONLY, server, at));
    }

    static Proof refusal(Cause cause, Dossier master, Span at) {
        return new Proof(new Service.Refused(cause, Optional.of(master.node())), at);
    }

    /** All servers answer twice without claiming the slots, and each second question follows all first answers. A move or a handover cannot look like that. */
    private static Optional<Proof> withoutMaster(Claims claims) {
        // the nodes of a cluster would send clients to a silent owner
        boolean areSilentKnown = claims.routes().isEmpty()
                && claims.witnesses().stream()
                        .flatMap(witness -> witness.report(claims.now()).stream())
                        .anyMatch(report -> report.kind() == Evidence.Reporter.CLUSTER_NODE);
        List<List<Role>> answers = Stream.concat(
                        claims.members().stream(), claims.routes().stream().map(Claims.Named::master))
                .filter(member -> !areSilentKnown || member.silence().isEmpty())
                .map(member -> member.role(claims.now()).isEmpty()
                        ? List.<Role>of()
                        : member.roles().reversed().stream()
                                .takeWhile(role ->
                                        role.claim().slots().and(claims.slots()).isEmpty())
                                .toList())
                .toList();
        if (answers.isEmpty() || answers.stream().anyMatch(List::isEmpty)) {
            return Optional.empty();
        }
        Span first = answers.stream()
                .map(roles -> roles.getLast().claim().at())
                .reduce(Span::with)
                .orElseThrow();
        Span last = answers.stream()
                .map(roles -> roles.getFirst().claim().at())
                .reduce(Span::with)
                .orElseThrow();
        return Optional.of(new Proof(new Service.Refused(Cause.NO_MASTER, Optional.empty()), first.with(last)))
                .filter(_ -> first.isBefore(last));
    }
}
