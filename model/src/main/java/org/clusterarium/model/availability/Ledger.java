package org.clusterarium.model.availability;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.availability.Evidence.Report;
import org.clusterarium.model.availability.Evidence.Route;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Turns the evidence about one deployment into stretches of service. Not thread-safe. */
public final class Ledger {
    private final Map<NodeId, Dossier> dossiers = new TreeMap<>();
    private final Shards shards = new Shards();
    private List<Entry> entries = List.of();
    private List<Stretch> present = List.of();

    /**
     * @param known the last service of these slots that was not unknown
     * @param proven when that service was last proven
     * @param isPresent whether it still is
     */
    private record Entry(int shard, SlotSet slots, Service known, Span began, Span proven, boolean isPresent) {
        Entry only(SlotSet some) {
            return new Entry(shard, some, known, began, proven, isPresent);
        }

        Entry provenBy(Proof proof, Span since) {
            return new Entry(shard, slots, proof.service(), since, proof.at(), true);
        }

        Entry doubted() {
            return new Entry(shard, slots, known, began, proven, false);
        }
    }

    /** Takes evidence in the order of its arrival. It counts from the next {@link #advanceTo}. */
    public void accept(Evidence evidence) {
        dossier(evidence.node()).accept(evidence);
        shards.accept(evidence);
    }

    /** Takes an answer of each server that only says that nothing has changed. */
    public void repeat(Span at) {
        dossiers.values().forEach(dossier -> dossier.repeat(at));
    }

    /** Takes the word of a complete record, such as a log, that nothing has changed up to this moment. */
    public void holdUntil(long micros) {
        entries = entries.stream()
                .map(entry -> entry.isPresent() && entry.proven().earliestMicros() < micros
                        ? entry.provenBy(new Proof(entry.known(), Span.at(micros)), entry.began())
                        : entry)
                .toList();
    }

    /** Whether a server has given an answer that still counts. */
    public boolean hears(NodeId server, long nowMicros) {
        return Optional.ofNullable(dossiers.get(server))
                .flatMap(one -> one.role(moment(nowMicros)))
                .isPresent();
    }

    private Moment moment(long nowMicros) {
        return new Moment(nowMicros, Tolerances.answerMicros(dossiers.size()));
    }

    /** Forgets the servers and Sentinels that are no members any more. */
    public void retain(Set<NodeId> members) {
        dossiers.keySet().retainAll(members);
        shards.retain(members);
    }

    private Dossier dossier(NodeId node) {
        return dossiers.computeIfAbsent(node, Dossier::new);
    }

    /** Judges the evidence so far. Evidence that is too old by now proves nothing about the present. */
    public List<Stretch> advanceTo(long nowMicros) {
        Moment now = moment(nowMicros);
        Map<Entry, SlotSet> next = new LinkedHashMap<>();
        claims(now)
                .forEach((shard, parts) -> parts.forEach(claims -> {
                    Proof proof = Rules.judge(claims);
                    if (proof.service() instanceof Service.Refused refused && refused.cause() == Cause.LOST) {
                        refused.master().map(this::dossier).ifPresent(Dossier::noteLost);
                    }
                    for (Entry before : entriesOf(shard, claims.slots())) {
                        next.merge(step(before, proof, now).only(SlotSet.EMPTY), before.slots(), SlotSet::plus);
                    }
                }));
        entries = next.entrySet().stream()
                .map(one -> one.getKey().only(one.getValue()))
                .toList();
        Map<Stretch, SlotSet> stretches = new LinkedHashMap<>();
        entries.stream()
                .map(this::stretch)
                .forEach(one -> stretches.merge(one.only(SlotSet.EMPTY), one.slots(), SlotSet::plus));
        List<Stretch> judged = stretches.entrySet().stream()
                .map(one -> one.getKey().only(one.getValue()))
                .toList();
        // reuse an equal result to save memory: thousands of snapshots are kept
        present = judged.equals(present) ? present : judged;
        return present;
    }

