package org.clusterarium.app.engine.connect;

/** A Pub/Sub subscription on one server. It receives messages until it is closed or the connection is lost. */
public interface Subscription extends AutoCloseable {
    /** Whether the subscription has ended, so that no more messages will arrive. */
    boolean isOver();

    @Override
    void close();
}
