package org.clusterarium.model.loss;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;

/**
 * Decides for each change of a master whether writes were lost. Only replication ids relate servers to each other, so no answer mixes two shards. Pure; not
 * thread-safe.
 *
 * <p>A promoted replica reports the id of its former master, and the offset at which it left that stream. What the former master wrote beyond that offset is lost
 * when it copies its successor.
 *
 * <ul>
 *   <li>No write was lost if the end of the former master was seen, and its successor has the stream up to there, or up to its last write.
 *   <li>Writes were lost if the former master counted them beyond that offset, and has then copied its successor.
 *   <li>In all other cases, writes may be lost.
 * </ul>
 */
public final class WriteLosses {
    /** A settled change is reported for this long. */
    private static final long KEPT_MICROS = 600_000_000;

    private final Map<NodeId, Reading> latest = new HashMap<>();

    /** The latest term of each server that was a master. */
    private final Map<NodeId, Term> lastTerms = new HashMap<>();

    private final List<Term> terms = new ArrayList<>();

    /** The terms of promotions that were taken back while the former master went on. */
    private final Set<Term> withdrawn = new HashSet<>();

    private long termCount;
    private long nowMicros;

    /**
     * Takes the latest reading of a server. It may be the same as before.
     *
     * @param isServing whether clients are sent to this server
     */
    public void accept(NodeId node, Reading now, boolean isServing) {
        if (!latest.containsKey(node)) {
            noteRename(node, now);
        }
        Reading before = latest.put(node, now);
        Term term = lastTerms.get(node);
        if (!now.equals(before)) {
            nowMicros = Math.max(nowMicros, now.answeredMicros());
            if (term != null && term.goesOnWith(now)) {
                term.add(now);
            } else {
                terms.stream().filter(one -> one.node.equals(node)).forEach(one -> one.addLater(now));
                if (now.history().isMaster()) {
                    begin(node, Optional.ofNullable(before), now);
                }
            }
        }
        lasting(node).ifPresent(present -> present.hadClients |= isServing);
    }

    private void begin(NodeId node, Optional<Reading> before, Reading first) {
        Term term = new Term(termCount++, node, before, first);
        term.hasKnownPast = hasParent(term)
                || before.filter(last -> last.history().isMaster()).isPresent();
        terms.add(term);
        lastTerms.put(node, term);
    }

    /** Outside a cluster, a server is known by its address, which can change from a host name to an IP address. */
    private void noteRename(NodeId node, Reading now) {
        for (Term term : terms) {
            if (term.first.isOfProcessOf(now)
                    && term.id().equals(now.history().id())
                    && lastTerms.remove(term.node, term)) {
                latest.remove(term.node);
                term.node = node;
                lastTerms.put(node, term);
            }
        }
    }

    private Optional<Term> lasting(NodeId node) {
        return Optional.ofNullable(lastTerms.get(node))
                .filter(term -> term.end().isEmpty());
    }

    /** Notes that a master has moved its last slot to another master, with its keys. It loses nothing when it steps down. */
    public void noteEmptied(NodeId master) {
        Optional.ofNullable(lastTerms.remove(master)).ifPresent(terms::remove);
    }

    /** The changes that are not settled, or were settled in the last ten minutes; the oldest first. */
    public List<MasterChange> changes() {
        Map<String, List<Term>> byParent = terms.stream()
                .filter(term -> !withdrawn.contains(term))
                .collect(Collectors.groupingBy(
                        term -> term.first.history().parentId(), LinkedHashMap::new, Collectors.toList()));
        Lineage lineage = new Lineage(byParent);
        List<MasterChange> changes = new ArrayList<>();
        for (Term term : terms) {
            List<Term> successors = successors(term, lineage);
            term.hasSuccessor = !successors.isEmpty();
            if (term.hadClients && (term.end().isPresent() || term.hasSuccessor)) {
                changes.add(change(term, successors, lineage));
            }
        }
        // a term with a parent may link an unsettled master to the present one
        terms.removeIf(term -> term.isSettled()
                && nowMicros - term.end().orElseThrow().answeredMicros() > KEPT_MICROS
                && !hasParent(term));
        withdrawn.retainAll(terms);
        return changes;
    }

    private boolean hasParent(Term term) {
        return terms.stream()
                .anyMatch(parent -> parent.id().equals(term.first.history().parentId()));
    }

    /** The terms by the id that they have left. */
    private record Lineage(Map<String, List<Term>> byParent) {
        List<Term> children(Term parent) {
            return byParent.getOrDefault(parent.id(), List.of()).stream()
                    .filter(child -> !child.id().equals(parent.id()))
                    .toList();
        }

