package org.clusterarium.simulator.labtest;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.simulator.survival.Conversation;
import org.clusterarium.simulator.survival.Conversation.Exchange;
import org.clusterarium.simulator.survival.Lineage.Position;
import org.clusterarium.simulator.survival.Sighting;

/** Records the traffic of one application connection in the logbook. Safe from any thread. */
final class Wiretap {
    private final String server;
    private final Conversation conversation;
    private final BooleanSupplier isAlive;
    private final Logbook logbook;
    private final Supplier<Optional<Position>> position;

    /**
     * Creates a tap.
     *
     * @param position asks the server for its position in the replication stream
     */
    Wiretap(Server server, CommandTable table, Logbook logbook, Supplier<Optional<Position>> position) {
        this.server = server.name();
        this.isAlive = server.sameProcessCheck();
        this.conversation = new Conversation(server.name(), table);
        this.logbook = logbook;
        this.position = position;
    }

    synchronized void sent(byte[] bytes, int length) {
        conversation.sent(bytes, length, logbook.now());
    }

    /**
     * Call it before the application gets the bytes: its next write would move the position.
     *
     * @return false if the application must not get them, because the server died before it reported the position
     */
    boolean received(byte[] bytes, int length) {
        List<Exchange> done;
        synchronized (this) {
            done = conversation.received(bytes, length);
        }
        Optional<Position> reached = done.stream().anyMatch(Exchange::isChange) ? position.get() : Optional.empty();
        if (!isAlive.getAsBoolean()) {
            return false;
        }
        for (Exchange one : done) {
            logbook.add(now -> new Sighting.Answer(
                    now,
                    one.sentMillis(),
                    server,
                    one.call(),
                    one.error(),
                    one.isChange() ? reached : Optional.empty()));
        }
        return true;
    }

    synchronized void ended(Sighting.Cause cause) {
        logbook.add(now -> conversation.ended(cause, now));
    }
}
