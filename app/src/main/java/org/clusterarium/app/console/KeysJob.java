package org.clusterarium.app.console;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.clusterarium.app.keys.KeyReading;
import org.clusterarium.app.keys.ReportDocument;
import org.clusterarium.app.keys.ReportText;
import org.clusterarium.app.keys.ShardReaders;
import org.clusterarium.app.operation.backup.BackupFiles;
import org.clusterarium.app.servers.SshTunnel;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.TroubleWords;

/** {@code keys report}. */
public final class KeysJob {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ClusterJob cluster;
    private final RemoteAccess access;
    private final Jobs.Console console;
    private final Quantities quantities = new Quantities(Locale.ENGLISH);
    private final KeyReading reading = new KeyReading(this::tellProgress);
    /** The cluster whose keys are read. */
    private Optional<ClusterPicture> origin = Optional.empty();

    private long toldNanos = System.nanoTime();

    /** @param access to files on other machines */
    public KeysJob(ClusterJob cluster, RemoteAccess access, Jobs.Console console) {
        this.cluster = cluster;
        this.access = access;
        this.console = console;
    }

    /** Returns the exit code. */
    public int report(KeysRequest request) {
        try (SafeStop ignored = new SafeStop(reading::stop, "Stopped. Nothing was changed.")) {
            Optional<KeyReport> before = request.since().isPresent()
                    ? Optional.of(earlier(request.since().get()))
                    : Optional.empty();
            for (KeysRequest.File file : request.files()) {
                read(file);
            }
            if (request.servers().isPresent()) {
                int exit = readServers(request.servers().get());
                if (exit != 0) {
                    return exit;
                }
            }
            return tell(reading.result(), before);
        } catch (IOException e) {
            return console.failed(ClusterJob.words(e));
        } catch (RefusedException e) {
            return console.failed(String.valueOf(e.getMessage()));
        }
    }

    private static KeyReport earlier(Path file) throws IOException {
        KeyReading old = new KeyReading((name, bytes, size) -> {});
        old.read(file);
        KeyInventory read = old.result();
        KeySource source = read.sources().getFirst();
        if (source.bytes() == 0) {
            return ReportDocument.read(file);
        }
        if (!source.isWhole()) {
            throw new IOException(file + " cannot be compared, because a part is missing: " + source.problem());
        }
        return read.report();
    }

    private void read(KeysRequest.File file) throws IOException {
        if (file.host().isPresent()) {
            try (SshTunnel ssh = access.ssh(file.host().get(), file.name())) {
                reading.read(file.name(), sink -> copy(ssh, file, sink));
            }
            return;
        }
        Path path = Path.of(file.path());
        if (!Files.isDirectory(path)) {
            reading.read(path);
            return;
        }
        for (BackupFiles.Shard shard : new BackupFiles(path).shards()) {
            reading.read(shard.file());
        }
    }

    private static void copy(SshTunnel ssh, KeysRequest.File file, OutputStream sink) throws IOException {
        try {
            ssh.copy(file.path(), sink);
        } catch (TroubleException e) {
            SshSettings host = file.host().orElseThrow();
            Trouble trouble =
                    new Trouble(NodeAddress.of(host.host(), host.port()), e.kind(), String.valueOf(e.getMessage()), 0);
            throw new IOException(new TroubleWords(Locale.ENGLISH).whole(trouble), e);
        }
    }

    private int readServers(ConnectionRequest request) {
        return cluster.look(request, ConnectionMode.OBSERVE, "", look -> {
            ClusterPicture picture = look.closer(Set.of()).picture();
            origin = Optional.of(picture).filter(cluster -> cluster.topology().has(Capability.SLOTS));
            NamedNodes names = new NamedNodes(look, picture.topology());
            Set<NodeId> named = new HashSet<>();
            request.seeds().forEach(seed -> named.add(names.node(seed.hostAndPort())));
            ShardReaders shards = ShardReaders.of(picture, named);
            List<String> unread = shards.unread().stream()
                    .map(master -> master.address().hostAndPort())
                    .toList();
            if (!unread.isEmpty()) {
                return console.failed("No replica can be read instead of " + String.join(", ", unread)
                        + ". To read a master, name it too: --from " + String.join(" --from ", unread)
                        + ". It will fork once, and needs memory for what clients change meanwhile.");
            }
            for (ClusterNode server : shards.readers()) {
                if (reading.isStopped()) {
                    break;
                }
                NodeAddress address = server.address();
                long memory = picture.factsOf(server.id()).usedMemoryBytes();
                console.err()
                        .println("Reading " + address.hostAndPort() + ", a "
                                + (server.isMaster() ? "master" : "replica") + ". It forks once, and sends the data of "
                                + quantities.bytes(memory) + " of memory.");
                reading.read(address.hostAndPort(), sink -> look.gateway().downloadOnRequest(address, sink));
            }
            return 0;
        });
    }

    private int tell(KeyInventory keys, Optional<KeyReport> before) {
        if (keys.isNothing()) {
            return console.failed(keys.sources().stream()
                    .map(source -> source.name() + ": " + sentence(source.problem()))
                    .collect(Collectors.joining(System.lineSeparator())));
        }
        console.tell(() -> ReportDocument.of(keys, before), () -> {
            ReportText text = new ReportText(console.out());
            text.print(keys.report());
            keys.report().heavySlot().ifPresent(this::tellOfMove);
            before.ifPresent(old -> text.printGrowth(old, keys.report()));
        });
        boolean isWhole = true;
        for (KeySource source : keys.sources()) {
            if (!source.isWhole()) {
                isWhole = false;
                console.complain(source.name() + " was not read to its end: " + sentence(source.problem()) + " "
                        + quantities.count(source.keys()) + " keys before that are in the report.");
            }
        }
        return isWhole ? 0 : 1;
    }

    /** Leads to a plan, if the keys are from a cluster with several masters. */
    private void tellOfMove(KeyGroup slot) {
        Optional<ClusterNode> target = origin.flatMap(picture -> picture.topology().masters().stream()
                .filter(picture.topology()::isServing)
                .filter(master -> !picture.topology().slotsOf(master.id()).contains(Integer.parseInt(slot.name())))
                .min(Comparator.comparingLong(
                        master -> picture.factsOf(master.id()).usedMemoryBytes())));
        target.map(master -> master.address().hostAndPort()).ifPresent(address -> {
            console.out().println();
            console.out()
                    .println("Slot " + slot.name() + " takes " + quantities.bytes(slot.bytes())
                            + ". This plans to move it to the master with the least data:");
            console.out()
                    .println("clusterarium cluster reshard " + address + " --slot-ranges " + slot.name() + " --to "
                            + address);
        });
    }

    private static String sentence(String problem) {
        return problem.endsWith(".") ? problem : problem + ".";
    }

    private synchronized void tellProgress(String name, long bytes, long size) {
        long now = System.nanoTime();
        if (now - toldNanos > PAUSE_NANOS && Terminal.isAt(Terminal.ERRORS)) {
            toldNanos = now;
            String all = size == Long.MAX_VALUE ? "" : " of " + quantities.bytes(size);
            console.err().println("Read " + quantities.bytes(bytes) + all + " of " + name + ".");
        }
    }
}
