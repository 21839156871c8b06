package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** An outcome while its causes and its evidence are collected. */
final class Draft {
    /** Of two outages, the longer one is worse. */
    static final Comparator<Draft> WORST_FIRST = Comparator.comparing(Draft::rank)
            .thenComparing(draft -> draft.isPlanned)
            .thenComparingLong(
                    draft -> draft.result.kind() == Claim.Kind.CLUSTER_WAS_DOWN ? -draft.result.number() : 0);

    final Claim result;
    final long startMicros;
    final Set<Claim> causes = new LinkedHashSet<>();
    final List<Claim> notes = new ArrayList<>();
    final List<Entry> evidence = new ArrayList<>();

    /** Whether it is a failover that a client requested while the master was up. */
    boolean isPlanned;

    /** Whether it is about a node that has probably left its cluster, although no line says so. */
    boolean followsRemoval;

    Draft(Claim result, long startMicros) {
        this.result = result;
        this.startMicros = startMicros;
    }

    /** A planned failover and a removal stop no client, so they rank below all that does. */
    private Claim.Kind rank() {
        if (followsRemoval) {
            return Claim.Kind.SERVER_LOST;
        }
        return isPlanned && result.number() == 0 ? Claim.Kind.CANNOT_WRITE : result.kind();
    }

    /** An outcome that one line proves together with its cause. */
    static Draft of(Claim result, Claim cause, Entry line) {
        return new Draft(result, line.micros()).because(cause, line);
    }

    Draft because(Claim cause, Entry line) {
        if (causes.add(cause)) {
            evidence.add(line);
        }
        return this;
    }

    /** Adds why a server was away, and the lines that show it. */
    Draft because(Absence absence, Entries entries) {
        causes.addAll(AbsenceCauses.of(entries, absence));
        evidence.addAll(absence.evidence);
        return this;
    }

    /** The finished outcome. Causes that are known come before the admission that another one is not. */
    LogIncident.Outcome outcome() {
        List<Claim> known = causes.stream()
                .sorted(Comparator.comparing(cause -> cause.kind() == Claim.Kind.UNKNOWN))
                .toList();
        return new LogIncident.Outcome(
                result,
                startMicros,
                known.isEmpty() ? List.of(new Claim(Claim.Kind.UNKNOWN, "", "", 0)) : known,
                notes);
    }
}
