package org.clusterarium.model.plan;

/** Refusals and failures of operations that involve Sentinels. */
public enum SentinelObstacle implements ReasonCode {
    SERVERS_UNLISTED(
            "Sentinel {0} does not list its replicas, so the program cannot tell whether the reset forgets a former master"),
    NO_SENTINEL("No Sentinel answers"),
    NO_MASTER_TO_WATCH("The first Sentinel needs exactly one master, but {0} masters answer"),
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
    SENTINEL_NEEDS_PASSWORD(
            "Sentinel {0} needs the password of {1}, and plans hold no passwords. Start it with sentinel monitor and sentinel auth-pass in its file, then plan again"),
    LAST_SENTINEL("No other Sentinel that answers watches {0}. Add or start another Sentinel first"),
    LEAVING_SENTINEL_SILENT("This Sentinel does not answer, so it cannot be told to leave. Start it first"),
    BAD_QUORUM("The quorum must be 1 to {0}, the number of Sentinels, not {1}"),
    IS_A_REPLICA("{0} is a replica of {1}. Let the Sentinels watch that master"),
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
    SENTINEL_PASSWORD_UNQUOTED(
            "Sentinel {0} does not answer. The password has spaces, and most Sentinels write it into their file without quotation marks. Add them in the line sentinel auth-pass, then start it again"),
    SENTINEL_HANGS("Sentinel {0} does not answer. Restart it, or its failover can go on later and lose writes"),
    SENTINEL_REFUSES("Sentinel {0} refuses: {1}"),
    SENTINEL_FORGETFUL("Sentinel {0} has not found all replicas and other Sentinels again"),
    SENTINEL_PROMOTES(
            "A Sentinel at {1} watches {0}. It would fail over again, and clients that ask it could not write. Let it do the failover: send SENTINEL FAILOVER with the name of the master to the Sentinel"),
    SENTINEL_LEADS(
            "A Sentinel at {1} watches {0} and would soon make it follow the same master again. A replica can leave if it is shut down too. Otherwise first remove the master from each Sentinel: SENTINEL REMOVE with its name"),
    SENTINEL_DEMOTES(
            "A Sentinel at {1} watches {0}, and decides which master stays. If it knows both, it demotes one within about ten seconds. To keep a master that it does not know, first let all Sentinels watch that one");

    private final String sentence;

    SentinelObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
