package org.clusterarium.app.engine.monitor.truth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.monitor.truth.RealSite.Node;
import org.clusterarium.app.engine.monitor.truth.RealWriter.Subject;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestServer;

/** Does to real servers what an {@link OtherClient} does to simulated ones. No method waits for a server. */
final class RealOperator implements AutoCloseable {
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration OPEN_SLOT = Duration.ofMillis(700);

    private final RealSite site;
    private final RealWriter writer;
    private final List<Node> newcomers = new CopyOnWriteArrayList<>();
    private final List<Runnable> undoings = new ArrayList<>();
    private final List<Thread> jobs = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    RealOperator(RealSite site, RealWriter writer) {
        this.site = site;
        this.writer = writer;
    }

    boolean isIdle() {
        return jobs.stream().noneMatch(Thread::isAlive);
    }

    /** Sends the command of a setting, and returns what takes it back. */
    Runnable set(Event event, Node server) {
        String pause = "CLIENT PAUSE " + event.forMillis();
        String replicas = "CONFIG SET min-replicas-to-write ";
        return switch (event.what()) {
            case FULL_MEMORY -> set(server, "CONFIG SET maxmemory 1", "CONFIG SET maxmemory 0");
            case FORBID_WRITES -> set(server, "ACL SETUSER default -@write", "ACL SETUSER default +@write");
            case FORBID_READS -> set(server, "ACL SETUSER default -@read", "ACL SETUSER default +@read");
            case MIN_REPLICAS -> set(server, replicas + event.amount(), replicas + 0);
            case PAUSE_WRITES -> once(server, pause + " WRITE");
            case PAUSE_ALL -> once(server, pause + " ALL");
            case PROMOTE -> {
                once(server, site.shape.isCluster() ? "CLUSTER FAILOVER TAKEOVER" : "REPLICAOF NO ONE");
                yield site.shape.kind() == Shape.Kind.REPLICATION ? undoing(() -> gather(server.shard())) : () -> {};
            }
            default -> throw new IllegalArgumentException("Not a setting: " + event);
        };
    }

    private Runnable set(Node server, String command, String undoing) {
        once(server, command);
        return undoing(() -> start(() -> insist(() -> !site.members().contains(server) || does(server, undoing))));
    }

    private Runnable undoing(Runnable undo) {
        undoings.add(undo);
        return undo;
    }

    /** A setting may have come late, or have come back from a file that a Sentinel had the server rewrite. */
    void undoAll() {
        undoings.forEach(Runnable::run);
    }

    /** Does by hand what Sentinels would do. */
    private void gather(int shard) {
        Node master = writer.master(shard);
        for (Node server : site.servers(shard)) {
            start(() -> {
                server.ask("REPLICAOF " + (server.equals(master) ? "NO ONE" : master.words()));
                server.ask("CONFIG REWRITE");
            });
        }
    }

    void failOver(Event event, Node replica) {
        int shard = replica.shard();
        switch (site.shape.kind()) {
            case CLUSTER -> once(replica, "CLUSTER FAILOVER");
            case SENTINELS ->
                once(
                        site.sentinels().getFirst(),
                        "SENTINEL FAILOVER " + RealSite.masterName(shard)
                                + (site.version == TestServer.VALKEY_9 && event.amount() == 1 ? " COORDINATED" : ""));
            case REPLICATION -> {
                Runnable gathering = undoing(() -> gather(shard));
                start(() -> {
                    writer.master(shard).ask("FAILOVER TO " + replica.words() + " TIMEOUT 2000");
                    RealPlay.pause(Duration.ofSeconds(3));
                    gathering.run();
                });
            }
        }
    }

    /** In a cluster every second server stays a master. */
    void join(int number, String host, Node master) {
        boolean staysMaster = site.shape.isCluster() && number % 2 == 0;
        Node server = site.addServer(host, staysMaster ? RealSite.NO_SHARD : master.shard(), Optional.of(master));
        writer.add(server);
        if (site.shape.isCluster()) {
            start(() -> {
                insist(() -> does(server, "CLUSTER MEET " + master.words()));
                if (staysMaster) {
                    newcomers.add(server);
                } else {
                    insist(() -> does(server, "CLUSTER REPLICATE " + id(writer.master(master.shard()))));
                }
            });
        }
    }

    void remove(Event event, Node replica) {
        site.remove(replica);
        start(() -> {
            if (site.shape.isCluster()) {
                String id = id(replica);
                site.servers().forEach(member -> once(member, "CLUSTER FORGET " + id));
            }
            if (site.shape.isCluster() && event.amount() == 0) {
                replica.ask("CLUSTER RESET SOFT");
            } else {
                replica.process().kill();
            }
            // one after the other, because a Sentinel also forgets the other Sentinels for a moment
            for (Node sentinel : site.sentinels()) {
                RealPlay.pause(
                        Duration.ofSeconds(sentinel.equals(site.sentinels().getFirst()) ? 1 : 4));
                once(sentinel, "SENTINEL RESET " + RealSite.masterName(replica.shard()));
            }
        });
    }

    /** Moves the slots one by one as redis-cli does, but begins a slot again after any failure. */
    void reshard(List<Subject> slots) {
        start(() -> slots.forEach(slot -> insist(() -> move(slot))));
    }

    private boolean move(Subject moved) {
        Node source = writer.master(moved);
        Node target =
                newcomers.isEmpty() ? writer.master((moved.shard() + 1) % site.shape.masters()) : newcomers.getFirst();
        String setSlot = "CLUSTER SETSLOT " + moved.slot();
        String targetId = id(target);
        if (!source.equals(target)) {
            if (!does(target, setSlot + " IMPORTING " + id(source))
                    || !does(source, setSlot + " MIGRATING " + targetId)) {
                return false;
            }
            RealPlay.pause(OPEN_SLOT);
            NodeReply keys = source.ask("CLUSTER GETKEYSINSLOT " + moved.slot() + " 100000");
            String names = keys.items().stream().map(NodeReply::exact).collect(Collectors.joining(" "));
            // two blanks: the key is empty
            if (!keys.isOk()
                    || !names.isEmpty()
                            && !does(source, "MIGRATE " + target.words() + "  0 5000 REPLACE KEYS " + names)) {
                return false;
            }
        }
        if (!does(target, setSlot + " NODE " + targetId)) {
            return false;
        }
        site.servers().forEach(member -> once(member, setSlot + " NODE " + targetId));
        return true;
    }

    /** Closes the connections of the observer, as a proxy or an administrator would. */
    void closeObserverConnections() {
        Pattern observer = Pattern.compile(" addr=((" + RealNetwork.OBSERVER + "|" + RealNetwork.LOOPBACK + "):\\d+)");
        for (Node node : site.members()) {
            start(() -> observer.matcher(node.ask("CLIENT LIST").exact())
                    .results()
                    .forEach(client -> node.ask("CLIENT KILL " + client.group(1))));
        }
    }

    private static String id(Node server) {
        return server.ask("CLUSTER MYID").exact();
    }

    private static boolean does(Node server, String command) {
        return server.ask(command).isOk();
    }

    private void insist(BooleanSupplier step) {
        while (!isClosed && !step.getAsBoolean()) {
            RealPlay.pause(RETRY);
        }
    }

    private Runnable once(Node node, String command) {
        start(() -> node.ask(command));
        return () -> {};
    }

    private void start(Runnable job) {
        jobs.add(Thread.ofPlatform().daemon().start(job));
    }

    /** The servers of the next play have the same addresses. */
    @Override
    public void close() {
        isClosed = true;
        Await.until("the operator has ended", this::isIdle);
    }
}