    private Stretch stretch(Entry entry) {
        Shard shard = shards.describe(entry.shard());
        return entry.isPresent()
                ? new Stretch(shard, entry.slots(), entry.known(), entry.began())
                : new Stretch(shard, entry.slots(), Service.UNKNOWN, entry.proven());
    }

    private List<Entry> entriesOf(int shard, SlotSet slots) {
        List<Entry> found = entries.stream()
                .filter(entry -> entry.shard() == shard)
                .map(entry -> entry.only(entry.slots().and(slots)))
                .filter(entry -> !entry.slots().isEmpty())
                .toList();
        return found.isEmpty()
                ? List.of(new Entry(shard, slots, Service.UNKNOWN, Span.at(0), Span.at(0), false))
                : found;
    }

    /** The present evidence about each shard. */
    private Map<Integer, List<Claims>> claims(Moment now) {
        List<Dossier> witnesses = dossiers.values().stream()
                .filter(one -> one.report(now).isPresent())
                .toList();
        Map<Integer, Map<Claims.Named, SlotSet>> routes = new HashMap<>();
        Map<Integer, List<Dossier>> members = new TreeMap<>();
        for (Dossier witness : witnesses) {
            Report report = witness.report(now).orElseThrow();
            for (Route route : report.routes()) {
                members.computeIfAbsent(shards.of(route), _ -> new ArrayList<>());
                routes.computeIfAbsent(shards.of(route), _ -> new LinkedHashMap<>())
                        .put(
                                new Claims.Named(
                                        dossier(route.master()),
                                        report.kind(),
                                        witness.namedSince(route.master()),
                                        report.at()),
                                route.slots());
            }
        }
        dossiers.values().stream()
                .filter(one -> one.lastRole().isPresent() || shards.has(one.node()))
                .forEach(server -> members.computeIfAbsent(shards.of(server.node()), _ -> new ArrayList<>())
                        .add(server));
        Map<Integer, List<Claims>> claims = new TreeMap<>();
        members.forEach((shard, servers) ->
                claims.put(shard, Claims.of(servers, routes.getOrDefault(shard, Map.of()), witnesses, now)));
        return claims;
    }

    /** A service begins after the last proof of another one. If it was also the last one before an unknown time, it may have lasted, or have begun again. */
    private static Entry step(Entry before, Proof proof, Moment now) {

        if (proof.service().equals(Service.UNKNOWN)) {
            return before.doubted();
        }
        boolean isSame = proof.service().equals(before.known());
        if (isSame && proof.at().earliestMicros() - before.proven().latestMicros() <= now.toleranceMicros()) {
            return before.provenBy(proof, before.began());
        }
        if (proof.service() instanceof Service.Contested) {
            // one of the two has served all along, so the proofs of that do not date the contest
            return before.provenBy(proof, proof.began().orElseThrow());
        }
        long sureMicros = (isSame ? before.began() : before.proven()).earliestMicros();
        long earliest = proof.service() instanceof Service.Refused refused
                        && refused.cause().isProbed()
                ? lastProbeMicros(before, sureMicros)
                : sureMicros;
        Span possible = Span.at(earliest).with(proof.at());
        // the master that serves now need not be the only one that has served since
        Optional<Span> dated = proof.began()
                .filter(_ -> !proof.service().equals(Service.SERVED) || !isSame && before.isPresent())
                // a master can have been lost while another one still served
                .filter(span -> span.latestMicros() >= earliest);
        return before.provenBy(proof, dated.map(possible::narrowedBy).orElse(possible));
    }

    /** A probe has found no refusal at this moment or later. One that the service so far is too young for may never have been sent. */
    private static long lastProbeMicros(Entry before, long answerMicros) {
        long micros = Math.max(0, answerMicros - Tolerances.PROBE_MICROS);
        return micros < before.began().latestMicros()
                ? Math.min(micros, before.began().earliestMicros())
                : micros;
    }
}
