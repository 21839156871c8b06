package org.clusterarium.embeddednode.data.command;

import java.util.Arrays;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.data.keyspace.Databases;

/** Publishes keyspace notifications as configured by {@code notify-keyspace-events} (notify.c), and reports changed keys to {@link Tracking}. */
public final class KeyspaceEvents implements Databases.EventListener {
    private final NodeConfig config;
    private final PubSub pubsub;
    private final Tracking tracking;

    public KeyspaceEvents(NodeConfig config, PubSub pubsub, Tracking tracking) {
        this.config = config;
        this.pubsub = pubsub;
        this.tracking = tracking;
    }

    /** Whether client tracking or keyspace notifications are on. */
    public boolean isEnabled() {
        return tracking.isOn() || !config.get(Directives.NOTIFY_KEYSPACE_EVENTS).isEmpty();
    }

    @Override
    public void happened(int db, EventClass kind, String event, byte[] key) {
        if (!isEnabled()) {
            return;
        }
        if (kind != EventClass.NEW && kind != EventClass.KEY_MISS && !event.startsWith("xgroup-")) {
            tracking.changed(key, kind == EventClass.EXPIRED || kind == EventClass.EVICTED);
        }
        String wanted = config.get(Directives.NOTIFY_KEYSPACE_EVENTS);
        if (kind.isIn(wanted)) {
            if (EventClass.KEYSPACE.isIn(wanted)) {
                publish("__keyspace@", db, key, Arguments.bytes(event));
            }
            if (EventClass.KEYEVENT.isIn(wanted)) {
                publish("__keyevent@", db, Arguments.bytes(event), key);
            }
        }
    }

    private void publish(String prefix, int db, byte[] subject, byte[] message) {
        byte[] head = Arguments.bytes(prefix + db + "__:");
        byte[] channel = Arrays.copyOf(head, head.length + subject.length);
        System.arraycopy(subject, 0, channel, head.length, subject.length);
        pubsub.announce(channel, message);
    }
}
