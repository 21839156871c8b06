package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * A period in which the health of a deployment was degraded, with the facts observed.
 *
 * @param startMicros in microseconds of Unix time
 * @param endMicros when the deployment recovered, or when the program stopped watching; empty while it lasts
 * @param worst state in that time
 * @param facts in order of time
 * @param addresses of the servers and Sentinels in that time
 */
public record Incident(
        long startMicros,
        OptionalLong endMicros,
        HealthState worst,
        List<IncidentFact> facts,
        Map<NodeId, NodeAddress> addresses) {
    /** A planned failover is over within this time, also on a busy machine. */
    static final long MAX_HANDOVER_MICROS = 10_000_000;

    /** A finding can end this much later than the refusal that it describes. */
    private static final long VERDICT_LAG_MICROS = 3_000_000;

    /** The findings through which a planned failover outside a cluster passes. */
    private static final Set<Class<?>> HANDOVER_FINDINGS = Set.of(
            ServiceFinding.NoMaster.class,
            SentinelFinding.MasterIsReplica.class,
            SentinelFinding.Disagree.class,
            ReplicationFinding.ReplicaLinkDown.class,
            ReplicationFinding.ReplicaCopies.class);

    public Incident {
        facts = List.copyOf(facts);
        addresses = Map.copyOf(addresses);
    }

    /** Returns a copy that ends at this moment, because the program stopped watching. */
    public Incident interrupted(long lastSeenMicros) {
        long end = Math.max(
                lastSeenMicros, facts.isEmpty() ? startMicros : facts.getLast().timeMicros());
        List<IncidentFact> all = new ArrayList<>(facts);
        all.add(new IncidentFact.NotWatched(end));
        return new Incident(startMicros, OptionalLong.of(end), worst, all, addresses);
    }

    /** Whether it was seen to end. */
    public boolean isResolved() {
        return endMicros.isPresent() && facts.stream().noneMatch(IncidentFact.NotWatched.class::isInstance);
    }

    /**
     * Whether it shows only what a planned failover passes through: no server has failed, and writes have stopped for less than ten seconds.
     *
     * @param nowMicros the time up to which facts without an end have lasted
     */
    public boolean isHandover(long nowMicros) {
        return events().findAny().isPresent()
                && events().allMatch(fact -> fact instanceof IncidentFact.NewFinding found
                        && HANDOVER_FINDINGS.contains(found.finding().getClass())
                        && (found.finding().state() != HealthState.OUTAGE
                                || found.untilMicros().orElse(nowMicros) - found.timeMicros() < MAX_HANDOVER_MICROS));
    }

    /** The facts that tell of something that has happened: all but the answers that no write was lost, or that writes may be. */
    public Stream<IncidentFact> events() {
        return facts.stream()
                .filter(fact -> !(fact instanceof IncidentFact.LossAnswer) || fact instanceof IncidentFact.WritesLost);
    }

    /** How many writes were lost at least; 0 if no loss is certain. */
    public long lostWrites() {
        return facts.stream()
                .mapToLong(fact -> fact instanceof IncidentFact.WritesLost lost ? lost.writes() : 0)
                .sum();
    }

    /** Whether a shard came back with {@linkplain IncidentFact.KeysLost far fewer keys}. */
    public boolean hasLostKeys() {
        return facts.stream().anyMatch(IncidentFact.KeysLost.class::isInstance);
    }

    /** The first time that two masters took writes for the same data. The writes of one of them are lost when it steps down. */
    public Optional<IncidentFact> splitBrain() {
        return first(fact -> fact instanceof IncidentFact.NewFinding found
                && found.finding() instanceof ReplicationFinding.SplitMasters);
    }

    /** Whether two masters take writes, and that is its only outage now. */
    public boolean hasOnlySplitBrain() {
        return !isRefusing()
                && silence().isEmpty()
                && ongoingOutageFinding()
                        .filter(fact -> fact instanceof IncidentFact.NewFinding found
                                && found.finding() instanceof ReplicationFinding.SplitMasters)
                        .isPresent();
    }

    /** Whether its only outage began and ended in a gap of the polls, so that its length is unknown. */
    public boolean hadUnseenOutage() {
        return facts.stream().anyMatch(IncidentFact.Gap.class::isInstance)
                && facts.stream().anyMatch(IncidentFact.TookOver.class::isInstance)
                && facts.stream().noneMatch(Incident::isOutageFinding)
                && refusals().findAny().isEmpty();
    }

    /** Whether a replica took over in a gap of the polls. No length in this incident includes that failover. */
    public boolean hasUnseenTakeover() {
        return facts.stream().anyMatch(fact -> fact instanceof IncidentFact.TookOver && endsGapAt(fact.timeMicros()));
    }

    /** Whether writes are refused, or another outage such as a split brain has no known end. */
    public boolean hasOngoingOutage() {
        return isRefusing() || ongoingOutageFinding().isPresent();
    }

    /** Whether an outage that refuses no writes, such as a split brain, has outlasted all refusals. Their length is then not that of the outage. */
    public boolean hasLongerOutage() {
        long acceptedMicros =
                outages().stream().mapToLong(Outage::untilMicros).max().orElse(Long.MAX_VALUE);
        return facts.stream()
                .anyMatch(fact -> fact instanceof IncidentFact.NewFinding found
                        && isOutageFinding(fact)
                        && found.untilMicros().orElse(Long.MAX_VALUE) - VERDICT_LAG_MICROS > acceptedMicros);
    }

    /** The first finding of an outage whose end was not seen. */
    public Optional<IncidentFact> ongoingOutageFinding() {
        return facts.stream()
                .filter(fact -> fact instanceof IncidentFact.NewFinding found
                        && found.untilMicros().isEmpty()
                        && found.finding().state() == HealthState.OUTAGE)
                .findFirst();
    }

    /** The longest time in which no server answered, in microseconds. Empty unless it is the main fact: it is over, and no outage is longer or better proven. */
    public OptionalLong longerSilenceMicros() {
        return longerSilence().stream().mapToLong(Incident::closedMicros).findFirst();
    }

    private Optional<IncidentFact> longerSilence() {
        boolean hasOtherOutage = isRefusing()
                || hasLostKeys()
                || silence().isPresent()
                || facts.stream().anyMatch(fact -> isOutageFinding(fact) || fact instanceof IncidentFact.TookOver);
        return facts.stream()
                .filter(fact -> fact instanceof IncidentFact.NoAnswer
                        && closedMicros(fact) > refusalMicros().orElse(hasOtherOutage ? Long.MAX_VALUE : 0))
                .filter(fact -> refusalMicros().isEmpty() || endsWithFailure(fact))
                .max(Comparator.comparingLong(Incident::closedMicros));
    }

    /** Whether a restart or an outage was found at the end of a silence. Otherwise only the network of this program may have failed. */
    private boolean endsWithFailure(IncidentFact silence) {
        return Stream.concat(refusals(), facts.stream().filter(IncidentFact.Restarted.class::isInstance))
                .anyMatch(fact -> fact.timeMicros() >= silence.timeMicros()
                        && fact.timeMicros() <= silence.timeMicros() + closedMicros(silence) + Episode.SETTLE_MICROS);
    }

    /** The length of a fact that is over; else 0. */
    private static long closedMicros(IncidentFact fact) {
        return fact instanceof IncidentFact.Lasting lasting
                ? lasting.untilMicros().orElse(fact.timeMicros()) - fact.timeMicros()
                : 0;
    }

    /** The period in which no server answers, if its end was not seen. */
    public Optional<IncidentFact> silence() {
        return facts.stream()
                .filter(fact -> fact instanceof IncidentFact.NoAnswer none
                        && none.untilMicros().isEmpty())
                .findFirst();
    }

    /** Whether writes were refused, and the end of that was not seen. */
    public boolean isRefusing() {
        return refusals().anyMatch(fact -> fact.untilMicros().isEmpty());
    }

    /** The longest time in which writes were seen to be refused, in microseconds; empty if they were not, or if that has not ended. */
    public OptionalLong refusalMicros() {
        return isRefusing()
                ? OptionalLong.empty()
                : outages().stream().mapToLong(Outage::micros).max();
    }

    /** The first fact of the period in which writes were refused: of one that has no known end, or else of the longest. It can lie far inside a longer risk. */
    public Optional<IncidentFact> outage() {
        return outages().stream().max(Comparator.comparingLong(Outage::micros)).map(Outage::first);
    }

    /** When the last of its outages ended, also a split brain or a silence of all servers. Empty if it had none, or if one still lasts. */
    public OptionalLong servedAgainMicros() {
        return hasOngoingOutage() || silence().isPresent()
                ? OptionalLong.empty()
                : Stream.concat(
                                refusals(),
                                facts.stream()
                                        .filter(fact -> fact instanceof IncidentFact.NoAnswer || isOutageFinding(fact)))
                        .mapToLong(fact -> fact.timeMicros() + closedMicros(fact))
                        .max();
    }

    /** Whether most servers do not report this outage. A probe finds it some seconds after its start, so it was longer than measured. */
    public static boolean isFoundLate(Finding finding) {
        return finding instanceof ServiceFinding.ClientsPaused
                || finding instanceof ServiceFinding.AclRefusesWrites
                || finding instanceof ServiceFinding.AclRefusesReads
                || finding instanceof ServiceFinding.WritesDenied;
    }

    static boolean isOutageFinding(IncidentFact fact) {
        return fact instanceof IncidentFact.NewFinding found && found.finding().state() == HealthState.OUTAGE;
    }

    /**
     * The moment by which people know the incident: the start of a {@linkplain #longerSilenceMicros longer silence} or of its {@link #outage}. Without those, it is the
     * time of the worst fact that a longer risk contains, or else its own start.
     */
    public long headlineMicros() {
        return longerSilence()
                .or(this::outage)
                .or(() -> first(IncidentFact.KeysLost.class::isInstance))
                .or(this::silence)
                .or(() -> first(fact -> isOutageFinding(fact) || fact instanceof IncidentFact.MasterFailed))
                .map(IncidentFact::timeMicros)
                .orElse(startMicros);
    }

    private Optional<IncidentFact> first(Predicate<IncidentFact> kind) {
        return facts.stream().filter(kind).findFirst();
    }

    /** The moments that charts mark: {@link #headlineMicros}, and the start of each further outage, silence, hang and split brain. */
    public List<Long> markMicros() {
        Stream<IncidentFact> starts = Stream.concat(
                outages().stream().map(Outage::first),
                facts.stream().filter(fact -> isHangOrSplitBrain(fact) || fact instanceof IncidentFact.NoAnswer));
        return Stream.concat(Stream.of(headlineMicros()), starts.map(IncidentFact::timeMicros))
                .distinct()
                .toList();
    }

    /** Whether a fact is a {@linkplain #hangMicros hang} or a split brain. Both hurt clients, although no write was seen to be refused. */
    public boolean isHangOrSplitBrain(IncidentFact fact) {
        return hangMicros(fact).isPresent()
                || fact instanceof IncidentFact.NewFinding found
                        && found.finding() instanceof ReplicationFinding.SplitMasters;
    }

    /** Whether the program went on watching at this moment. What is dated then began earlier, and was longer than measured. */
    public boolean endsGapAt(long micros) {
        return facts.stream().anyMatch(fact -> fact instanceof IncidentFact.Gap && fact.timeMicros() == micros);
    }

    /** The span in which the start or end of an outage lies that is dated to this moment. */
    public Span spanOf(long micros) {
        return facts.stream()
                .flatMap(fact -> fact instanceof IncidentFact.Imprecise span && span.timeMicros() == micros
                        ? Stream.of(new Span(span.earliestMicros(), span.latestMicros()))
                        : Stream.empty())
                .reduce(Span.at(micros), Span::with);
    }

    /** The servers that have failed or were cut off, and have not returned. */
    public Set<NodeId> absentServers() {
        Set<NodeId> away = new HashSet<>();
        for (IncidentFact fact : facts) {
            switch (fact) {
                case IncidentFact.MasterFailed failed -> away.add(failed.master());
                case IncidentFact.ReplicaFailed failed -> away.add(failed.replica());
                case IncidentFact.CutOff cut -> away.add(cut.node());
                case IncidentFact.Returned back -> away.remove(back.node());
                default -> {}
            }
        }
        return away;
    }

    /** Whether a server is still away, or anything else that it reports still lasts. */
    public boolean hasOngoingFact() {
        return !absentServers().isEmpty()
                || facts.stream()
                        .anyMatch(fact -> fact instanceof IncidentFact.Lasting lasting
                                && lasting.untilMicros().isEmpty());
    }

    /**
     * For how many microseconds a master did not answer, if it came back and nothing else proved an outage. No replica or peer need notice a short hang.
     * Empty for other facts, and if the program did not see both ends of the silence.
     */
    public OptionalLong hangMicros(IncidentFact fact) {
        if (!(fact instanceof IncidentFact.MasterFailed failed)
                || facts.stream()
                        .anyMatch(other -> other.timeMicros() == failed.timeMicros()
                                && (other instanceof IncidentFact.WritesRefused
                                        || other instanceof IncidentFact.Gap))) {
            return OptionalLong.empty();
        }
        long start = failed.timeMicros();
        return facts.stream()
                .filter(other -> other instanceof IncidentFact.Returned back
                        && back.node().equals(failed.master()))
                .mapToLong(IncidentFact::timeMicros)
                .filter(end -> end > start)
                .limit(1)
                .filter(end -> facts.stream().noneMatch(other -> hidesSilence(other, start, end)))
                .map(end -> end - start)
                .findFirst();
    }

    /** Whether more than its silence shows that a master failed at that time. An outage that has another cause, or another start, does not. */
    public boolean provesFailure(IncidentFact.MasterFailed failed) {
        List<IncidentFact> causes = facts.stream()
                .filter(fact -> fact instanceof IncidentFact.WritesRefused
                        || fact instanceof IncidentFact.ClusterDown
                        || fact instanceof IncidentFact.NewFinding found
                                && found.finding().state() == HealthState.OUTAGE)
                .toList();
        return worst == HealthState.OUTAGE
                && (causes.isEmpty()
                        || causes.stream()
                                .anyMatch(fact -> fact instanceof IncidentFact.WritesRefused
                                        && fact.timeMicros() == failed.timeMicros()));
    }

    /** Whether a fact shows that more has happened in a period than the silence of one master. */
    private static boolean hidesSilence(IncidentFact fact, long fromMicros, long toMicros) {
        boolean overlaps = fact.timeMicros() <= toMicros && fact.timeMicros() + closedMicros(fact) >= fromMicros;
        return overlaps
                && (fact instanceof IncidentFact.NoAnswer
                        || fact instanceof IncidentFact.TookOver
                        || fact instanceof IncidentFact.KeysLost);
    }

    /**
     * A period in which writes were refused.
     *
     * @param first the fact with which it began
     * @param untilMicros {@link Long#MAX_VALUE} if its end was not seen
     */
    public record Outage(IncidentFact first, long untilMicros) {
        /** Whether its end was seen. */
        public boolean isOver() {
            return untilMicros != Long.MAX_VALUE;
        }

        /** Its length in microseconds, if it {@link #isOver}. */
        public long micros() {
            return untilMicros - first.timeMicros();
        }
    }

    /** Returns the outage from the start of the silence of all servers that it continues, as when a whole cluster restarts; else the outage itself. */
    public Outage withSilenceBefore(Outage outage) {
        return facts.stream()
                .filter(fact -> fact instanceof IncidentFact.NoAnswer none
                        && none.untilMicros()
                                .equals(OptionalLong.of(outage.first().timeMicros())))
                .findFirst()
                .map(silence -> new Outage(silence, outage.untilMicros()))
                .orElse(outage);
    }

    /** The periods in which writes were refused. Facts that overlap make one period: a master is back, but the cluster is still down. */
    public List<Outage> outages() {
        List<Outage> periods = new ArrayList<>();
        refusals().forEach(fact -> {
            long until = fact.untilMicros().orElse(Long.MAX_VALUE);
            boolean overlaps =
                    !periods.isEmpty() && fact.timeMicros() <= periods.getLast().untilMicros();
            Outage begun = overlaps ? periods.removeLast() : new Outage(fact, until);
            periods.add(new Outage(begun.first(), Math.max(until, begun.untilMicros())));
        });
        return periods;
    }

    private Stream<IncidentFact.Lasting> refusals() {
        return facts.stream()
                .filter(fact -> fact instanceof IncidentFact.WritesRefused
                        || fact instanceof IncidentFact.ClusterDown
                        || (fact instanceof IncidentFact.NewFinding found && refusesWrites(found.finding())))
                .map(IncidentFact.Lasting.class::cast);
    }

    /** Whether a finding means that writes are refused. That is not so in every outage: two masters of one data set both accept writes. */
    private static boolean refusesWrites(Finding finding) {
        return switch (finding) {
            case SlotFinding.SlotsOfFailedOwner slots -> true;
            case SlotFinding.SlotsOfLostOwner slots -> true;
            case SlotFinding.SlotsWithoutOwner slots -> true;
            case SlotFinding.ClusterDown down -> true;
            case SlotFinding.MigrationTargetLost move -> true;
            case ServiceFinding.AclRefusesReads _ -> false;
            default -> finding.state() == HealthState.OUTAGE && finding.area() == Area.SERVICE;
        };
    }
}
