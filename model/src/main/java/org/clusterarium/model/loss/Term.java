package org.clusterarium.model.loss;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;

/** The time in which one process was a master, with what was read from it then and afterwards. */
final class Term {
    /** Beyond this number, readings are thinned out. That lowers a count of lost writes, and widens their period. */
    private static final int MAX_READINGS = 128;

    final long number;
    final Reading first;

    /** Whether clients were sent to this master, or have written to it. */
    boolean hadClients;

    /** Whether the term continues one that was seen: that of a former master, or of the same server before a restart. */
    boolean hasKnownPast;

    /** Whether a replica of this master was promoted. */
    boolean hasSuccessor;

    NodeId node;

    /** The first reading of the server as a replica, or from a new process. */
    private Optional<Reading> end = Optional.empty();

    /** The first reading after the end that shows another replication id, or a new process. */
    private Optional<Reading> outcome = Optional.empty();

    /** The other replication ids that the server has had as a replica after the end. */
    private final Set<String> followedIds = new HashSet<>();

    private final List<Counted> readings = new ArrayList<>();
    private Optional<Counted> lastCounted = Optional.empty();

    /** @param writes a lower bound of the writes from the first reading with statistics of commands to this one; 0 for a reading without them */
    private record Counted(Reading reading, long writes) {}

    /** @param asReplica the last reading before the promotion */
    Term(long number, NodeId node, Optional<Reading> asReplica, Reading first) {
        this.number = number;
        this.node = node;
        this.first = first;
        asReplica
                .filter(before -> before.isOfProcessOf(first)
                        && before.history().id().equals(first.history().parentId()))
                .ifPresent(before -> readings.add(new Counted(before, 0)));
        add(first);
    }

    String id() {
        return last().history().id();
    }

    /** The latest reading as a master. */
    Reading last() {
        return readings.getLast().reading();
    }

    Optional<Reading> end() {
        return end;
    }

    /** Whether the server has taken this history as a replica after the end. */
    boolean hasFollowed(String id) {
        return followedIds.contains(id);
    }

    boolean isSettled() {
        return outcome.isPresent();
    }

    /**
     * Whether the same process has stayed a master with the same data. A master takes a new id without a parent when it creates or frees its backlog.
     * After a time as a replica of another history, the parent is that history.
     */
    boolean goesOnWith(Reading now) {
        Reading.History history = now.history();
        return end.isEmpty()
                && now.isOfProcessOf(first)
                && history.isMaster()
                && (history.id().equals(id())
                        || history.parentId().isEmpty()
                        || history.parentId().equals(id()));
    }

    void add(Reading now) {
        hadClients |= now.changes() > first.changes();
        if (!readings.isEmpty() && now != first && !now.history().id().equals(id())) {
            // offsets of the former id cannot be compared with the point at which a successor leaves the new one
            readings.clear();
        }
        boolean isCounted = now.writeCommands().isPresent();
        long writes = lastCounted
                .filter(any -> isCounted)
                .map(before -> before.writes() + now.writesSince(before.reading()))
                .orElse(0L);
        readings.add(new Counted(now, writes));
        if (isCounted) {
            lastCounted = Optional.of(readings.getLast());
        }
        if (readings.size() > MAX_READINGS && hasSuccessor) {
            // the readings around the promotion matter most
            readings.remove(readings.size() - 2);
        } else if (readings.size() > MAX_READINGS) {
            for (int i = MAX_READINGS / 2; i > 0; i -= 2) {
                readings.remove(i);
            }
        }
    }

    /** Takes a reading of the server after this term. */
    void addLater(Reading now) {
        end = end.or(() -> Optional.of(now));
        boolean hasOtherId = !now.history().id().equals(id());
        if (outcome.isEmpty() && (hasOtherId || !now.isOfProcessOf(first))) {
            outcome = Optional.of(now);
        }

        if (hasOtherId && !now.history().isMaster()) {
            followedIds.add(now.history().id());
        }
    }

    /** Whether the server went on by a partial resync. A master grants that only if it has the whole stream of the server. */
    boolean wasContinued() {
        return outcome.filter(later -> later.isOfProcessOf(first)
                        && !later.history().isMaster()
                        && later.history().parentId().equals(id()))
                .isPresent();
    }

    /** Whether the stream up to this offset has all writes of this term. False while it lasts. */
    boolean endedWithin(long offset) {
        return end.filter(later -> later.isOfProcessOf(first)
                                && later.history().id().equals(id())
                                && later.offset() <= offset
                        || lastWithin(offset).filter(later::isQuietSince).isPresent())
                .isPresent();
    }

    /** The time before which the stream up to this offset has all writes. */
    OptionalLong safeUntilMicros(long offset) {
        return lastWithin(offset)
                .map(this::lastWithSameData)
                .map(safe -> OptionalLong.of(safe.askedMicros()))
                .orElse(OptionalLong.empty());
    }

    private Optional<Reading> lastWithin(long offset) {
        return readings.reversed().stream()
                .map(Counted::reading)
                .filter(one -> one.offset() <= offset)
                .findFirst();
    }

    private Reading lastWithSameData(Reading earlier) {
        return readings.reversed().stream()
                .map(Counted::reading)
                .filter(one -> one.isQuietSince(earlier))
                .findFirst()
                .orElse(earlier);
    }

    /** A lower bound of the writes beyond this offset: those between two readings that both lie at or beyond it. */
    long writesBeyond(long offset) {
        return readings.stream()
                .filter(one -> one.reading().history().isMaster()
                        && one.reading().writeCommands().isPresent()
                        && one.reading().offset() >= offset)
                .findFirst()
                .map(from -> lastCounted.orElse(from).writes() - from.writes())
                .orElse(0L);
    }

    /** The time after which a term that has ended accepted no write. */
    long quietFromMicros() {
        Reading later = end.orElseThrow();
        return readings.stream()
                .map(Counted::reading)
                .filter(later::isQuietSince)
                .findFirst()
                .orElse(later)
                .answeredMicros();
    }
}
