package org.clusterarium.app.engine.operation.verify;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.topology.NodeId;

/** Watches the masters that get keys in an operation, for losses that no reply shows. Any thread may use it. Every method blocks. */
public final class TargetWatch {
    private static final NodeCommand STATS = NodeCommand.of("INFO", "stats");
    private static final int MAX_CONCURRENT = 32;

    private final ServerReader reader;
    private final Function<NodeId, List<NodeId>> replicas;
    private final Set<NodeId> behind;
    private final boolean mayEvict;
    /** The counter {@code evicted_keys} of each master, as it was first read. All steps compare with it, so each sees every eviction. */
    private final Map<NodeId, Long> evicted = new ConcurrentHashMap<>();

    private final Map<NodeId, RefusedCommands> refusals = new ConcurrentHashMap<>();

    /**
     * @param replicas of a master
     * @param behind as for {@link MoveCheck#begin}
     * @param mayEvict whether the user has accepted evictions
     */
    public TargetWatch(
            ServerReader reader, Function<NodeId, List<NodeId>> replicas, Set<NodeId> behind, boolean mayEvict) {
        this.replicas = replicas;
        this.behind = behind;
        this.reader = reader;
        this.mayEvict = mayEvict;
    }

    /** Finds evictions, and keys that replicas have refused. The first call for a master takes the counters with which later calls compare. */
    public List<Verification> check(List<NodeId> masters) {
        return masters.stream()
                .gather(Gatherers.mapConcurrent(
                        MAX_CONCURRENT, master -> Stream.concat(evictions(master).stream(), refused(master).stream())))
                .flatMap(results -> results)
                .toList();
    }

    private Optional<Verification> refused(NodeId master) {
        try {
            RefusedCommands known = refusals.get(master);
            if (known == null) {
                refusals.put(master, new RefusedCommands(reader, master, replicas.apply(master), behind));
                return Optional.empty();
            }
            return known.check();
        } catch (ServerReader.NoAnswer silence) {
            return Optional.of(silence.result());
        }
    }

    /** A failure if the master has evicted keys since the first call. A master that does not answer is compared the next time. */
    public Optional<Verification> evictions(NodeId master) {
        if (mayEvict) {
            return Optional.empty();
        }
        InfoReply info = InfoReply.of(reader.send(reader.routes().addressOf(master), 0, List.of(STATS))
                .getFirst());
        OptionalLong now = info.number("evicted_keys");
        if (now.isEmpty()) {
            return Optional.empty();
        }
        // a restart or CONFIG RESETSTAT lowers the counter
        long before = evicted.merge(master, now.getAsLong(), Math::min);
        long rise = now.getAsLong() - before;
        return rise > 0 ? Optional.of(Verification.failed(CheckResult.TARGET_EVICTED, master, rise)) : Optional.empty();
    }
}