        /** The term, and all that descend from it. */
        Collection<Term> family(Term root) {
            List<Term> all = new ArrayList<>(List.of(root));
            for (int i = 0; i < all.size(); i++) {
                children(all.get(i)).stream()
                        .filter(child -> !all.contains(child))
                        .toList()
                        .forEach(all::add);
            }
            return all;
        }
    }

    /** The promoted replicas whose data may live on; all of them if none does. */
    private List<Term> successors(Term term, Lineage lineage) {
        List<Term> children = lineage.children(term);
        List<Term> living = children.stream()
                .filter(child ->
                        lineage.family(child).stream().anyMatch(one -> one.end().isEmpty()))
                .toList();
        if (!living.isEmpty()) {
            return living;
        }
        children.stream()
                .filter(child ->
                        child.end().orElseThrow().answeredMicros() < term.last().askedMicros())
                .forEach(withdrawn::add);
        return children.stream().filter(child -> !withdrawn.contains(child)).toList();
    }

    private MasterChange change(Term term, List<Term> successors, Lineage lineage) {
        Reading last = term.last();
        List<Reading> others = successors.isEmpty()
                ? term.end().stream().toList()
                : successors.stream().map(one -> one.first).toList();
        List<Reading> all = Stream.concat(Stream.of(last), others.stream()).toList();
        return new MasterChange(
                term.number,
                term.node,
                all.stream().mapToLong(Reading::askedMicros).min().orElseThrow(),
                all.stream().mapToLong(Reading::answeredMicros).max().orElseThrow(),
                loss(term, successors, lineage),
                term.isSettled());
    }

    private Loss loss(Term term, List<Term> successors, Lineage lineage) {
        // after a promotion that was taken back, the server follows the history that it had left
        boolean hasReturned = term.hasFollowed(term.first.history().parentId());
        List<Long> forks = (hasReturned ? Stream.of(term) : successors.stream())
                .map(one -> one.first.history().inheritedOffset())
                .sorted()
                .toList();
        boolean hasCopied = hasReturned
                || successors.stream()
                        .flatMap(one -> lineage.family(one).stream())
                        .anyMatch(one -> term.hasFollowed(one.id()));
        // what its successors have is lost too if a third master has prevailed
        boolean isAbandoned = !hasCopied && terms.stream().anyMatch(other -> term.hasFollowed(other.id()));
        if (term.wasContinued() || !isAbandoned && !forks.isEmpty() && term.endedWithin(forks.getFirst())) {
            return new Loss.None();
        } else if (isAbandoned || forks.isEmpty()) {
            return new Loss.Possible(OptionalLong.empty());
        }
        // of several successors, it is not known which one prevails
        OptionalLong safeUntil = term.safeUntilMicros(forks.getFirst());
        long writes = term.writesBeyond(forks.getLast());
        return writes > 0 && hasCopied
                ? new Loss.AtLeast(writes, safeUntil, term.quietFromMicros())
                : new Loss.Possible(safeUntil);
    }

    /** Whether the past of this master since that time is known: it has kept its process and role, or it continues a master that has a {@link MasterChange}. */
    public boolean knowsSince(NodeId master, long micros) {
        Term term = lastTerms.get(master);
        return term != null && (term.first.answeredMicros() <= micros || term.hasKnownPast);
    }

    /** Whether the server was a master at this time, as far as its readings tell. */
    public boolean wasMasterAt(NodeId node, long micros) {
        return terms.stream()
                .anyMatch(term -> term.node.equals(node)
                        && term.first.askedMicros() <= micros
                        && term.end()
                                .filter(end -> end.answeredMicros() < micros)
                                .isEmpty());
    }

    /** Whether the server has answered a question that was sent at this time or later. */
    public boolean hasAnsweredSince(NodeId node, long micros) {
        Reading last = latest.get(node);
        return last != null && last.askedMicros() >= micros;
    }

    /** What is at stake while the fate of a master is open: the writes that one of its replicas lacks. */
    public Loss.Possible atStake(NodeId master) {
        return new Loss.Possible(lasting(master)
                .flatMap(term -> latest.values().stream()
                        .filter(one ->
                                !one.history().isMaster() && one.history().id().equals(term.id()))
                        .map(Reading::offset)
                        .min(Long::compare)
                        .map(term::safeUntilMicros))
                .orElse(OptionalLong.empty()));
    }
}
