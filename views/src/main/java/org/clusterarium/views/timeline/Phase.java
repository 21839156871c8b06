package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.trace.Disruption;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.theme.Token;

/**
 * A named period of an incident. The ledger decides whether clients were served in it, and the events of the protocol only name it.
 *
 * @param fromMicros its start, on the clock of the deployment
 * @param toMicros its end, not before its start
 * @param mayBeOlder whether it begins a refusal that may have begun seconds earlier
 */
public record Phase(Kind kind, Clients clients, long fromMicros, long toMicros, boolean mayBeOlder) {
    /** What the ledger says about all keys together. The worst comes last. */
    public enum Clients {
        SERVED,
        UNKNOWN,
        /** Some are refused, or write to two masters. */
        HARMED
    }

    /** The names of phases. Those from {@link #OFF} to {@link #PROMOTED} are declared in the order of a failover. */
    public enum Kind {
        CALM(Token.LINE_STRONG),
        HEALTHY(Token.LINE_STRONG),
        BEFORE(Token.LINE_STRONG),
        OFF(Token.WARN),
        FAULT(Token.WARN),
        SILENT(Token.WARN),
        SUSPECTED(Token.WARN),
        FAILED(Token.WARN),
        WAITING(Token.WARN),
        ELECTION(Token.MESSAGE_AUTH_ACK),
        PROMOTION(Token.MESSAGE_AUTH_ACK),
        PROMOTED(Token.INFO),
        REPAIRED(Token.LINE_STRONG),
        ANSWERS(Token.LINE_STRONG),
        FORGOTTEN(Token.LINE_STRONG),
        /** A Sentinel has forgotten its suspicions, for which it sends no -sdown. */
        RESET(Token.LINE_STRONG),
        /** Nodes are switched off that the others had given up already. */
        OFF_NOTICED(Token.WARN),
        /** Servers are down while all keys are served. */
        REPLICA_DOWN(Token.WARN),
        /** A fault that stops no node and starts no failover, so that the nodes may never notice it. */
        IMPAIRED(Token.WARN),
        RESTARTED(Token.WARN),
        EMPTIED(Token.WARN),
        BACK(Token.OK),
        STUCK(Token.WARN),
        /** A failure without details: its phases have no room in the bar, or a worse one has cut them short. */
        EARLIER(Token.WARN),
        /** The kinds from here on name a service that no event explains. */
        SPLIT(Token.WARN),
        REFUSED(Token.WARN),
        NO_CONNECTIONS(Token.WARN),
        UNSERVED(Token.WARN),
        UNKNOWN(Token.WARN),
        SERVED(Token.OK);

        private final Token whileServed;

        Kind(Token whileServed) {
            this.whileServed = whileServed;
        }

        /** Whether a viewer concludes from this name that clients are served. */
        public boolean looksWell() {
            return whileServed == Token.LINE_STRONG && this != BEFORE || whileServed == Token.OK || this == PROMOTED;
        }

        /** The key of its name in the bundle {@code Timeline}. SDOWN and ODOWN have other names than a cluster's PFAIL and FAIL. */
        public String textKey(DeploymentSnapshot deployment) {
            boolean isJudgedBySentinels = (this == SUSPECTED || this == FAILED)
                    && !deployment.topology().has(Capability.BUS);
            return "phase." + name() + (isJudgedBySentinels ? ".sentinels" : "");
        }

        boolean isFailoverPhase() {
            return compareTo(OFF) >= 0 && compareTo(PROMOTED) <= 0;
        }

        /** Whether it names a failure that lasts until a promotion or a return. */
        boolean isFailing() {
            return isFailoverPhase() && this != PROMOTED || this == STUCK || this == OFF_NOTICED || this == EARLIER;
        }
    }

    /** Creates a phase in which clients are served. */
    public Phase(Kind kind, long fromMicros, long toMicros) {
        this(kind, Clients.SERVED, fromMicros, toMicros, false);
    }

    /** The phases of a timeline up to a moment: the time before its latest incident, then the phases of that incident. Never empty. */
    public static List<Phase> of(Timeline timeline, long endMicros) {
        return new PhaseReader(timeline, endMicros).phases();
    }

    /** The outages that ended in the time before the latest incident. They can overlap. */
    static List<Phase> outagesWithin(Phase before, Timeline timeline) {
        return Disruption.upTo(timeline, before.toMicros).stream()
                .filter(one -> one.isProven() && one.end().isPresent() && one.toMicros() > before.fromMicros)
                .map(one -> new Phase(Kind.EARLIER, Clients.HARMED, one.fromMicros(), one.toMicros(), false))
                .toList();
    }

    /** Red means that the ledger has proven an outage or a split brain, and nothing else does. */
    public Token colour() {
        return switch (clients) {
            case HARMED -> Token.DANGER;
            case UNKNOWN -> Token.WARN;
            case SERVED -> kind.whileServed;
        };
    }

    long micros() {
        return toMicros - fromMicros;
    }

    Phase named(Kind other) {
        return new Phase(other, clients, fromMicros, toMicros, mayBeOlder);
    }

    Phase until(long micros) {
        return new Phase(kind, clients, fromMicros, micros, mayBeOlder);
    }

    /** Merges the oldest phases of the incident into one of the kind {@link Kind#EARLIER} until the labels fit side by side. The widths may have any one unit. */
    static List<Phase> fitting(List<Phase> phases, ToDoubleFunction<Phase> labelWidth, double width) {
        List<Phase> kept = new ArrayList<>(phases);
        while (kept.size() > 2 && kept.stream().mapToDouble(labelWidth).sum() > width) {
            // the time before the incident goes last, so that a failure never turns grey while there is room for it
            int oldest = kept.size() > 3 ? 1 : 0;
            Phase first = kept.get(oldest);
            Phase second = kept.remove(oldest + 1);
            Clients worst = first.clients.compareTo(second.clients) > 0 ? first.clients : second.clients;
            Kind merged = first.kind == Kind.REPLICA_DOWN && worst == Clients.SERVED ? Kind.REPLICA_DOWN : Kind.EARLIER;
            kept.set(
                    oldest,
                    oldest == 0
                            ? new Phase(Kind.BEFORE, first.fromMicros, second.toMicros)
                            : new Phase(merged, worst, first.fromMicros, second.toMicros, first.mayBeOlder));
        }
        return kept;
    }
}
