package org.clusterarium.model.plan;

/** Why a plan cannot be made, or cannot begin on these servers. */
public enum PlanObstacle implements ReasonCode {
    BAD_WEIGHT("A weight must be 0 or more, not {0} for {1}"),
    BAD_THRESHOLD("A threshold must be 0 or more percent, not {0}"),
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
    NO_NEW_SERVER("A new shard needs at least one empty server"),
    NO_SERVER_LEFT("The shard of {0} has no server on another host. Name an empty server to take its place"),
    NO_OTHER_NODE("The cluster has no other node"),
    NO_TAKER("No other master can take the slots of {0}"),
    ALREADY_DOWN("A master is already down. If you take another host away, the cluster could stop: {0}"),
    EMPTY_HOST("No node of the cluster is on {0}"),
    NO_HEIR_ELSEWHERE(
            "Master {0} on {1} has no replica on another host that could take over. If the host can stay up, restart its nodes one by one (--node-by-node)"),
    NO_HEIR_OUTSIDE(
            "Master {0} has no replica outside {1} that could take over. Work on one host after the other instead"),
    NO_ZONE("The zone of {0} is unknown. Give it in the connection, or with --zone"),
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
    NOT_COMBINABLE("The staged plan contains more than moved slots. Apply or discard it before you drag slots"),
    CONNECTION_CLOSED("The connection was closed"),
    NOT_ALL_ANSWER("Nothing was changed, because every node must answer for this. No usable answer came from: {0}"),
    ONLY_OBSERVES("This connection is read-only. Switch it to operate mode first"),
    NO_LOGIN("The servers do not accept the login. Check the user and the password"),
    NO_NODE_ANSWERS("No server answers. Check the servers and the network"),
    NO_CLUSTER("These servers are not a cluster: they run without cluster-enabled"),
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
    TARGET_FILLS(
            "{0} has room for {1} MB but would get about {2} MB of keys. It would then refuse writes. Raise its maxmemory"),
    HEIR_LACKS_KEYS("Replica {0} has only {1} of the {2} keys of its master. The failover would lose the others"),
    HEIR_TOO_SMALL(
            "Replica {0} has a maxmemory of {1} MB, but its master uses {2} MB. As a master it would delete keys or refuse writes. Raise its maxmemory"),
    ONLY_FOR_LABS("Mode LAB is only for labs on this computer"),
    NO_AUDIT("Nothing was sent, because the audit log {0} cannot be written ({1})"),
    REPLICA_TOO_OLD(
            "Keys of {0} ({1}) would not reach the replica {2} ({3}), because it cannot read their format. Upgrade this replica first"),
    MASTER_IS_EMPTY("{0} has no keys, so {1} would delete all its {2}. Let {0} follow {1} instead, or empty {1} first"),
    LAST_COPY(
            "{0} may have the last copy of its keys. Let it take over first. If its master runs but has lost keys, stop that master at once");

    private final String sentence;

    PlanObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
