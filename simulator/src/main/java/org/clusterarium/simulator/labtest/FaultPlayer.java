package org.clusterarium.simulator.labtest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.labtest.Server.State;
import org.clusterarium.simulator.survival.TestedFault;
import org.jspecify.annotations.Nullable;

/** Plays faults on the servers of a test. A lasting fault stays in force until {@link #repair}. */
final class FaultPlayer {
    private static final long SECOND = 1_000;
    private static final int MOVED_SLOTS = 500;

    private final Testbed bed;
    private final Roles roles;
    private final Logbook logbook;
    private final Duration timeout;
    private @Nullable Server withFullDisk;

    /**
     * @param successor of the master; empty if it was not replaced
     * @param wasDown whether the servers could not serve all keys until now
     */
    record Effect(String successor, boolean wasDown) {}

    FaultPlayer(Roles roles, Logbook logbook, long nodeTimeoutMillis) {
        this.bed = roles.bed();
        this.roles = roles;
        this.logbook = logbook;
        // enough for a second and a third election
        timeout = Duration.ofSeconds(15).plusMillis(10 * nodeTimeoutMillis);
    }

    /**
     * Injects the fault, and returns when the servers can serve all keys again.
     *
     * @param usedSlots by the application
     */
    Effect play(TestedFault fault, Server master, List<Integer> usedSlots) throws IOException {
        List<Server> replicas = roles.replicasOf(master);
        return switch (fault) {
            case MASTER_KILLED -> injectAndAwaitSuccessor(master, replicas, () -> bed.kill(master));
            case MASTER_SUSPENDED -> injectAndAwaitSuccessor(master, replicas, () -> master.suspend(true));
            case MASTER_CUT_OFF ->
                injectAndAwaitSuccessor(master, replicas, () -> bed.relay().cut(master, bed.all()));
            case MASTER_RESTARTED_EMPTY -> restartEmpty(master, replicas);
            case HOST_KILLED -> injectAndAwaitSuccessor(master, replicas, () -> killHost(master));
            case PLANNED_FAILOVER -> handOver(master, replicas);
            case SLOTS_MOVED -> moveSlots(master, usedSlots);
            case REPLICA_FAR_BEHIND ->
                injectAndAwaitSuccessor(master, replicas, () -> {
                    bed.relay().cut(master, replicas);
                    Logbook.pause(SECOND);
                    bed.kill(master);
                });
            case FULL_DISK -> fillDisk(master, replicas);
            case FULL_MEMORY -> {
                master.require("CONFIG", "SET", "maxmemory", "1");
                Logbook.pause(2 * SECOND);
                master.require("CONFIG", "SET", "maxmemory", "0");
                yield new Effect("", true);
            }
            case LAGGING_SENTINEL -> {
                bed.relay().cut(bed.sentinels().getFirst(), bed.all());
                bed.kill(master);
                yield awaitSuccessor(replicas, bed.sentinels().getFirst());
            }
            case ROLLING_RESTART -> restartAll();
        };
    }

    /** Undoes what is left of a fault. */
    void repair() throws IOException {
        if (withFullDisk != null) {
            withFullDisk.require("CONFIG", "SET", "save", "");
            Files.delete(withFullDisk.folder().resolve("dump.rdb"));
            withFullDisk = null;
        }
        bed.repair();
    }

    /** Returns the masters with their slots, when all servers are ready for the next fault. */
    Map<String, SlotSet> awaitHealth() {
        if (!logbook.await(timeout, () -> roles.whyNotReady().isEmpty())) {
            throw new LabTestException("The servers of the lab did not settle: "
                    + roles.whyNotReady().orElse("they were too slow") + ".");
        }
        return roles.masters(List.of());
    }

    private Effect injectAndAwaitSuccessor(Server master, List<Server> replicas, Runnable fault) {
        fault.run();
        return awaitSuccessor(replicas, master);
    }

    /**
     * Waits until one of the replicas has become a master.
     *
     * @param ignored a server that does not learn of the failover
     */
    private Effect awaitSuccessor(List<Server> replicas, Server ignored) {
        List<String> promoted = new ArrayList<>();
        if (!logbook.await(timeout, () -> promoted.addAll(mastersAmong(replicas, List.of(ignored))))) {
            throw new LabTestException("No replica took over. If this machine is busy, raise the node timeout.");
        }
        return new Effect(promoted.getFirst(), true);
    }

    private List<String> mastersAmong(List<Server> servers, List<Server> ignored) {
        return servers.stream()
                .map(Server::name)
                .filter(roles.masters(ignored)::containsKey)
                .toList();
    }

