package org.clusterarium.model.plan;

/** Refusals and failures of backups, restores and imports. */
public enum CopyObstacle implements ReasonCode {
    BACKUP_NOT_WHOLE("The backup would be incomplete, because no node can be read for these slots: {0}"),
    BACKUP_TORN(
            "slots moved while the backup was made, so keys may be missing in it. Make the backup again when no slots move"),
    BACKUP_ABSENT("There is no backup in {0}. Name the folder that cluster backup has written"),
    BACKUP_UNFINISHED("{0} has several RDB files but no nodes.json. It was never finished. Use another backup"),
    BACKUP_INCOMPLETE(
            "The backup has no data of slots {0}, because the file {1} is missing. Copy it into the folder, or use another backup"),
    BACKUP_DAMAGED("The file {0} of the backup is damaged: {1}. Copy it again, or use another backup"),
    BACKUP_REPLACED(
            "{0} holds another backup now. If you still have the planned one, put it back. Otherwise leave this restore, empty the cluster, and plan a new one"),
    KEYS_IN_PART("the cluster may have only some of the keys that were to be copied into it"),
    RDB_TOO_NEW(
            "{0} has a format that is newer than this program: {1}. The server that wrote the file can load it. Start such a server with the file, or update this program"),
    RDB_APPEND_ONLY(
            "{0} is append-only data (AOF), and this program does not replay its commands. Start a server with a copy of all these files and appendonly yes. Then run SAVE there, and use its dump.rdb"),
    RDB_BESIDE_APPEND_ONLY(
            "{0} also has append-only data (AOF), which can be newer than its RDB file. Run SAVE on a server that has loaded these data. Then name the RDB file itself, not its folder"),
    RDB_COMPRESSED("{0} is compressed with gzip. Unpack it first"),
    RDB_ZSTD("{0} is compressed with zstd. Unpack it first: skip its first 7 bytes, and pass the rest to zstd -d"),
    BACKUP_HAS_MODULES(
            "the backup has keys of modules, which this program cannot restore: {0}. A server with these modules can load the files"),
    RESTORE_DATABASES(
            "The backup has keys in database {1}, but there is no database {1} on {0}. Use a Valkey 9 cluster with enough cluster-databases. Or load the file into a single server, and copy each database with cluster import --from-db"),
    RESTORE_NOT_EMPTY(
            "Master {0} has {1} keys, but a restore needs an empty cluster. Create another cluster, or delete the keys with FLUSHALL on each master. To restore one shard, start a spare server with its RDB file, and run cluster import --copy from there"),
    RESTORE_TOO_NEW(
            "Node {0} ({1}) cannot read {2} keys of the backup, because they need RDB version {3}. One of them is {4}. Restore the backup into servers of the version that it came from, or newer ones"),
    RESTORE_NO_ROOM("Master {0} has room for {1} MB but would get about {2} MB of keys. Raise maxmemory there first"),
    RESTORE_MODULES(
            "The backup has keys of modules: {0}. Node {1} does not have these modules, or this program does not know them. Load the modules, or leave out all keys of modules"),
    SOURCE_NO_MASTER("{0} is a Sentinel or a read-only replica, so it cannot send keys. Name the master"),
    SOURCE_HAS_KEYS("{0} has keys again ({1}). Stop the clients that write there, and repeat the import"),
    SOURCE_WAS_WRITTEN("{0} counted writes or made a snapshot during the copy. The cluster may lack writes"),
    SOURCE_IS_MEMBER("The source is a node of this cluster: {0}"),
    NO_REPLICA_TO_READ(
            "No replica can be read instead of {0}. To read masters too, choose that option. They fork once, and need memory for what clients change meanwhile"),
    DUMP_WOULD_STAY(
            "{0} has persistence off, but would write a dump for this transfer, and load those old keys at its next start. Set repl-diskless-sync to yes there"),
    IMPORT_EVICTS(
            "{0} has room for {1} MB, but the import would bring about {2} MB. With its maxmemory-policy it would delete keys. Give it more memory"),
    NO_SUCH_DATABASE("the last database of {0} has the number {1}, so there is no database {2}"),
    BACKUP_UNWRITABLE("the backup could not be made: {0}"),
    RESTORE_OTHER_CODE(
            "node {0} has the function library {1} with other code than the backup. Save that code, and remove it with FUNCTION DELETE on each master"),
    RESTORE_KEPT(
            "keys that existed already ({0}) keep their value, such as {1}. They differ from the backup, or could not be compared. Clients may have written them"),
    RESTORE_LACKS_KEYS(
            "only {1} of the {2} keys of {0} are in the cluster. Another client may have deleted some, or a server evicts keys"),
    KEY_EXISTS(
            "BUSYKEY: the cluster already has the key {0} with another value or expiry, {1}. The import stops here unless you allow it to overwrite keys"),
    LAST_USED("last used {0} s ago there and {1} s ago in the source"),
    NEWER_UNKNOWN("and the servers do not say which value is newer"),
    SOURCE_WITHHOLDS("the source does not send its keys: {0}");

    private final String sentence;

    CopyObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
