package org.clusterarium.embeddednode.driver;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.StoredDataset;
import org.clusterarium.embeddednode.core.StoredDataset.AofPart;
import org.jspecify.annotations.Nullable;

/** All files of a node. */
final class NodeFiles implements Closeable {
    private final NodeConfig config;
    private final @Nullable ClusterConfigFile clusterConfig;
    private final @Nullable Path configFile;
    private final NodeDisk disk;
    private final AofFiles aof;

    /**
     * Opens the node's files.
     *
     * @throws NodeStartException if the folder does not exist or nodes.conf is in use
     */
    NodeFiles(NodeConfig config, @Nullable Path configFile, NodeDisk disk) throws NodeStartException {
        this.config = config;
        this.configFile = configFile;
        this.disk = disk;
        this.aof = new AofFiles(config, disk);
        if (!Files.isDirectory(folder())) {
            throw new NodeStartException(
                    "Can't chdir to '" + config.get(Directives.DIR) + "': No such file or directory");
        }
        this.clusterConfig = config.get(Directives.CLUSTER_ENABLED)
                ? ClusterConfigFile.open(folder().resolve(config.get(Directives.CLUSTER_CONFIG_FILE)))
                : null;
    }

    private Path folder() {
        return Path.of(config.get(Directives.DIR));
    }

    /** Text of nodes.conf, null when there is none yet. */
    @Nullable
    String clusterConfig() throws NodeStartException {
        return clusterConfig == null ? null : clusterConfig.read();
    }

    /**
     * Reads the AOF, or else the RDB file.
     *
     * @throws NodeStartException if a file exists and cannot be read
     */
    StoredDataset dataset() throws NodeStartException {
        List<AofPart> parts = config.get(Directives.APPENDONLY) ? aof.load() : List.of();
        Path rdb = rdb();
        if (!parts.isEmpty() || !Files.exists(rdb)) {
            return new StoredDataset(null, parts);
        }
        try {
            return new StoredDataset(Files.readAllBytes(rdb), parts);
        } catch (IOException | OutOfMemoryError e) {
            throw new NodeStartException("Fatal error loading the DB: " + e + ". Exiting.", e);
        }
    }

    /** The AOF with all writes so far, or the RDB file; empty if it cannot be read. */
    StoredDataset rereadDataset(boolean ofAof) {
        try {
            aof.write();
            return ofAof
                    ? new StoredDataset(null, aof.load())
                    : new StoredDataset(Files.readAllBytes(rdb()), List.of());
        } catch (IOException | NodeStartException e) {
            return StoredDataset.EMPTY;
        }
    }

    AofFiles aof() {
        return aof;
    }

    void saveClusterConfig(String text, boolean fsync) throws IOException {
        if (clusterConfig != null) {
            disk.requireFreeSpace();
            clusterConfig.replace(text, fsync);
            if (fsync) {
                disk.awaitSync();
            }
        }
    }

    private Path rdb() {
        return folder().resolve(config.get(Directives.DBFILENAME));
    }

    /** Creates a temporary RDB file, to be renamed by {@link #publishRdb}. */
    ImageFile createRdb() throws IOException {
        return create(Durable.temporary(rdb()));
    }

    /** Creates an image file at a temporary path. */
    ImageFile create(Path temporary) throws IOException {
        return new ImageFile(temporary, disk);
    }

    void publishRdb(Path temporary) throws IOException {
        Durable.rename(temporary, rdb(), true);
    }

    private Path aclFile() {
        return folder().resolve(config.get(Directives.ACLFILE));
    }

    /** Reads the file of {@code aclfile}. */
    Input.AclFileRead readAclFile() {
        try {
            return new Input.AclFileRead(Files.readString(aclFile()), "");
        } catch (NoSuchFileException e) {
            return new Input.AclFileRead(null, "No such file or directory");
        } catch (IOException e) {
            return new Input.AclFileRead(null, e.toString());
        }
    }

    /** Replaces the file of {@code aclfile}. */
    Input.AclFileSaved saveAclFile(String text) {
        try {
            replace(aclFile(), text);
            return new Input.AclFileSaved("");
        } catch (IOException e) {
            return new Input.AclFileSaved(e.toString());
        }
    }

    void rewriteConfigFile(String text) throws IOException {
        if (configFile == null) {
            throw new IOException("The server is running without a config file");
        }
        replace(configFile, text);
    }

    private void replace(Path file, String text) throws IOException {
        disk.requireFreeSpace();
        Durable.replace(file, text.getBytes(StandardCharsets.UTF_8), true);
        disk.awaitSync();
    }

    @Override
    public void close() throws IOException {
        aof.close();
        if (clusterConfig != null) {
            clusterConfig.close();
        }
    }
}
