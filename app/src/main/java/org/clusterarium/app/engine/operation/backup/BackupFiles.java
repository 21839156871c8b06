package org.clusterarium.app.engine.operation.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.clusterarium.app.engine.connect.DataSource;
import org.clusterarium.app.engine.keys.WorkerPool;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A backup's folder: an RDB file for each shard and {@code nodes.json}, named and laid out as {@code redis-cli --cluster backup} does
 * ({@code redis-cli.c}, clusterManagerGetNodeRDBFilename, clusterManagerNodeGetJSON). Files are whole or absent, and only their owner may
 * read them.
 */
public final class BackupFiles {
    private static final String NODES = "nodes.json";
    /** The description of a backup that is being replaced. */
    private static final String FORMER_NODES = "nodes.before.json";

    /** Ends the name of a file that replaces one of an earlier backup when all shards are saved. */
    private static final String STAGED = ".new";

    private static final Pattern DATA = Pattern.compile("redis-node-(.*)-(\\d{1,5})-([0-9a-f]{40})\\.rdb");

    private static final DateTimeFormatter TIME_IN_NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT);

    private static final int FINGERPRINT_BYTES = 512;

    private final Path folder;

    public BackupFiles(Path folder) {
        this.folder = folder;
    }

    /**
     * Blocks until the data are on the disk and have been read back. An earlier backup of a cluster stays whole until {@link #save(ClusterTopology)}.
     *
     * @return whether a restore can read them
     * @throws RefusedException if they are damaged; an earlier backup in the folder then stays
     */
    public Verification save(DataSource data, NodeAddress from, NodeAddress master, NodeId masterId)
            throws IOException {
        Path file = folder.resolve(String.format(
                Locale.ROOT,
                "redis-node-%s-%d-%s.rdb",
                master.host().replace(':', '_'),
                master.port(),
                masterId.value()));
        boolean isStaged = isOfCluster(file) && Files.exists(folder.resolve(NODES));
        return write(isStaged ? folder.resolve(file.getFileName() + STAGED) : file, part -> {
            Verification result;
            // the server needs longer to send the file than this program to read it back, so both happen at once
            try (GrowingFile growing = new GrowingFile(part);
                    WorkerPool reader = new WorkerPool()) {
                Future<Verification> readBack = reader.submit(
                        () -> BackupScan.readBack(growing, file.getFileName().toString()));
                growing.fill(sink -> data.download(from, sink));
                result = WorkerPool.result(readBack);
            }
            if (!isStaged) {
                retire();
            }
            return result;
        });
    }

    /** Deletes the data that a failed backup has left beside an earlier one. Call it only while no backup can go on with them. */
    public void discardStaged() throws IOException {
        if (!Files.exists(folder.resolve(NODES))) {
            // the new files have begun to replace the earlier ones, so the staged ones are needed too
            return;
        }
        for (Path file : files("redis-node-*.rdb" + STAGED + "{,.part}")) {
            BusyFiles.delete(file);
        }
    }

    private List<Path> staged() throws IOException {
        return files("redis-node-*.rdb" + STAGED);
    }

    /** The data files that a backup of this deployment replaces. Outside a cluster, a folder can also hold the files of other deployments. */
    List<Path> dataOf(ClusterTopology topology) throws IOException {
        return topology.has(Capability.SLOTS)
                ? files("redis-node-*.rdb").stream()
                        .filter(BackupFiles::isOfCluster)
                        .toList()
                : filesOf(topology.byId().keySet());
    }

    /** The data files of these servers or shards, by the ids of their masters at the time of the backup. */
    private List<Path> filesOf(Collection<NodeId> masters) throws IOException {
        List<Path> found = new ArrayList<>();
        for (NodeId master : masters) {
            found.addAll(files("redis-node-*-" + master.value() + ".rdb"));
        }
        return found;
    }

    /** Completes a backup outside a cluster: deletes the files of its former masters. A restore could not tell which file is the newest. */
    public void deleteFilesOf(Collection<NodeId> formerMasters) throws IOException {
        for (Path stale : filesOf(formerMasters)) {
            BusyFiles.delete(stale);
        }
    }

    /** Whether the folder has data files of a backup, even of an unfinished one. */
    public boolean hasBackup() throws IOException {
        return !files("redis-node-*.rdb").isEmpty();
    }

    /** Renames the folder if it has data, so that the next backup replaces nothing. The new name ends with the local time of its last change. */
    public void setAside() throws IOException {
        if (files("*.rdb").isEmpty()) {
            return;
        }
        String name = folder.getFileName() + "-"
                + TIME_IN_NAME.format(
                        Files.getLastModifiedTime(folder).toInstant().atZone(ZoneId.systemDefault()));
        Path free = folder.resolveSibling(name);
        for (int i = 2; Files.exists(free); i++) {
            free = folder.resolveSibling(name + "-" + i);
        }
        BusyFiles.move(folder, free);
    }

    /** Renames the old {@code nodes.json}. The folder now mixes two backups, and neither may be restored until the new one is complete. */
    private void retire() throws IOException {
        try {
            BusyFiles.move(folder.resolve(NODES), folder.resolve(FORMER_NODES));
        } catch (NoSuchFileException done) {
            // already renamed for the first shard, or there was no backup
        }
    }

    /** Completes the backup: writes {@code nodes.json} and deletes the replaced backup's files, which would stay behind after a change of master. */
    public void save(ClusterTopology topology) throws IOException {
        for (Path file : staged()) {
            retire();
            String name = file.getFileName().toString();
            BusyFiles.move(file, folder.resolve(name.substring(0, name.length() - STAGED.length())));
        }
        for (Path stale : replaced()) {
            BusyFiles.delete(stale);
        }
        // a killed process leaves such a file, and its shard may have another master by now
        for (Path part : files("redis-node-*.part")) {
            BusyFiles.delete(part);
        }
        byte[] text = Json.indented(topology.nodes().stream().map(Described::of).toList());
        write(folder.resolve(NODES), part -> Files.write(part, text));
        BusyFiles.delete(folder.resolve(FORMER_NODES));
    }

    /** The RDB files of the earlier backup: those of the nodes it names that are not newer than its description. */
    private List<Path> replaced() throws IOException {
        Path before = folder.resolve(FORMER_NODES);
        if (!Files.exists(before)) {
            return List.of();
        }
        FileTime made = Files.getLastModifiedTime(before);
        List<Path> stale = new ArrayList<>();
        for (String id : ids(before)) {
            for (Path file : files("redis-node-*-" + id + ".rdb")) {
                if (Files.getLastModifiedTime(file).compareTo(made) <= 0) {
                    stale.add(file);
                }
            }
        }
        return stale;
    }

    private static List<String> ids(Path nodes) throws IOException {
        try {
            return new ObjectMapper()
                    .readTree(TextFiles.bytes(nodes, InputLimit.REPORT_FILE)).findValuesAsString("name").stream()
                            .filter(NodeId::isValid)
                            .toList();
        } catch (JacksonException notOfABackup) {
            return List.of();
        }
    }

    /**
     * The data of one shard.
     *
     * @param slots that it owned; keys of other slots in the file are copies that were left behind
     */
    public record Shard(Path file, SlotSet slots) {}

    /**
     * The shards to restore, each with its file. A failover while the backup was made leaves a file with the id of the former master.
     *
     * @throws RefusedException if the data of a shard are missing, or the folder has append-only files
     */
    public List<Shard> shards() throws IOException {
        Path nodes = folder.resolve(NODES);
        if (Files.isRegularFile(folder)) {
            return List.of(new Shard(folder, SlotSet.ALL));
        }
        List<Path> all = files("*.rdb");
        if (!Files.exists(nodes)) {
            requireNoAppendOnly(all);
            if (all.size() == 1 && !isOfCluster(all.getFirst())) {
                return List.of(new Shard(all.getFirst(), SlotSet.ALL));
            }
            throw new RefusedException(
                    all.isEmpty() ? CopyObstacle.BACKUP_ABSENT : CopyObstacle.BACKUP_UNFINISHED, folder);
        }
        JsonNode described;
        try {
            described = new ObjectMapper().readTree(TextFiles.bytes(nodes, InputLimit.REPORT_FILE));
        } catch (JacksonException e) {
            throw new RefusedException(CopyObstacle.BACKUP_DAMAGED, NODES, String.valueOf(e.getOriginalMessage()));
        }
        List<Shard> shards = new ArrayList<>();
        for (JsonNode master : described) {
            SlotSet slots = slots(master);
            if (!slots.isEmpty()) {
                shards.add(new Shard(file(master, described, slots), slots));
            }
        }
        if (shards.isEmpty()) {
            throw new RefusedException(CopyObstacle.BACKUP_ABSENT, folder);
        }
        return shards;
    }

    /** Tells backups apart without reading them. An RDB file begins with its time and its replication offset, and ends with its checksum. */
    static String fingerprint(List<Shard> shards) throws IOException {
        CRC32 sum = new CRC32();
        for (Shard shard : shards) {
            try (FileChannel file = FileChannel.open(shard.file())) {
                for (long position : new long[] {0, Math.max(0, file.size() - FINGERPRINT_BYTES)}) {
                    sum.update(Channels.newInputStream(file.position(position)).readNBytes(FINGERPRINT_BYTES));
                }
            }
        }
        return Long.toHexString(sum.getValue());
    }

    /** Refuses an {@code appendonlydir}, and the folder of a server that has one. Their RDB files lack the latest writes. */
    private void requireNoAppendOnly(List<Path> snapshots) throws IOException {
        boolean isAppendOnly = !files("*.{aof,aof.manifest,base.rdb}").isEmpty();
        for (Path inner : files("*")) {
            isAppendOnly |= Files.isReadable(inner)
                    && !new BackupFiles(inner).files("*.manifest").isEmpty();
        }
        if (isAppendOnly) {
            boolean hasDump =
                    snapshots.stream().anyMatch(file -> !file.toString().endsWith(".base.rdb"));
            throw new RefusedException(
                    hasDump ? CopyObstacle.RDB_BESIDE_APPEND_ONLY : CopyObstacle.RDB_APPEND_ONLY, folder);
        }
    }

    /** Whether the data are those of one shard. A backup of a server outside a cluster needs no description, and its id is made of its address. */
    private static boolean isOfCluster(Path file) {
        Matcher name = DATA.matcher(file.getFileName().toString());
        return name.matches()
                && !AddressId.of(NodeAddress.of(name.group(1).replace('_', ':'), Integer.parseInt(name.group(2))))
                        .value()
                        .equals(name.group(3));
    }

    private static SlotSet slots(JsonNode node) {
        BitSet slots = new BitSet();
        for (JsonNode range : node.path("slots")) {
            int first = range.path(0).asInt(-1);
            int last = range.path(1).asInt(-1);
            if (first < 0 || last < first || last >= HashSlot.COUNT) {
                throw new RefusedException(CopyObstacle.BACKUP_DAMAGED, NODES, "slots " + range);
            }
            slots.set(first, last + 1);
        }
        return SlotSet.ofBits(slots);
    }

    private Path file(JsonNode master, JsonNode all, SlotSet slots) throws IOException {
        String id = master.path("name").asString("");
        List<String> ids = new ArrayList<>(List.of(id));
        for (JsonNode other : all) {
            if (other.path("replicate").asString("").equals(id)) {
                ids.add(other.path("name").asString(""));
            }
        }
        for (String one : ids) {
            List<Path> files = NodeId.isValid(one) ? files("redis-node-*-" + one + ".rdb") : List.of();
            if (!files.isEmpty()) {
                return files.getFirst();
            }
        }
        throw new RefusedException(CopyObstacle.BACKUP_INCOMPLETE, slots, "redis-node-*-" + id + ".rdb");
    }

    private List<Path> files(String pattern) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, pattern)) {
                files.forEach(found::add);
            }
            // macOS keeps the attributes of a file in such a companion, where the file system has none
            found.removeIf(file -> file.getFileName().toString().startsWith("._"));
        }
        Collections.sort(found);
        return found;
    }

    private interface Content<T> {
        T to(Path part) throws IOException;
    }

    private <T> T write(Path file, Content<T> content) throws IOException {
        OwnerOnly.folder(folder);
        Path part = file.resolveSibling(file.getFileName() + ".part");
        BusyFiles.delete(part);
        OwnerOnly.create(part);
        try {
            T result = content.to(part);
            try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            BusyFiles.move(part, file);
            return result;
        } finally {
            BusyFiles.delete(part);
        }
    }

    /** A node in the form of {@code redis-cli --cluster backup}. */
    record Described(
            NodeId name,
            String host,
            int port,
            @JsonInclude Optional<NodeId> replicate,
            List<List<Integer>> slots,
            @JsonProperty("slots_count") int slotsCount,
            String flags,
            @JsonProperty("current_epoch") long currentEpoch,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<Integer, NodeId> migrating,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<Integer, NodeId> importing) {
        static Described of(ClusterNode node) {
            return new Described(
                    node.id(),
                    node.address().host(),
                    node.address().port(),
                    node.masterId(),
                    node.slots().ranges().stream()
                            .map(range -> List.of(range.first(), range.last()))
                            .toList(),
                    node.slots().size(),
                    node.isMaster() ? "master" : "slave",
                    node.configEpoch(),
                    open(node, OpenSlot.Direction.MIGRATING),
                    open(node, OpenSlot.Direction.IMPORTING));
        }

        private static Map<Integer, NodeId> open(ClusterNode node, OpenSlot.Direction direction) {
            Map<Integer, NodeId> peers = new TreeMap<>();
            node.openSlots().stream()
                    .filter(open -> open.direction() == direction)
                    .forEach(open -> peers.put(open.slot(), open.peer()));
            return peers;
        }
    }
}
