package org.clusterarium.simulator.labtest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabFormation;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.lab.LabTransport;
import org.clusterarium.simulator.lab.TempFolder;
import org.clusterarium.simulator.labtest.Server.State;
import org.clusterarium.simulator.scenario.ClusterLayout;
import org.clusterarium.simulator.survival.Lineage;

/** The servers of a test, with the network between them. */
final class Testbed implements AutoCloseable {
    private static final Duration START = Duration.ofSeconds(15);

    private final List<Server> all = new CopyOnWriteArrayList<>();
    private final List<Server> servers = new ArrayList<>();
    private final List<Server> sentinels = new ArrayList<>();
    private final Lineage lineage = new Lineage();
    private final Logbook logbook;
    private final TempFolder folder;
    private final Relay relay;
    private volatile CommandTable commands = CommandTable.EMPTY;

    Testbed(Logbook logbook) throws IOException {
        this.logbook = logbook;
        folder = TempFolder.create();
        relay = new Relay(all, server -> new Wiretap(server, commands, logbook, () -> position(server)));
    }

    /** Starts all processes and introduces them. */
    void form(LabOptions options, Optional<Path> program) throws IOException, InterruptedException, LabStartException {
        LabAddresses addresses = LabAddresses.choose(options);
        LabAddresses hidden = addresses.onOtherPorts(options);
        ServerFiles files = new ServerFiles(options, addresses, program, folder.path());
        for (int i = 0; i < addresses.nodes().size(); i++) {
            add(files.server(addresses.nodes().get(i), hidden.nodes().get(i).address()), servers);
        }
        for (int i = 0; i < addresses.sentinels().size(); i++) {
            add(
                    files.sentinel(
                            addresses.sentinels().get(i),
                            hidden.sentinels().get(i).address()),
                    sentinels);
        }
        if (sentinels.isEmpty()) {
            // bind now: while the servers start, their connections or another program could take these ports
            for (Server server : servers) {
                relay.listen(server, true);
            }
        }
        all.forEach(this::boot);
        commands = CommandTable.parse(servers.getFirst().require("COMMAND"), new NodeReply.Nil());
        if (sentinels.isEmpty()) {
            for (Server server : servers) {
                server.identified(server.require("CLUSTER", "MYID").exact());
            }
            LabFormation.form(
                    ClusterLayout.plan(addresses.nodes(), options.replicas()), LabTransport.PLAIN, (address, id) -> {});
        }
    }

    private void add(Server server, List<Server> kind) throws IOException {
        kind.add(server);
        all.add(server);
        relay.listen(server, false);
    }

    /** Servers and Sentinels. */
    List<Server> all() {
        return all;
    }

    /** The data servers, without the Sentinels. */
    List<Server> servers() {
        return servers;
    }

    List<Server> sentinels() {
        return sentinels;
    }

    Server named(String name) {
        return all.stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
    }

    Relay relay() {
        return relay;
    }

    /** Starts a dead server, and returns when it answers. */
    void boot(Server server) {
        server.start();
        relay.dropHeld(server);
        if (!logbook.await(START, () -> server.ask("PING").answered())) {
            throw new LabTestException("The server " + server.name()
                    + " does not answer. The test needs Redis 7.0 or newer, or Valkey." + logTail(server));
        }
        if (sentinels.contains(server)) {
            // by default, Sentinels need up to 20 s to make a replica of an old master
            server.require("SENTINEL", "DEBUG", "INFO-PERIOD", "500", "PUBLISH-PERIOD", "400");
        }
    }

    private static String logTail(Server server) {
        try {
            List<String> lines = Files.readAllLines(server.folder().resolve(ServerFiles.LOG));
            return " It printed:\n" + String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
        } catch (IOException none) {
            return "";
        }
    }

    void kill(Server server) {
        server.kill(State.DEAD);
        relay.dropHeld(server);
    }

    /** Deletes the data of a dead server. */
    void empty(Server server) throws IOException {
        Files.deleteIfExists(server.folder().resolve("dump.rdb"));
        TempFolder.empty(server.folder().resolve("appendonlydir"));
        synchronized (lineage) {
            lineage.emptied(server.name());
        }
    }

    /** Undoes all faults of processes and of the network. */
    void repair() {
        relay.heal();
        for (Server server : all) {
            switch (server.state()) {
                case SUSPENDED -> server.suspend(false);
                case DEAD, WITHOUT_POWER -> boot(server);
                case RUNNING -> {}
            }
        }
    }

    /** What {@code INFO replication} says; no fields if the server does not answer. */
    InfoReply replication(Server server) {
        InfoReply info = InfoReply.of(server.ask("INFO", "replication"));
        learn(server, info);
        return info;
    }

    private Optional<Lineage.Position> position(Server server) {
        return learn(server, InfoReply.of(server.ask("INFO", "replication")));
    }

    private Optional<Lineage.Position> learn(Server server, InfoReply info) {
        synchronized (lineage) {
            return info.text("role").map(any -> lineage.observe(server.name(), info));
        }
    }

    /** Whether a master has this write. Valid only just after {@link #replication} was called for all servers. */
    boolean has(Lineage.Position write) {
        synchronized (lineage) {
            return lineage.survives(write);
        }
    }

    @Override
    public void close() {
        all.forEach(Server::close);
        relay.close();
        Relay.closeQuietly(folder::close);
    }
}
