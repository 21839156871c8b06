package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** Writes the fields of an instance for SENTINEL MASTER, REPLICAS and SENTINELS. Times are given as elapsed milliseconds. */
final class InstanceReports {
    private final SentinelContext sentinel;

    InstanceReports(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    void writeAll(ReplyWriter reply, Collection<? extends Instance> instances) {
        reply.array(instances, instance -> write(reply, instance));
    }

    void write(ReplyWriter reply, Instance instance) {
        Map<String, String> fields = new LinkedHashMap<>();
        addCommon(fields, instance);
        if (instance instanceof WatchedServer server) {
            add(fields, "info-refresh", server.infoAt == 0 ? 0 : since(server.infoAt));
            fields.put("role-reported", server.reportsMaster ? "master" : "slave");
            add(fields, "role-reported-time", since(server.roleReportedAt));
        }
        if (instance instanceof MonitoredMaster master) {
            addMaster(fields, master);
        } else if (instance instanceof KnownReplica replica) {
            addReplica(fields, replica);
        } else if (instance instanceof KnownSentinel other) {
            add(fields, "last-hello-message", since(other.helloReceivedAt));
            fields.put("voted-leader", other.votedLeader.isEmpty() ? "?" : other.votedLeader);
            add(fields, "voted-leader-epoch", other.votedEpoch);
        }
        write(reply, fields);
    }

    static void write(ReplyWriter reply, Map<String, String> fields) {
        reply.map(fields.size());
        fields.forEach((name, value) -> {
            reply.field(name, value);
        });
    }

    private void addCommon(Map<String, String> fields, Instance instance) {
        InstanceLink link = instance.link;
        fields.put("name", instance.name);
        fields.put("ip", sentinel.state.settings.announcedHost(instance.address));
        add(fields, "port", instance.address.port());
        fields.put("runid", instance.runId);
        fields.put("flags", instance.flags());
        add(fields, "link-pending-commands", link.pending());
        add(fields, "link-refcount", link.refCount);
        if (instance instanceof MonitoredMaster master && master.failover != null) {
            fields.put("failover-state", master.failover.step().shownName());
        }
        add(fields, "last-ping-sent", link.unansweredSince == 0 ? 0 : since(link.unansweredSince));
        add(fields, "last-ok-ping-reply", since(link.aliveAt));
        add(fields, "last-ping-reply", since(link.answeredAt));
        if (instance.subjectivelyDown) {
            add(fields, "s-down-time", since(instance.subjectivelyDownSince));
        }
        if (instance instanceof MonitoredMaster master && master.objectivelyDown) {
            add(fields, "o-down-time", since(master.objectivelyDownSince));
        }
        add(fields, "down-after-milliseconds", instance.master().settings.downAfterMillis);
    }

    private static void addMaster(Map<String, String> fields, MonitoredMaster master) {
        MasterSettings settings = master.settings;
        add(fields, "config-epoch", master.configEpoch);
        add(fields, "num-slaves", master.replicas.size());
        add(fields, "num-other-sentinels", master.sentinels.size());
        add(fields, "quorum", settings.quorum);
        add(fields, "failover-timeout", settings.failoverTimeoutMillis);
        add(fields, "parallel-syncs", settings.parallelSyncs);
        if (!settings.notificationScript.isEmpty()) {
            fields.put("notification-script", settings.notificationScript);
        }
        if (!settings.clientReconfigScript.isEmpty()) {
            fields.put("client-reconfig-script", settings.clientReconfigScript);
        }
    }

    private static void addReplica(Map<String, String> fields, KnownReplica replica) {
        add(fields, "master-link-down-time", replica.masterLinkDownMillis);
        fields.put("master-link-status", replica.masterLinkUp ? "ok" : "err");
        fields.put("master-host", replica.masterHost.isEmpty() ? "?" : replica.masterHost);
        add(fields, "master-port", replica.masterPort);
        add(fields, "slave-priority", replica.priority);
        add(fields, "slave-repl-offset", replica.offset);
        add(fields, "replica-announced", replica.announced ? 1 : 0);
    }

    private long since(long then) {
        return sentinel.now() - then;
    }

    private static void add(Map<String, String> fields, String name, long value) {
        fields.put(name, Long.toString(value));
    }
}
