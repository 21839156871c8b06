package org.clusterarium.app.cli.keys;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.Terminal;
import org.clusterarium.app.engine.connect.SshTunnel;
import org.clusterarium.app.engine.keys.KeyReading;
import org.clusterarium.app.engine.keys.ReportDocument;
import org.clusterarium.app.engine.keys.ShardReaders;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.TroubleWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code keys report}. */
@Command(
        name = "report",
        description = {
            "Adds up the keys in RDB files by prefix, type, size, expiry and slot, and lists the largest ones.",
            "Name a file for each shard, or the folder of a backup. --from reads from servers instead.",
            "All sums are exact. Sizes are estimates of what MEMORY USAGE tells."
        })
public final class KeysReportCommand extends ServerCommand {
    private static final Pattern ON_SERVER = Pattern.compile("ssh://([^/]+)(/.+)");

    private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description = "RDB files, folders of backups, or ssh://USER@HOST/PATH.")
    private List<String> files = List.of();

    @Option(
            names = "--from",
            paramLabel = "HOST:PORT",
            description = {
                "Read the data of this deployment, one server after the other, as redis-cli --rdb does.",
                "Each server forks once. Replicas are read if there are any, and masters only if you name them here."
            })
    private List<String> servers = List.of();

    @Option(
            names = "--since",
            paramLabel = "FILE",
            description = "Also say what has grown since this earlier RDB file, or since a report saved with --json.")
    private Optional<Path> since = Optional.empty();

    private final Quantities quantities = new Quantities(Locale.ENGLISH);

    private final KeyReading reading = new KeyReading(this::printProgress);

    /** The cluster whose keys are read. */
    private Optional<ClusterPicture> origin = Optional.empty();

    private long lastProgressNanos = System.nanoTime();

    /**
     * A file with keys.
     *
     * @param name as it was typed
     * @param host where it is; empty for this machine
     */
    private record File(String name, Optional<SshSettings> host, String path) {}

    @Override
    protected int run() throws IOException {
        Optional<ConnectionRequest> from = requestIfNamed(servers);
        if (files.isEmpty() && from.isEmpty()) {
            throw usageError("Name an RDB file, or a server with --from.");
        }
        List<File> named = files.stream().map(this::file).toList();
        try (SafeStop ignored = new SafeStop(reading::stop, "Stopped. Nothing was changed.")) {
            Optional<KeyReport> before = since.isPresent() ? Optional.of(earlier(since.get())) : Optional.empty();
            for (File file : named) {
                read(file);
            }
            if (from.isPresent()) {
                readServers(from.get());
            }
            return printReport(reading.result(), before);
        }
    }

    private File file(String text) {
        if (!text.startsWith("ssh://")) {
            return new File(text, Optional.empty(), text);
        }
        Matcher parts = ON_SERVER.matcher(text);
        if (!parts.matches()) {
            throw usageError("A file on another machine is named as ssh://USER@HOST/PATH: " + text);
        }
        return new File(text, Optional.of(checked(() -> ssh("ssh://", parts.group(1)))), parts.group(2));
    }

    private static KeyReport earlier(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("--since needs a file, but " + file
                    + " is a folder. For a backup, first save its report: keys report FOLDER --json");
        }
        KeyReading old = new KeyReading((name, bytes, size) -> {});
        old.read(file);
        KeyInventory read = old.result();
        KeySource source = read.sources().getFirst();
        if (source.bytes() == 0) {
            return ReportDocument.read(file);
        }
        if (!source.isComplete()) {
            throw new IOException(file + " cannot be compared, because a part is missing: " + source.problem());
        }
        return read.report();
    }

    private void read(File file) throws IOException {
        if (file.host().isPresent()) {
            try (SshTunnel ssh = environment.ssh(file.host().get(), file.name())) {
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

    private static void copy(SshTunnel ssh, File file, OutputStream sink) throws IOException {
        try {
            ssh.copy(file.path(), sink);
        } catch (TroubleException e) {
            SshSettings host = file.host().orElseThrow();
            Trouble trouble = new Trouble(
                    NodeAddress.of(host.host(), SshSettings.DEFAULT_PORT), e.kind(), String.valueOf(e.getMessage()), 0);
            throw new IOException(new TroubleWords(Locale.ENGLISH).full(trouble), e);
        }
    }

    private void readServers(ConnectionRequest request) throws IOException {
        Session session = connect(request, ConnectionMode.OBSERVE, "");
        ClusterPicture picture = session.survey(Set.of()).picture();
        origin = Optional.of(picture).filter(cluster -> cluster.topology().has(Capability.SLOTS));

        Set<NodeId> named = new HashSet<>();
        for (NodeAddress seed : request.seeds()) {
            if (!session.isSentinel(seed)) {
                named.add(session.node(seed.hostAndPort(), picture.topology()));
            }
        }
        ShardReaders shards = ShardReaders.of(picture, named);
        List<String> unread = shards.unread().stream()
                .map(master -> master.address().hostAndPort())
                .toList();
        if (!unread.isEmpty()) {
            throw new IOException("No replica can be read instead of " + String.join(", ", unread)
                    + ". To read a master, name it too: --from " + String.join(" --from ", unread)
                    + ". It will fork once, and needs memory for what clients change meanwhile.");
        }
        for (ClusterNode server : shards.readers()) {
            if (reading.isStopped()) {
                break;
            }
            NodeAddress address = server.address();
            long memory = picture.factsOf(server.id()).usedMemoryBytes();
            console.note("Reading " + address.hostAndPort() + ", a "
                    + (server.isMaster() ? "master" : "replica") + ". It forks once, and sends the data of "
                    + quantities.bytes(memory) + " of memory.");
            reading.read(address.hostAndPort(), sink -> session.gateway().downloadOnRequest(address, sink));
        }
    }

    private int printReport(KeyInventory keys, Optional<KeyReport> before) {
        if (keys.isNothing()) {
            return console.failed(keys.sources().stream()
                    .map(source -> source.name() + ": " + sentence(source.problem()))
                    .collect(Collectors.joining(System.lineSeparator())));
        }
        console.printResult(() -> ReportDocument.of(keys, before), () -> {
            if (!keys.sources().stream().allMatch(KeySource::isComplete)) {
                console.println("This report is incomplete, because not all keys could be read.");
            }
            ReportText text = new ReportText(console.out());
            text.print(keys.report());
            keys.report().heavySlot().ifPresent(this::printMoveHint);
            before.ifPresent(old -> text.printGrowth(old, keys.report()));
        });
        boolean isWhole = true;
        for (KeySource source : keys.sources()) {
            if (!source.isComplete()) {
                isWhole = false;
                console.warn(source.name() + " was not read to its end: " + sentence(source.problem()) + " "
                        + quantities.count(source.keys()) + " keys before that are in the report.");
            }
        }
        return isWhole ? 0 : 1;
    }

    /** Prints a command that moves a heavy slot to the master with the least data, if the keys come from a cluster with several masters. */
    private void printMoveHint(KeyGroup slot) {
        Optional<ClusterNode> target = origin.flatMap(picture -> picture.topology().masters().stream()
                .filter(picture.topology()::isServing)
                .filter(master -> !picture.topology().slotsOf(master.id()).contains(Integer.parseInt(slot.name())))
                .min(Comparator.comparingLong(
                        master -> picture.factsOf(master.id()).usedMemoryBytes())));
        target.map(master -> master.address().hostAndPort()).ifPresent(address -> {
            console.println("");
            console.println("Slot " + slot.name() + " takes " + quantities.bytes(slot.bytes())
                    + ". This plans to move it to the master with the least data:");
            console.println(
                    "clusterarium cluster reshard " + address + " --slot-ranges " + slot.name() + " --to " + address);
        });
    }

    private static String sentence(String problem) {
        return problem.endsWith(".") ? problem : problem + ".";
    }

    private synchronized void printProgress(String name, long bytes, long size) {
        long now = System.nanoTime();
        if (now - lastProgressNanos > PROGRESS_INTERVAL_NANOS && Terminal.showsProgress()) {
            lastProgressNanos = now;
            String all = size == Long.MAX_VALUE ? "" : " of " + quantities.bytes(size);
            console.note("Read " + quantities.bytes(bytes) + all + " of " + name + ".");
        }
    }
}
