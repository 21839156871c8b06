package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.embeddednode.node.Inspection;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.simulator.engine.SimulatedClient;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.jspecify.annotations.Nullable;

/**
 * Two slow clients that write new keys to every class of slots. One goes to the present master. The other stays with its server until that refuses or fails, as
 * most real clients do; that is how writes get lost on a master that was replaced.
 */
final class SlowWriter {
    private static final long GAP_MICROS = 400_000;
    private static final long MOVED_SLOT_GAP_MICROS = 1_500_000;
    static final long TIMEOUT_MICROS = 2_000_000;

    private final Site site;
    private final Simulation simulation;
    private final Truth truth;
    private final Map<String, Truth.Write> byKey = new LinkedHashMap<>();
    private int count;

    SlowWriter(Site site, Truth truth) {
        this.site = site;
        this.simulation = site.simulation;
        this.truth = truth;
    }

    void start() {
        for (SlotClass slots : truth.classes()) {
            boolean isShard = slots.equals(truth.shard(slots.shard));
            new Lane(slots, true, isShard ? GAP_MICROS : MOVED_SLOT_GAP_MICROS).write();
            if (isShard) {
                simulation.after(GAP_MICROS / 2, new Lane(slots, false, GAP_MICROS)::write);
            }
        }
    }

    /** Looks for every key at the masters that there are now. */
    List<Truth.Write> finish() {
        List<Inspection> masters = (site.shape.isCluster()
                        ? site.members().stream()
                        : truth.classes().stream().flatMap(slots -> master(slots).stream()))
                .flatMap(server -> Site.inspect(server).stream())
                .filter(server -> server.master().isEmpty())
                .toList();
        List<Truth.Write> writes = new ArrayList<>();
        byKey.forEach((key, write) -> writes.add(new Truth.Write(
                write.shard(),
                write.slot(),
                write.server(),
                write.sentMicros(),
                write.answeredMicros(),
                write.answer(),
                masters.stream().noneMatch(master -> master.holds(SlotClass.bytes(key))))));
        return writes;
    }

    private Optional<SimulatedNode> master(SlotClass slots) {
        return site.shape.kind() == Shape.Kind.SENTINELS ? slots.route().map(site::nodeAt) : slots.master();
    }

    /** One connection, with one write at a time. */
    private final class Lane {
        private final SlotClass slots;
        private final boolean stays;
        private final long gapMicros;
        private @Nullable SimulatedNode server;
        private @Nullable SimulatedClient client;
        private boolean wasServed;

        Lane(SlotClass slots, boolean stays, long gapMicros) {
            this.slots = slots;
            this.stays = stays;
            this.gapMicros = gapMicros;
        }

        void write() {
            SimulatedNode next = stays && wasServed ? server : master(slots).orElse(server);
            if (next == null) {
                simulation.after(gapMicros, this::write);
                return;
            }
            if (client == null || !client.isOpen() || !next.equals(server)) {
                Optional.ofNullable(client).ifPresent(SimulatedClient::close);
                client = simulation.connect(next);
                server = next;
            }
            send(next, client);
        }

        private void send(SimulatedNode to, SimulatedClient connection) {
            String key = slots.key("w" + count++);
            long sent = simulation.nowMicros();
            int shard = IntStream.range(0, site.shape.masters())
                    .filter(i -> truth.shard(i).isClaimedBy(to))
                    .findFirst()
                    .orElse(slots.shard);
            connection.send(
                    reply -> {
                        String answer = reply instanceof NodeReply.Error error ? error.code() : reply.exact();
                        wasServed = reply.isOk();
                        byKey.put(
                                key,
                                new Truth.Write(
                                        shard,
                                        slots.slot,
                                        Site.address(to),
                                        sent,
                                        simulation.nowMicros(),
                                        answer,
                                        false));
                        simulation.after(gapMicros, this::write);
                    },
                    "SET",
                    key,
                    "1");
            simulation.after(TIMEOUT_MICROS, () -> {
                if (!byKey.containsKey(key)) {
                    connection.close();
                }
            });
        }
    }
}
