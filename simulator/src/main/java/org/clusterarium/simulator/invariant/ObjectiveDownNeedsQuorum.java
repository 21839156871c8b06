package org.clusterarium.simulator.invariant;

import java.util.HashMap;
import java.util.Map;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.text.WireName;
import org.clusterarium.simulator.engine.SimulatedNode;

/**
 * A master is objectively down only when as many Sentinels as the quorum find it down themselves, now or a few seconds ago: answers count for five seconds, and may
 * have been under way for as long as the network took.
 *
 * <p>Known exceptions: none.
 */
@WireName("ObjectiveDownNeedsQuorum")
public final class ObjectiveDownNeedsQuorum implements Invariant {
    private final int quorum;
    private final long validMicros;
    /** Until when a Sentinel considered a master down, by {@code sentinel master}; {@link Long#MAX_VALUE} while it still does. */
    private final Map<String, Long> downUntil = new HashMap<>();

    /** @param validMicros how long an opinion may count after it has changed */
    public ObjectiveDownNeedsQuorum(int quorum, long validMicros) {
        this.quorum = quorum;
        this.validMicros = validMicros;
    }

    @Override
    public void processChanged(long nowMicros, SimulatedNode node) {
        if (node.state() == ProcessState.KILLED) {
            downUntil.replaceAll(
                    (key, until) -> key.startsWith(node.index() + " ") ? Math.min(until, nowMicros) : until);
        }
    }

    @Override
    public void effect(long nowMicros, SimulatedNode node, Effect effect) {
        SentinelEvent.of(effect).ifPresent(event -> {
            if (event.isAboutMaster("+sdown")) {
                downUntil.put(node.index() + " " + event.master(), Long.MAX_VALUE);
            } else if (event.isAboutMaster("-sdown") || event.name().equals("+switch-master")) {
                String master = event.isAboutMaster("-sdown")
                        ? event.master()
                        : event.words().getFirst();
                downUntil.computeIfPresent(node.index() + " " + master, (key, until) -> Math.min(until, nowMicros));
            } else if (event.isAboutMaster("+odown")) {
                check(nowMicros, node, event.master());
            }
        });
    }

    private void check(long nowMicros, SimulatedNode node, String master) {
        long agreeing = downUntil.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(" " + master))
                .filter(entry -> entry.getValue() > nowMicros - validMicros)
                .count();
        if (agreeing < quorum) {
            throw violated(
                    node + " finds " + master + " objectively down with " + agreeing + " of " + quorum + " Sentinels");
        }
    }
}
