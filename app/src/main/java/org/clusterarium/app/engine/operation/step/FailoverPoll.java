package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.topology.NodeAddress;

/**
 * One poll of the replica, the old master and the Sentinels during a failover.
 *
 * @param replies the replies to the {@link #questions}
 */
record FailoverPoll(NodeAddress replica, NodeAddress master, List<NodeReply> replies) {
    /** INFO for both servers, then the address of the master from each Sentinel. */
    static List<Question> questions(NodeAddress replica, NodeAddress master, String name, List<NodeAddress> sentinels) {
        NodeCommand where = NodeCommand.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name);
        return Stream.concat(
                        Stream.of(new Question(replica, StepIo.INFO), new Question(master, StepIo.INFO)),
                        sentinels.stream().map(sentinel -> new Question(sentinel, where)))
                .toList();
    }

    /** The replica's INFO; empty if it does not answer. A Sentinel closes all connections to a server whose role it changes. */
    Optional<NodeInfo> replicaInfo() {
        return replies.get(0).text().map(NodeInfo::parse);
    }

    /** The old master's INFO; empty if it does not answer. */
    Optional<NodeInfo> masterInfo() {
        return replies.get(1).text().map(NodeInfo::parse);
    }

    /** The master according to each Sentinel that answers. */
    List<NodeAddress> reportedMasters() {
        return replies.subList(2, replies.size()).stream()
                .flatMap(reply -> SentinelReplyParser.address(reply).stream())
                .toList();
    }

    /** A master that a Sentinel names, and that is neither of the two servers. */
    Optional<NodeAddress> thirdMaster() {
        return reportedMasters().stream()
                .filter(address -> !isSame(address, replica) && !isSame(address, master))
                .findFirst();
    }

    boolean isReplicaMaster() {
        return replicaInfo().filter(NodeInfo::master).isPresent();
    }

    /** Whether the replica or any Sentinel reports a new master. */
    boolean isPromoted() {
        return isReplicaMaster() || isOtherMasterNamed();
    }

    /** Whether any Sentinel names another server than the old master. */
    boolean isOtherMasterNamed() {
        return reportedMasters().stream().anyMatch(address -> !isSame(address, master));
    }

    /** Whether both servers are masters, but no Sentinel names a new one. A replica that hung runs the promotion of a cancelled failover when it wakes. */
    boolean hasStrayMaster() {
        return isReplicaMaster() && masterInfo().filter(NodeInfo::master).isPresent() && !isOtherMasterNamed();
    }

    /** Whether the replica is one, and is connected to its master. */
    boolean isReplicaLinked() {
        return replicaInfo()
                .filter(info -> !info.master() && info.masterLinkUp())
                .isPresent();
    }

    /** Whether the old master follows the replica, or does not answer. */
    boolean isMasterDemoted() {
        return masterInfo().filter(info -> !ServerRole.follows(info, replica)).isEmpty();
    }

    boolean allName(NodeAddress server) {
        return reportedMasters().stream().allMatch(address -> isSame(address, server));
    }

    /** Whether the replica has all that the master has written. Both must have answered. */
    boolean isInSync() {
        return replicaInfo().orElseThrow().replicationOffset()
                >= masterInfo().orElseThrow().replicationOffset();
    }

    /** Whether the old master has paused writes for a coordinated failover. */
    boolean isMasterFailingOver() {
        return ServerRole.isFailingOver(InfoReply.of(replies.get(1)));
    }

    /** The changes that the old master has counted since its last save. 0 once it is a replica, because it then counts the writes of its new master. */
    long changes() {
        InfoReply info = InfoReply.of(replies.get(1));
        return info.text("role").equals(Optional.of("master"))
                ? info.number("rdb_changes_since_last_save").orElse(0)
                : 0;
    }

    private static boolean isSame(NodeAddress one, NodeAddress other) {
        return one.hostAndPort().equals(other.hostAndPort());
    }
}
