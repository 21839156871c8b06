package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.engine.SimulatedClient;
import org.clusterarium.simulator.engine.SimulatedHost;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;

/** Somebody else who works on the deployment with real commands: changes settings, moves slots, fails over, adds and removes servers. */
final class OtherClient {
    private static final long RETRY_MICROS = 500_000;
    private static final long TIMEOUT_MICROS = 15_000_000;

    /** Long enough for a poll to meet an open slot. */
    private static final long OPEN_SLOT_MICROS = 700_000;

    private final Site site;
    private final Simulation simulation;
    private final Truth truth;
    private final Faults faults;

    /** Masters that have joined a cluster. */
    private final List<SimulatedNode> newcomers = new ArrayList<>();

    private final List<Runnable> undoings = new ArrayList<>();

    OtherClient(Site site, Truth truth, Faults faults) {
        this.site = site;
        this.simulation = site.simulation;
        this.truth = truth;
        this.faults = faults;
    }

    /** Sends the command of a setting, and returns what takes it back. */
    Runnable set(Event event, SimulatedNode server) {
        String pause = "CLIENT PAUSE " + (event.endMillis() - event.atMillis());
        return switch (event.what()) {
            case FULL_MEMORY -> set(server, "CONFIG SET maxmemory 1", "CONFIG SET maxmemory 0");
            case FORBID_WRITES -> set(server, "ACL SETUSER default -@write", "ACL SETUSER default +@write");
            case FORBID_READS -> set(server, "ACL SETUSER default -@read", "ACL SETUSER default +@read");
            case MIN_REPLICAS -> {
                truth.watchClockOf(server);
                yield set(
                        server,
                        "CONFIG SET min-replicas-to-write " + event.amount(),
                        "CONFIG SET min-replicas-to-write 0");
            }
            case PAUSE_WRITES -> once(server, pause + " WRITE");
            case PAUSE_ALL -> once(server, pause + " ALL");
            case PROMOTE -> promote(server, event.who().index());
            default -> throw new IllegalArgumentException("Not a setting: " + event);
        };
    }

    private Runnable set(SimulatedNode server, String command, String undoing) {
        once(server, command);
        Runnable undo = () -> insist(server, undoing, () -> {});
        undoings.add(undo);
        return undo;
    }

    /** A setting may have come late, or have come back from a file that a Sentinel had the server rewrite. */
    void undoAll() {
        undoings.forEach(Runnable::run);
    }

    private Runnable once(SimulatedNode server, String command) {
        send(server, command, reply -> {});
        return () -> {};
    }

    private Runnable promote(SimulatedNode replica, int shard) {
        once(replica, site.shape.isCluster() ? "CLUSTER FAILOVER TAKEOVER" : "REPLICAOF NO ONE");
        if (site.shape.kind() != Shape.Kind.REPLICATION) {
            return () -> {};
        }
        undoings.add(() -> gather(shard));
        return () -> gather(shard);
    }

    /** Does by hand what Sentinels would do: all servers follow the newest master, and remember it. */
    private void gather(int shard) {
        SimulatedNode master =
                truth.shard(shard).master().orElseGet(() -> site.members(shard).getFirst());
        for (SimulatedNode server : site.members(shard)) {
            send(
                    server,
                    "REPLICAOF " + (server.equals(master) ? "NO ONE" : words(master)),
                    reply -> once(server, "CONFIG REWRITE"));
        }
    }

    void failOver(Event event, SimulatedNode replica) {
        int shard = event.who().index();
        switch (site.shape.kind()) {
            case CLUSTER -> once(replica, "CLUSTER FAILOVER");
            case SENTINELS ->
                site.sentinels().stream()
                        .filter(SimulatedNode::canRun)
                        .findFirst()
                        .ifPresent(sentinel -> once(
                                sentinel,
                                "SENTINEL FAILOVER " + Site.masterName(shard)
                                        + (site.shape.version().isValkey() && event.amount() == 1
                                                ? " COORDINATED"
                                                : "")));
            case REPLICATION ->
                truth.shard(shard).master().ifPresent(master -> {
                    send(
                            master,
                            "FAILOVER TO " + words(replica) + " TIMEOUT 2000",
                            reply -> simulation.after(3_000_000, () -> gather(shard)));
                    undoings.add(() -> gather(shard));
                });
        }
    }

    void join(Event event, SimulatedNode master) {
        List<SimulatedHost> hosts = simulation.hosts();
        for (int i = 0; i < event.amount(); i++) {
            int host = (hosts.indexOf(master.host()) + 1 + i) % hosts.size();
            if (faults.isUp(hosts.get(host))) {
                SimulatedNode server = site.addServer(host, event.who().index(), Optional.of(master));
                simulation.boot(server);
                if (site.shape.isCluster()) {
                    meet(server, master, event.who().index(), i % 2 == 0);
                }
            }
        }
        faults.applyLasting();
    }