    private void killHost(Server master) {
        master.kill(State.WITHOUT_POWER);
        bed.sentinels().stream()
                .filter(one -> one.host().equals(master.host()))
                .forEach(one -> one.kill(State.WITHOUT_POWER));
    }

    private Effect restartEmpty(Server master, List<Server> replicas) throws IOException {
        bed.kill(master);
        bed.empty(master);
        bed.boot(master);
        logbook.await(timeout, () -> !roles.masters(List.of()).isEmpty());
        return new Effect(mastersAmong(replicas, List.of()).stream().findFirst().orElse(""), true);
    }

    private Effect handOver(Server master, List<Server> replicas) {
        // retry until the command is accepted: Sentinels refuse it until they have recent INFO from a replica
        logbook.await(
                timeout,
                () -> roles.isCluster()
                        ? replicas.getFirst().ask("CLUSTER", "FAILOVER").isOk()
                        : bed.sentinels()
                                .getFirst()
                                .ask("SENTINEL", "FAILOVER", roles.masterName())
                                .isOk());
        return awaitSuccessor(replicas, master);
    }

    private Effect moveSlots(Server source, List<Integer> used) {
        Map<String, SlotSet> masters = awaitHealth();
        SlotSet own = masters.getOrDefault(source.name(), SlotSet.EMPTY);
        Server target = bed.named(masters.keySet().stream()
                .filter(name -> !name.equals(source.name()))
                .findFirst()
                .orElseThrow());
        List<String> slots = Stream.concat(
                        used.stream().filter(own::contains), own.stream().boxed())
                .distinct()
                .limit(MOVED_SLOTS)
                .map(String::valueOf)
                .toList();
        String from = source.require("CLUSTER", "MYID").exact();
        String to = target.require("CLUSTER", "MYID").exact();
        for (String slot : slots) {
            target.require("CLUSTER", "SETSLOT", slot, "IMPORTING", from);
            source.require("CLUSTER", "SETSLOT", slot, "MIGRATING", to);
            moveKeys(slot, source, target);
        }
        // the application meets ASK now, and MOVED afterwards
        Logbook.pause(SECOND);
        for (String slot : slots) {
            target.require("CLUSTER", "SETSLOT", slot, "NODE", to);
            source.require("CLUSTER", "SETSLOT", slot, "NODE", to);
        }
        return new Effect("", false);
    }

    private static void moveKeys(String slot, Server source, Server target) {
        while (source.require("CLUSTER", "GETKEYSINSLOT", slot, "100") instanceof NodeReply.Array keys
                && !keys.items().isEmpty()) {
            Stream<String> command = Stream.of(
                    "MIGRATE", target.hidden().host(), "" + target.hidden().port(), "", "0", "5000", "REPLACE", "KEYS");
            source.require(NodeCommand.ofBytes(
                    Stream.concat(command.map(word -> word.getBytes(StandardCharsets.UTF_8)), keys.texts().stream())
                            .toList()));
        }
    }

    /** Imitates a full disk by replacing dump.rdb with a folder. Every save then fails, on every system and without special rights. */
    private Effect fillDisk(Server master, List<Server> replicas) throws IOException {
        Path snapshot = master.folder().resolve("dump.rdb");
        Files.deleteIfExists(snapshot);
        Files.createDirectory(snapshot);
        master.require("CONFIG", "SET", "save", "3600 1");
        if (!logbook.await(timeout, () -> {
            master.ask("BGSAVE");
            return master.ask("INFO", "persistence").exact().contains("rdb_last_bgsave_status:err");
        })) {
            throw new LabTestException("The server " + master.name() + " did not notice its full disk.");
        }
        withFullDisk = master;
        if (!roles.isCluster()) {
            // such a master also refuses PING, so Sentinels replace it
            return awaitSuccessor(replicas, master);
        }
        Logbook.pause(2 * SECOND);
        repair();
        return new Effect("", true);
    }

    private Effect restartAll() {
        Map<String, SlotSet> masters = awaitHealth();
        bed.servers().stream().filter(one -> !masters.containsKey(one.name())).forEach(this::restart);
        for (String name : masters.keySet()) {
            Server master = bed.named(name);
            handOver(master, roles.replicasOf(master));
            awaitHealth();
            restart(master);
        }
        return new Effect("", false);
    }

    private void restart(Server server) {
        bed.kill(server);
        Logbook.pause(SECOND / 4);
        bed.boot(server);
        awaitHealth();
    }
}
