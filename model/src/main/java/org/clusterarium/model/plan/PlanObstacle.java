package org.clusterarium.model.plan;

/** Message codes of plans and operations: refusals, failures, unfinished work and check results. */
public enum PlanObstacle implements ReasonCode {
    BAD_WEIGHT("A weight must be 0 or more, not {0} for {1}"),
    BAD_THRESHOLD("A threshold must be 0 or more percent, not {0}"),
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
    NOT_A_MASTER("Not a master: {0}"),
    FOLLOWS_A_REPLICA("{0} follows {1}, which is itself a replica. Let it follow the master first (cluster replicate)"),
    NO_HEIR("No replica of {0} can take over. It must be reachable, connected to its master, and allowed to take over"),
    NOT_FAILED_YET("{0} does not answer, but is not marked as failed yet. Wait for cluster-node-timeout"),
    NOT_ITS_REPLICA("Not a replica of {0}: {1}"),
    LINK_DOWN(
            "The replica is not connected to its master, so they cannot agree on a failover: {0}. If the master has lost its keys, stop it before a sync deletes the copy. Otherwise wait for the sync"),
    NO_MAJORITY(
            "Only {0} of {1} masters can vote, which is not a majority. The replica could only take over without a vote"),
    ALREADY_MEMBER("The node is already in the cluster: {0}"),
    NO_SUCH_NODE("No such node in the cluster: {0}"),
    NAME_AMBIGUOUS("Several nodes are called {0}"),
    NAME_WITH_PASSWORD(
            "Do not put a password into the address of a node, because process lists show arguments: use REDISCLI_AUTH, --askpass or --pass-file"),
    NAME_SILENT(
            "{0} cannot be reached, and no master lists it. Only Sentinels, if there are any, still know it: sentinel reset --forget-servers removes it there"),
    NAME_UNKNOWN("No node is called {0}; a node is named by its address, as host:port, or by the beginning of its id"),
    ONLY_LOCAL("The master is known as {0}, which means another machine on {1}. Connect to it by its network address"),
    HAS_REPLICAS("{0} is a master with replicas. First let them follow another master, or let one take over"),
    IS_THE_MASTER("The node is a master. Let a replica take over first: {0}"),
    UNREACHABLE("The node is not reachable: {0}"),
    SLOT_OPEN("Slot {0} is still open on {1}, because an earlier move is unfinished. Fix the cluster first"),
    NO_MASTER_TO_FOLLOW("There is no master with slots to follow"),
    NO_MASTER_ANSWERS("No master answers"),
    NEGATIVE_REPLICAS("The number of replicas cannot be negative: {0}"),
    TOO_FEW_NODES("A cluster needs at least {0} masters: {1} replica(s) per master take {2} nodes, but there are {3}"),
    TOO_MANY_NODES("At most {0} nodes can be planned, not {1}"),
    NAMED_TWICE("A node was named twice"),
    NO_OWNER("No reachable master owns these slots: {0}"),
    TOO_FEW_SLOTS("The sources have {0} slots, fewer than {1}"),
    BAD_MASTERS("Slots can be shared by 1 to {0} masters, not by {1}"),
    OWNS_SLOTS("The node owns slots. Move them to other masters first: {0}"),
    HAS_KEYS("The node is a master with keys. They would be lost: {0}"),
    FOLLOWS_ITSELF("A node cannot follow itself: {0}"),
    FOLLOWS_ALREADY("The node already follows {0}"),
    DEAD_WITH_SLOTS(
            "The node does not answer but owns slots. Fail over to one of its replicas, or fix the cluster first: {0}"),
    NO_OTHER_NODE("The cluster has no other node"),
    NO_TAKER("No other master can take the slots of {0}"),
    SOURCE_NO_MASTER("{0} is a Sentinel or a read-only replica, so it cannot send keys. Name the master"),
    SOURCE_HAS_KEYS("{0} has keys again ({1}). Stop the clients that write there, and repeat the import"),
    SOURCE_WAS_WRITTEN("{0} counted writes or made a snapshot during the copy. The cluster may lack writes"),
    SOURCE_IS_MEMBER("The source is a node of this cluster: {0}"),
    ALREADY_DOWN("A master is already down. If you take another host away, the cluster could stop: {0}"),
    EMPTY_HOST("No node of the cluster is on {0}"),
    NO_REPLICA_TO_READ(
            "No replica can be read instead of {0}. To read masters too, choose that option. They fork once, and need memory for what clients change meanwhile"),
    NO_HEIR_ELSEWHERE(
            "Master {0} on {1} has no replica on another host that could take over. If the host can stay up, restart its nodes one by one (--node-by-node)"),
    SAME_ID("Two nodes have the same id. Either both addresses lead to one node, or one is a copy of the other"),
    ONE_HOT_SLOT("A rebalance would hardly help: slot {0} alone has {1} % of the load, and a slot cannot be divided"),
    NO_WEIGHT("At least one master needs a weight above 0 to take the slots"),
    NOT_MEASURED("The load by {0} was not measured"),
    TRAFFIC_OVERSTATED(
            "{0} counts {1} times as much traffic for its slots as it really has. Servers count too much for transactions and scripts. Balance by keys or by memory instead"),
    TRAFFIC_NOT_TOLD(
            "The servers do not report the traffic of their slots. Valkey 8 and Redis 8.2 and later do, after CONFIG SET cluster-slot-stats-enabled yes on every node. This user also needs +cluster|slot-stats"),
    NO_SLOTS("No slots were chosen"),
    OWNS_ALREADY("{0} owns these slots already: {1}"),
    BAD_NUMBER("The number of slots must be 1 to 16384, not {0}"),
    TARGET_IS_SOURCE("The target cannot be one of the sources: {0}"),
    TARGET_SILENT("{0}: these slots are moving to {1}, which does not answer and may have keys"),
    AFTER_OUTAGE("{0}: {1} cannot move their keys while the cluster is down. Repair the lost slots first"),
    OWNER_REPLACEABLE("{0}: their owner {1} does not answer. One of its replicas can take over"),
    OWNER_SILENT("{0}: their owner {1} does not answer. It may come back with the keys"),
    HEIR_EMPTIED(
            "{0}: their owner {1} is gone, and its replica is empty. It has copied the server that now runs at that address"),
    COPY_NOT_TOLD(
            "{0}: it copies all data of its master again and again, because the output buffer there is too small; this user may need +config|get to read client-output-buffer-limit"),
    SILENT_HERE_ONLY(
            "{0}: {1} may have their keys. It does not answer here, but all other nodes reach it. Try again in a moment. Then check its password and the address that it announces"),
    KEYS_UNCOUNTED(
            "{0}: {1} does not say whether it has keys of these slots. This user may need +cluster|countkeysinslot there"),
    MEMBER_SILENT("{0}: some nodes reach it, but it does not answer here"),
    EMPTY_AND_ALONE("{0}: it does not belong to a cluster yet. Create a cluster with it, or add it to one"),
    MEMBER_FAILED(
            "{0}: it has failed and owns no slots. On Valkey, first delete each [slot-<-id] from its nodes.conf. Start it again. If it is gone for good, remove it from the cluster"),
    BUS_PORT_CLOSED(
            "{0}: other nodes cannot connect to its bus port {1}. Check its port, its cluster-announce-bus-port and the firewall"),
    IN_ANOTHER_CLUSTER(
            "{0}: it belongs to another cluster now. CLUSTER MEET would merge both clusters. Send CLUSTER FORGET to the nodes that still list it"),
    GHOST_OWNS("{0}: it owns slots. Give them to other masters first"),
    GHOST_FOLLOWED("{0}: it still has replicas. Let them follow another master"),
    MASTER_SILENT("{0}: its master does not answer"),
    NO_CLUSTER_NODE("{0} is not a cluster node. Start it with cluster-enabled yes"),
    TELLS_NOTHING("{0} does not report its details: {1}"),
    LOGS_IN_OTHERWISE(
            "{0} does not accept the password of the other nodes. All members need the same requirepass and masterauth"),
    IS_CLUSTER_NODE(
            "{0} is a cluster node and cannot follow a master outside its cluster. Start it without cluster-enabled"),
    HAS_COMPANY("{0} is a replica, or has replicas. Only a separate server can become a replica here"),
    KNOWS_OTHERS(
            "{0} already belongs to a cluster. If that is another one, remove it there first. If it is this one, run cluster fix with both addresses. If it no longer exists, send CLUSTER RESET to {0}"),
    SEVERAL_CLUSTERS("These nodes belong to different clusters: {0}. Name nodes of one cluster only"),
    HAS_SLOTS("{0} is not empty, because it owns slots. CLUSTER RESET removes them"),
    NOT_EMPTY("{0} is not empty (keys: {1}). Only an empty server can join. FLUSHALL there would delete its keys"),
    OTHER_CLUSTER("none of the nodes is known, so this is another cluster"),
    EPOCH_BACK("the epoch went back from {0} to {1}, so this may be another cluster"),
    EPOCH_ADVANCED("the epoch advanced from {0} to {1}"),
    SLOTS_CHANGED("slots have new owners since the plan was made"),
    NODE_LEFT("node {0} has left the deployment, or is down and no longer listed"),
    NODE_JOINED("node {0} has joined the deployment"),
    SLOTS_ELSEWHERE("{1} no longer owns these slots: {0}"),
    SLOTS_OWNED("these slots have an owner now: {0}"),
    OWNS_BY_NOW("node {0} owns slots now: {1}"),
    MASTER_GONE("node {0} is no longer a reachable master"),
    REPLICA_GONE("node {0} is no longer a replica of {1}"),
    HEIR_MISSING("node {0} does not answer, and no replica has replaced it"),
    HEIR_NOT_READY("a replica has taken over, but the other nodes are not ready yet"),
    SLOTS_TAKEN("another node owns these slots now: {0}"),
    HALF_MOVED("the move of these slots from {1} to {2} is unfinished: {0}"),
    MAY_BE_HALF_MOVED("node {0} does not answer, and the move of these slots may be unfinished: {1}"),
    HALF_FORGOTTEN(
            "only some nodes may have forgotten node {0}. It can return to the cluster. If it does not, send it CLUSTER RESET"),
    FORGOTTEN_ONLY(
            "node {0} was removed from the cluster but not reset. It needs CLUSTER RESET, because it still thinks that it is a member"),
    FORGOTTEN_COPY(
            "the removed replica {0} may have the last copy of its keys. Do not reset it. Connect to it too, and repair the cluster"),
    KEYS_LEFT("{1} may still have keys of these slots: {0}"),
    NOTHING_TO_UNDO("There is nothing left to undo"),
    UNDO_REVIVES("A rollback could bring old values back, because {0} may have restarted. Finish the move first"),
    UNDO_IMPOSSIBLE("This cannot be undone now: a step is final, or a server is gone or has another role"),
    NOT_COMBINABLE("The staged plan contains more than moved slots. Apply or discard it before you drag slots"),
    CONNECTION_CLOSED("The connection was closed"),
    NOT_ALL_ANSWER("Nothing was changed, because every node must answer for this. No usable answer came from: {0}"),
    ONLY_OBSERVES("This connection is read-only. Switch it to operate mode first"),
    NOT_LEFT("This cluster has no such unfinished operation: {0}"),
    ANOTHER_NODE("Another node answers at {0} now. Make a new plan"),
    NO_LOGIN("The servers do not accept the login. Check the user and the password"),
    NO_NODE_ANSWERS("No server answers. Check the servers and the network"),
    NO_CLUSTER("These servers are not a cluster: they run without cluster-enabled"),
    FITS_NO_MORE("The plan no longer fits the cluster: {0}. Make a new plan"),
    MASTER_HANGS(
            "Master {0} does not answer, so a failover would lose writes. Make a new plan when the other nodes have lost it. Outside a cluster, a new plan can also replace it without its help (--takeover)"),
    LOCKED_OUT(
            "{0} cannot log in to {1}, or may not send PSYNC or REPLCONF there. It cannot be a working replica of that server. Correct its masterauth, its masteruser or the ACL rules"),
    NO_MEMBER_YET("Only members of the cluster can take slots. Try again in a minute: {0}"),
    NOT_WHOLE("The cluster has errors that must be fixed before slots can move. Errors on the page Findings: {0}"),
    NO_RIGHTS(
            "Nothing was changed, because this user lacks permissions for the plan. This command grants them:\n{0}\nRun it on {1}. If the servers have an ACL file, run ACL SAVE afterwards. At a managed service, use the tools of the provider instead"),
    NO_COMMAND(
            "Nothing was changed, because {0} does not have the command {1}. Its version has it, so its operator or its provider has taken it away.\nRemove the rename-command line and restart that server, or use the tools of the provider"),
    SERVER_EXCHANGED(
            "{0} leads to another server than when the plan was made. Make the address lead to the earlier server again, or make a new plan"),
    OTHER_PRODUCT(
            "Nothing was changed, because these servers are {0}. This program only watches them. Use the tools of {0}"),
    NO_COMMON_PORT(
            "Nothing was changed, because {0} cannot send keys to {1}. With tls-cluster {3} it needs the {2} of that server, which is 0 there"),
    TOO_FEW_DATABASES(
            "Node {0} has keys in database {1}, but node {2} does not have this database. Start {2} with cluster-databases above {1} first"),
    FEWER_DATABASES(
            "Node {0} has {1} databases, and its master {2} would have {3}. A replica stops when it gets a key of a database that it does not have. Start it with the same number"),
    KEYS_TOO_NEW("Keys of {0} ({1}) cannot move to {2} ({3}), because it cannot read their format"),
    LACKS_REPLICAS(
            "Node {0} refuses every write, so no key can move there. Its min-replicas-to-write needs a replica that is up to date. Bring one back, or set min-replicas-to-write to 0 there"),
    CANNOT_SAVE(
            "Node {0} could not write its data to disk, so as a master it refuses every write: look at its log, mend the disk, then send it BGSAVE"),
    MEMORY_FULL(
            "Node {0} refuses writes, because its memory is full: raise maxmemory there, or choose a master that has room"),
    WRITES_PAUSED(
            "Node {0} holds back every write, and so every key that moves: CLIENT UNPAUSE ends that if no failover is under way"),
    KEYS_HIDDEN(
            "Node {0} holds {1} keys that no client can see, and a move of their slots would delete them: fix the cluster first"),
    WRITES_STOP(
            "Master {0} would refuse every write, because its min-replicas-to-write asks for {1} replicas: add one first, or set min-replicas-to-write to a smaller number there"),
    OTHER_BUS("{0} and {1} misread each other on the cluster bus. To change the product, migrate to a new cluster"),
    DATA_TOO_NEW(
            "Node {2} ({3}) cannot follow a server such as {0} ({1}), because it cannot read its data. Start it with that version, or a newer one"),
    KEY_STALLS(
            "Key {0} has {1} MB. While it moves, {2} and its new master would not answer for up to {3} s. This is longer than the node timeout, so replicas would take over"),
    TARGET_EVICTS(
            "{0} has room for {1} MB but would get about {2} MB of keys. With its maxmemory-policy it would delete other keys. Give it more memory"),
    MEMORY_UNKNOWN("{0} does not report its memory in INFO, so the program cannot tell whether keys would be evicted"),
    SERVERS_UNLISTED(
            "Sentinel {0} does not list its replicas, so the program cannot tell whether the reset forgets a former master"),
    DUMP_WOULD_STAY(
            "{0} has persistence off, but would write a dump for this transfer, and load those old keys at its next start. Set repl-diskless-sync to yes there"),
    TARGET_FILLS(
            "{0} has room for {1} MB but would get about {2} MB of keys. It would then refuse writes. Raise its maxmemory"),
    SETTING_FILLS("These nodes use too much memory for this {0}, and would delete keys or refuse writes: {1}"),
    WRITES_NOT_PAUSED("{0} may have accepted writes during the failover. Acknowledged writes can be lost"),
    FORMER_MASTER_DOWN("{0} has taken over, but the former master {1} is down and does not follow it"),
    FAILED_IN_HANDOVER("{0} failed during the failover. If its replica had not received all writes, those are lost"),
    MASTER_MAY_WAKE(
            "{0} does not answer. If its replica had not received all writes, those are lost. If {0} hangs, kill it: when it wakes, it accepts writes that are then lost"),
    TWO_MASTERS("{0} and {1} are both masters. Send REPLICAOF to one of them, which then loses its own writes"),
    SETTING_STOPS_CLIENTS("With this {0}, clients could no longer write to these nodes: {1}"),
    AOF_UNWRITTEN(
            "node {0} could not write its append-only file, so its configuration file was not changed. Make room on its disk, or leave appendonly off"),
    TRIAL_UNDONE("node {0} got worse with the new value of {1}: {2}. It has its old value again"),
    TRIAL_NOT_UNDONE(
            "node {0} got worse with the new value of {1}: {2}. It does not report its old value, so set that by hand"),
    TRIAL_EVICTS("it has evicted keys ({0})"),
    TRIAL_NO_CONNECTIONS("it has almost no free connections"),
    TRIAL_NO_WRITES("it refuses writes"),
    TRIAL_LOSES_REPLICA("it has lost a replica"),
    CHECK_FOUND_DONE("slots had moved before an interruption, so their keys were not compared"),
    CHECK_WRITES_IN_PAUSE("node {0} accepted writes although it should have paused them. The new master may lack them"),
    CHECK_EARLIER_LOSS("a roll-back does not bring lost keys back. Before it, {0}"),
    LOSS_REPEATS(
            "The move does not go on, because more keys could be lost: {0}. Roll it back or leave it, and remove the cause"),
    CHECK_TWO_VALUES("keys ({0}) stay on {1}, because {2} has other values for them. cluster check --deep names them"),
    CHECK_SENTINELS_UNREACHED("{0} of the Sentinels did not answer, and did not get this change"),
    CHECK_UNREACHED("these nodes did not report the option, and have not got the new value: {0}"),
    HEIR_LACKS_KEYS("Replica {0} has only {1} of the {2} keys of its master. The failover would lose the others"),
    IMPORT_EVICTS(
            "{0} has room for {1} MB, but the import would bring about {2} MB. With its maxmemory-policy it would delete keys. Give it more memory"),
    TARGET_EVICTED(
            "{0} has evicted keys (at least {1}) while it got new ones. They are gone from the cluster. Give it more memory"),
    AOF_PENDING("node {0} is still writing its append-only file"),
    CHECKED_REWRITE("CONFIG REWRITE has saved the value (nodes: {0})"),
    CHECKED_NO_REWRITE("CONFIG REWRITE has failed on {0}. Edit the file, or a restart undoes the change: {1}"),
    CHECKED_NO_FILE(
            "CONFIG REWRITE needs a configuration file, and these nodes have none: {0}. A restart brings the old value back there"),
    CHECKED_REWRITE_SKIPPED(
            "CONFIG REWRITE was skipped on {0}, because the append-only file has failed or is not written yet. A restart brings the old value back there"),
    HEIR_TOO_SMALL(
            "Replica {0} has a maxmemory of {1} MB, but its master uses {2} MB. As a master it would delete keys or refuse writes. Raise its maxmemory"),
    ONLY_FOR_LABS("Mode LAB is only for labs on this computer"),
    NO_SENTINEL("No Sentinel answers"),
    NO_MASTER_TO_WATCH("The first Sentinel needs exactly one master, but {0} masters answer"),
    NO_SUCH_OPTION("No server has an option {0}"),
    ONLY_UNREACHED(
            "Nothing was changed. These nodes do not answer or lack the option, and no other node needs the change: {0}"),
    MASTER_UNNAMED("Name the master; the Sentinels watch {0}"),
    NOT_WATCHED("No Sentinel watches a master with the name {0}. They watch: {1}"),
    WATCHED_TWICE(
            "{0} and {1} are two names for the same servers. After a failover under one name, Sentinels start another failover under the other name, and writes are lost. Remove one of the names (sentinel remove)"),
    LISTED_TWICE(
            "The Sentinels list one server twice, as {0} and {1}. A failover could make it its own replica. Reset the Sentinels first (sentinel reset)"),
    SENTINELS_FAIL_OVER("The Sentinels are failing {0} over. Wait until that has ended"),
    SENTINEL_HAS_SWITCHED("Sentinel {0} names {1} now. Discard this plan, and look at the findings again"),
    SENTINEL_USES_IP("Sentinel {0} may refuse the host name {1}. Connect to that server by its IP address"),
    NO_RESET_NOW(
            "{0} is down or failing over. If you reset the Sentinels now, they would stop the failover. Wait until it is over. If the master runs and only refuses the Sentinels, send SENTINEL RESET to each of them yourself"),
    SERVER_FORGOTTEN(
            "The Sentinels of {1} would forget {0}, which does not answer. If it starts again, it takes writes as a second master, and no Sentinel makes it a replica. Start it before the reset"),
    SENTINELS_LACK_RIGHTS(
            "{0} would refuse the orders of the Sentinels, so nothing was changed: their user {1} lacks {2} there. ACL SETUSER {1} {2} grants it"),
    LAST_SENTINEL("No other Sentinel that answers watches {0}. Add or start another Sentinel first"),
    LEAVING_SENTINEL_SILENT("This Sentinel does not answer, so it cannot be told to leave. Start it first"),
    BAD_QUORUM("The quorum must be 1 to {0}, the number of Sentinels, not {1}"),
    IS_A_REPLICA("{0} is a replica of {1}. Let the Sentinels watch that master"),
    SECRET_SETTING(
            "{0} is a secret and would appear in plans and journals. Set it on each server with redis-cli and {1}"),
    NOTHING_MOVES("no key has moved for several seconds"),
    OTHER_PROMOTED("the Sentinels promoted {0} instead"),
    PRIORITY_UNREAD("the Sentinels have not read the new replica-priority of {0} yet"),
    SENTINEL_NEEDS_IP(
            "Sentinel {0} refuses the host name: {1}. Use the IP address, or send SENTINEL CONFIG SET resolve-hostnames yes to all Sentinels and try again"),
    SENTINEL_TAKES_ONLY_IP(
            "Sentinel {0} refuses the host name: {1}. Use the IP address. Host names need Sentinel 6.2 or later"),
    REPLICAS_FORGOTTEN(
            "The Sentinels know no replica, so they cannot promote {0}. Stop all Sentinels. In the file of each, also of those that were down, name {0} as the master and delete its known-replica line. Then promote {0} here, and start them. Start {1} only as its replica"),
    FAILOVER_GIVEN_UP("{0} gave up the failover, and no replica was promoted. Its log tells why"),
    LINK_TOO_OLD(
            "Sentinel {0} refuses the replica, because it lost its master {1} s ago. To accept its data, send {2} to this Sentinel and try again. Then set it back to {3}"),
    FAILOVER_GOES_ON(
            "{0} still runs FAILOVER, and holds back writes. Wake its replica. Or kill that, and send FAILOVER ABORT to {0}"),
    FAILOVER_CALLED_OFF(
            "no replica took over within {1} s, and clients had to wait. The failover is cancelled, and {0} takes writes again"),
    SENTINEL_PASSWORD_UNQUOTED(
            "Sentinel {0} does not answer. The password has spaces, and most Sentinels write it into their file without quotation marks. Add them in the line sentinel auth-pass, then start it again"),
    NOT_CAUGHT_UP(
            "replica {0} does not catch up with its master. Clients of the master had to wait for it. If its offset never changes in INFO of the master, remove it, and add it again with the rights to PSYNC and REPLCONF"),
    STEPPED_DOWN("{0} has stepped down, so no server takes writes. REPLICAOF NO ONE makes it the master again"),
    SENTINEL_HANGS("Sentinel {0} does not answer. Restart it, or its failover can go on later and lose writes"),
    SENTINEL_REFUSES("Sentinel {0} refuses: {1}"),
    SENTINEL_FORGETFUL("Sentinel {0} has not found all replicas and other Sentinels again"),
    SENTINEL_PROMOTES(
            "A Sentinel at {1} watches {0}. It would fail over again, and clients that ask it could not write. Let it do the failover: send SENTINEL FAILOVER with the name of the master to the Sentinel"),
    SENTINEL_LEADS(
            "A Sentinel at {1} watches {0} and would soon make it follow the same master again. A replica can leave if it is shut down too. Otherwise first remove the master from each Sentinel: SENTINEL REMOVE with its name"),
    SENTINEL_DEMOTES(
            "A Sentinel at {1} watches {0}, and decides which master stays. If it knows both, it demotes one within about ten seconds. To keep a master that it does not know, first let all Sentinels watch that one"),
    NO_AUDIT("Nothing was sent, because the audit log {0} cannot be written ({1})"),
    UNREADABLE("{0} sent an answer that cannot be read: {1}"),
    /** A verbatim message from a server or the operating system. */
    SAID("{0}"),
    /** The local error message for a node that gave no answer. */
    NO_REPLY("{0}"),
    AFTER("{0} (after {1} s)"),
    ATTEMPTS("{0} ({1} attempts)"),
    SOURCE_SAYS("source: {0}"),
    TARGET_SAYS("target: {0}"),
    KEYS_IN_THE_WAY(
            "BUSYKEY: {0} already has {1} keys of slots {2}, which it does not own{3}. These slots were not opened"),
    NO_MASTER_ANY_MORE("node {0} is no longer a master"),
    ANOTHER_ANSWERS("another node is at the address of {0}"),
    HIDES_ITS_VIEW("node {0} does not tell how it sees the cluster: {1}"),
    REFUSES("node {0} refuses {1}: {2}"),
    CHECKED_KEYS(
            "the new masters have as many keys as the old ones had ({0}), and all keys that were looked up by name ({1})"),
    CHECKED_REPLICAS("the receiving masters and their replicas have refused no key"),
    CHECKED_AGAIN("a check was repeated, because {0}"),
    CHECKED_VIEWS("the nodes show the planned members and slots"),
    CHECKED_ROLES("the servers report the planned roles"),
    CHECKED_MIGRATED("the cluster has then moved {0} to a master that had no replica"),
    CHECKED_SETTINGS("the new values were read back"),
    CHECKED_SENTINELS("the Sentinels report the planned state"),
    CHECKED_FUNCTIONS("the functions were read back"),
    CHECKED_NO_FUNCTIONS("the cluster lists no functions to copy"),
    CHECKED_GONE("the server no longer accepts connections"),
    CHECKED_CLEAN("the keys were listed again after the repair"),
    CHECKED_IMPORT("the masters have all imported keys that were looked up by name ({0})"),
    CHECKED_KEPT("keys that differ ({0}) keep the value of the cluster. The source still has its own"),
    CHECKED_RESTORE("the masters have at least as many keys as were sent ({0})"),
    CHECKED_SAVED_FIRST("the replaced data were saved first, in the folder {0}"),
    CHECKED_SIMULATED("a simulated node has no data to save"),
    CHECKED_BACKUP("the files of the backup were read back"),
    NOT_CHECKED("the result of step {0} was not checked"),
    CHECK_INTERRUPTED("the program ended while slots moved, so their keys were not compared"),
    CHECK_NOT_FORGOTTEN("{0} was down, and may bring {1} back when it returns. Remove {1} again in that case"),
    CHECK_TARGET_RESTARTED("{0} has restarted or was replaced in this time, so some of its keys may be lost"),
    CHECK_UNANSWERED("{0} did not answer the check: {1}"),
    CHECK_REPLICA_BEHIND("replica {0} was behind at the check, so it is not known whether it has the moved keys"),
    FEWER_AFTER_WORK("{0} has only {2} of the {1} keys that it had before its restart. The others may be lost"),
    CHECK_FEWER_KEYS("{0} keys were expected, and {1} were found. Some may be lost, expired, or deleted by clients"),
    CHECK_UNEXPLAINED(
            "keys are lost: at least {0} are missing, and the servers have counted too few deletes and expired keys to explain that"),
    CHECKED_REMOVALS(
            "in slots whose keys changed, the new masters have {0} keys. Deletes and expiry explain the {1} that are gone"),
    CHECK_NAMES_MISSING(
            "{0} of {1} keys that were looked up by name are missing, such as {2}. They are lost, unless clients deleted them"),
    CHECK_OTHER_VALUE("{0} does not report the value that was set for {1}"),
    KEYS_LOST(
            "keys of type {0} were lost on their way: all {1} that were looked up by name are missing, such as {2}. Do not move more keys before you know why"),
    COMMANDS_REFUSED(
            "node {0} has refused {1} commands that brought keys (unexpected_error_replies). It lacks these keys. Read the CRITICAL lines in its log"),
    NOT_CHANGED("{0} has answered OK, but does not show the change"),
    PROBE_REFUSED("node {0} does not take a test key in the format of node {1}, so no key was moved: {2}"),
    PROBE_DROPPED("it has answered OK, but does not have the key"),
    REPLICA_TOO_OLD(
            "Keys of {0} ({1}) would not reach the replica {2} ({3}), because it cannot read their format. Upgrade this replica first"),
    SEES_OTHERWISE("it changed its view of the slots again"),
    NOT_ACCEPTED(
            "node {0} is not known to {1} yet. If that lasts, it was removed less than a minute ago, or its cluster bus does not answer"),
    WITHOUT_ADDRESS("the address of node {0} is not known to {1}"),
    NO_BUS_LINK(
            "the cluster bus does not connect node {0} with {1}: each must reach the bus port of the other. A node that was just removed must also wait a minute"),
    OWNER_DEAD("node {0} does not answer, and the others hold it for dead; it owns slots"),
    SERVES_NOT_YET("node {0} does not serve yet: it still considers the cluster down"),
    UP_TO("{0}; up to {1} s more"),
    OWNERS_DIFFER("the nodes name different owners of slots"),
    FUNCTIONS_UNKNOWN("node {0} does not tell which function libraries it has: {1}"),
    FUNCTIONS_DIFFER(
            "node {0} has function libraries of the same names with other code: {1}; FUNCTION DELETE removes them there"),
    FUNCTION_NOT_TAKEN("node {0} does not load the function library {1}: {2}"),
    TWO_CLUSTERS(
            "nodes {0} and {1} belong to different clusters; if they met, both clusters would become one, and keys would be lost"),
    NOT_HEARD_OF("node {0} has not heard of {1}"),
    NOT_FOLLOWING("node {0} does not follow {1}: {2}"),
    FOLLOWS_NOT("node {0} does not follow its new master"),
    STILL_COPIES("replica {0} is still copying the data of {1}"),
    NO_LINK(
            "replica {0} has no link to {1} or does not catch up. If that lasts, its log says why: often masterauth is wrong, PSYNC is forbidden, or the master is newer than it can read"),
    NO_TAKEOVER("replica {0} does not take over: {1}"),
    OTHER_NAME("master {0} lists its replica {1} as {2}, but it is not there. Set replica-announce-ip on the replica"),
    MASTER_IS_EMPTY("{0} has no keys, so {1} would delete all its {2}. Let {0} follow {1} instead, or empty {1} first"),
    LOST_NODE_ANSWERS("{0} answers again, but this plan was made while it was down"),
    LAST_COPY(
            "{0} may have the last copy of its keys. Let it take over first. If its master runs but has lost keys, stop that master at once"),
    ROLE_CHANGED("{0} has changed its role since the plan was made"),
    KEYS_SINCE("{0} was empty when the plan was made. It has keys now, which the plan would delete"),
    EMPTIED_SINCE("{0} has lost all its keys since the plan was made"),
    REFUSES_WRITES_NOW("{0} refuses writes now"),
    RESTARTED_SINCE("{0} has restarted since the plan was made, and may have other data now"),
    STILL_NO_FAILOVER("{0} may still have cluster-replica-no-failover yes. It must be no again after the sync"),
    STILL_PINNED("{0} may still have cluster-allow-replica-migration no. It was yes before this operation"),
    STILL_PREFERRED("{0} may still have replica-priority {1}. It was {2} before this operation"),
    NOT_PINNED(
            "{0} did not answer, and may follow the receiver when it returns. A failover during that sync can lose all keys there"),
    FOLLOWS_RECEIVER("{0} now follows another master. If it still syncs, a failover can lose all keys there"),
    REPLICA_NOT_MOVED("{0} gave no usable answer, and did not become a replica of {1}"),
    SERVED_HALF_MOVED("{0} took over half-moved slots. Writes to them may be lost, and deleted keys may be back"),
    FOREIGN_SUCCESSOR("{0} came from another shard, and has replaced {1}. If it had not synced, keys are lost"),
    SOURCE_REPLACED("{0} has replaced the source {1}. If it had not received all writes, those are lost"),
    UNDONE_IN_PART("the rollback is incomplete: it has left out steps ({0}). They need a new plan"),
    OPENED_SINCE("{0} has opened slots since the plan was made: {1}"),
    CLOSED_SINCE("{0} has closed slots since the plan was made, perhaps by order of another tool: {1}"),
    LIVES_AGAIN("master {0} answers again. Make a new plan, so that it can take part in the failover"),
    NOT_DETACHED("node {0} still follows its master: {1}"),
    NOT_PROMOTED("not all nodes that answer have seen the promotion of replica {0}"),
    NOT_FORGOTTEN("some nodes still know node {0}, so it may return; {1}"),
    FORGET_UNCONFIRMED("some nodes do not tell whether they have forgotten node {0}"),
    LEARNT_AGAIN("nodes {0} have learnt of {1} again"),
    NOT_MET(
            "node {0} and {1} do not find each other. Every node must reach the port and the bus port of every other node, at the address that it announces"),
    STILL_ANSWERS("node {0} still answers"),
    NOT_BACK_IN_SYNC("node {0} is not in sync with its master"),
    NOT_BACK("not all other nodes see node {0} again"),
    NEW_ID(
            "the server at {0} came back with a new id and without a cluster. Add it as a replica (cluster add-node --replica), then continue"),
    CLIENTS_ASK("clients still ask node {0} for keys that have moved. It tells them the new owner, for {1} s at most"),
    NOT_RESTARTED("node {0} was not restarted. It still runs {1}"),
    NEEDED_NOW(
            "do not restart node {0}: it is a master now, or its master is down. Cancel this operation, and plan it again later"),
    OWN_WRITES(
            "node {0} came back as a master, and may have writes that its master {1} lacks. The next step deletes them"),
    OTHER_VERSION("node {0} runs {1}, expected {2}"),
    OTHER_SETTINGS("node {0} came back with other settings: {1}"),
    SETTING_DIFFERS("{0} is {1}, expected {2}"),
    STARTED_EMPTY("node {0} came back without its {1} keys. A sync can bring them back, but it loaded none"),
    GIVES_NO_ANSWER("node {0} does not answer: {1}"),
    KEYS_WITHOUT_OWNER("node {0} does not answer, or has keys in slots that will have no owner"),
    NOT_COMPARABLE("they cannot be compared with those of the owner"),
    KEYS_STAY("keys of slot {0} did not move: {1}"),
    NODE_SAYS("node {0} says: {1}"),
    SETS_NO_EPOCH("node {0} does not accept a later epoch: {1}"),
    TAKES_IT_NOT("node {0} refuses it: {1}"),
    NOT_RESET("node {0} was not reset: {1}"),
    ENDS_NOT("node {0} does not stop: {1}"),
    KEYS_ONLY_THERE(
            "node {0} has {1} keys that the cluster lacks, such as {2}; nothing was deleted. Clients may have deleted them in the cluster, or written them to this node last"),
    HOLDS_MEANWHILE("node {0} has joined a cluster by now"),
    NOT_EMPTIED("node {0} is not emptied: {1}"),
    COPIES_STAY(
            "copies of keys that did not move are left on {1}, in slots {0}. A repair would treat them as keys that are moving: {2}"),
    MARKS_NOT("node {0} refuses to mark the slots: {1}"),
    LISTS_NO_KEYS("node {0} does not list its keys: {1}"),
    NO_SUCH_DATABASE("the last database of {0} has the number {1}, so there is no database {2}"),
    ONE_IS(" (one is {0})"),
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

    PlanObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