    private void meet(SimulatedNode server, SimulatedNode member, int shard, boolean staysMaster) {
        insist(server, "CLUSTER MEET " + words(member), () -> {
            if (staysMaster) {
                newcomers.add(server);
            } else {
                follow(server, shard);
            }
        });
    }

    private void follow(SimulatedNode server, int shard) {
        Runnable again = () -> simulation.after(RETRY_MICROS, () -> follow(server, shard));
        truth.shard(shard)
                .master()
                .ifPresentOrElse(master -> step(server, "CLUSTER REPLICATE " + id(master), again, () -> {}), again);
    }

    void remove(Event event, SimulatedNode replica) {
        if (!replica.canRun()) {
            return;
        }
        site.remove(replica);
        if (site.shape.isCluster()) {
            site.members().forEach(member -> once(member, "CLUSTER FORGET " + id(replica)));
        }
        if (site.shape.isCluster() && event.amount() == 0) {
            once(replica, "CLUSTER RESET SOFT");
        } else {
            simulation.kill(replica);
        }
        // One after the other, as the manual says, because a Sentinel also forgets the other Sentinels for a moment.
        List<SimulatedNode> sentinels = site.sentinels();
        for (int i = 0; i < sentinels.size(); i++) {
            SimulatedNode sentinel = sentinels.get(i);
            simulation.after(
                    (1 + 4L * i) * 1_000_000,
                    () -> once(
                            sentinel,
                            "SENTINEL RESET " + Site.masterName(event.who().index())));
        }
    }

    /** Moves the slots one by one as redis-cli does, but begins a slot again after any failure. */
    void reshard(List<SlotClass> slots, long openMicros) {
        if (slots.isEmpty()) {
            return;
        }
        SlotClass slot = slots.getFirst();
        Runnable again = () -> simulation.after(RETRY_MICROS, () -> reshard(slots, openMicros));
        Optional<SimulatedNode> from = slot.master();
        Optional<SimulatedNode> to = newcomers.stream()
                .findFirst()
                .or(() -> truth.shard((slot.shard + 1) % site.shape.masters()).master());
        if (from.isEmpty() || to.isEmpty()) {
            again.run();
            return;
        }
        SimulatedNode source = from.get();
        SimulatedNode target = to.get();
        String setSlot = "CLUSTER SETSLOT " + slot.slot;
        Runnable close = () -> step(target, setSlot + " NODE " + id(target), again, () -> {
            site.members().stream()
                    .filter(member -> !member.equals(target) && isMaster(member))
                    .forEach(member -> once(member, setSlot + " NODE " + id(target)));
            reshard(slots.subList(1, slots.size()), openMicros);
        });
        if (source.equals(target)) {
            close.run();
            return;
        }
        step(
                target,
                setSlot + " IMPORTING " + id(source),
                again,
                () -> step(
                        source,
                        setSlot + " MIGRATING " + id(target),
                        again,
                        () -> simulation.after(
                                Math.max(OPEN_SLOT_MICROS, openMicros),
                                () -> moveKeys(slot, source, target, again, close))));
    }

    private void moveKeys(SlotClass slot, SimulatedNode source, SimulatedNode target, Runnable failed, Runnable done) {
        send(source, "CLUSTER GETKEYSINSLOT " + slot.slot + " 1000", keys -> {
            if (!keys.isOk()) {
                failed.run();
            } else if (keys.items().isEmpty()) {
                done.run();
            } else {
                String names = keys.items().stream().map(NodeReply::exact).collect(Collectors.joining(" "));
                // two blanks: the key is empty
                step(
                        source,
                        "MIGRATE " + words(target) + "  0 5000 REPLACE KEYS " + names,
                        failed,
                        () -> moveKeys(slot, source, target, failed, done));
            }
        });
    }

    private static boolean isMaster(SimulatedNode server) {
        return Site.inspect(server)
                .filter(running -> running.master().isEmpty())
                .isPresent();
    }

    private void insist(SimulatedNode server, String command, Runnable done) {
        if (!site.isRemoved(server)) {
            step(server, command, () -> simulation.after(RETRY_MICROS, () -> insist(server, command, done)), done);
        }
    }

    private void step(SimulatedNode server, String command, Runnable failed, Runnable done) {
        send(server, command, reply -> (reply.isOk() ? done : failed).run());
    }

    private void send(SimulatedNode node, String command, Consumer<NodeReply> answered) {
        SimulatedClient client = simulation.connect(node);
        client.send(
                reply -> {
                    client.close();
                    answered.accept(reply);
                },
                command.split(" ", -1));
        simulation.after(TIMEOUT_MICROS, client::close);
    }

    private static String id(SimulatedNode node) {
        return node.id().map(NodeId::value).orElse("unknown");
    }

    private static String words(SimulatedNode node) {
        return node.address().host() + " " + node.address().port();
    }
}
