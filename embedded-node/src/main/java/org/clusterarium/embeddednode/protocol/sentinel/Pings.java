package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.model.deployment.NodeReply;

/** Sends PING to instances and records their replies. */
final class Pings {
    private final SentinelContext sentinel;

    Pings(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    void send(Instance instance) {
        InstanceLink link = instance.link;
        ServerConnection connection = link.commands;
        if (connection == null) {
            return;
        }
        long now = sentinel.now();
        link.pingSentAt = now;
        if (link.unansweredSince == 0) {
            link.unansweredSince = now;
        }
        String name = instance instanceof KnownSentinel
                ? "PING"
                : instance.master().settings.command("PING");
        connection.send(reply -> answered(instance, reply), name);
    }

    /** Records a PING reply. PONG, LOADING and MASTERDOWN count as valid; any other error does not. */
    private void answered(Instance instance, NodeReply reply) {
        InstanceLink link = instance.link;
        String error = reply instanceof NodeReply.Error failure ? failure.message() : "";
        boolean pong = reply.exact().startsWith("PONG");
        link.answeredAt = sentinel.now();
        if (pong || error.startsWith("LOADING") || error.startsWith("MASTERDOWN")) {
            link.aliveAt = sentinel.now();
            link.unansweredSince = 0;
        } else if (error.startsWith("BUSY") && instance.subjectivelyDown && !instance.scriptKillSent) {
            endScript(instance);
        }
        if (pong && instance instanceof MonitoredMaster master) {
            master.rebootedAt = 0;
        }
    }

    /** Sends SCRIPT KILL to a server that a long-running Lua script keeps busy. */
    private static void endScript(Instance instance) {
        ServerConnection connection = instance.link.commands;
        if (connection != null) {
            instance.scriptKillSent = true;
            connection.send(reply -> {}, instance.master().settings.command("SCRIPT"), "KILL");
        }
    }
}
