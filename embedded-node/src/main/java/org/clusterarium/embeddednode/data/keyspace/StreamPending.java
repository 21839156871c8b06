package org.clusterarium.embeddednode.data.keyspace;

/** An entry that was delivered to a consumer and not acknowledged ({@code streamNACK}, stream.h). */
public final class StreamPending {
    private final StreamId id;
    private StreamConsumer consumer;
    private long deliveredMillis;
    private long deliveries;

    StreamPending(StreamId id, StreamConsumer consumer, long deliveredMillis, long deliveries) {
        this.id = id;
        this.consumer = consumer;
        this.deliveredMillis = deliveredMillis;
        this.deliveries = deliveries;
    }

    public StreamId id() {
        return id;
    }

    /** The consumer that owns the entry. */
    public StreamConsumer consumer() {
        return consumer;
    }

    void consumer(StreamConsumer owner) {
        consumer = owner;
    }

    /** Unix time of the last delivery. */
    public long deliveredMillis() {
        return deliveredMillis;
    }

    /** Times it was delivered. */
    public long deliveries() {
        return deliveries;
    }

    /** Sets the time of the last delivery, in Unix milliseconds, and the delivery count. */
    public void delivered(long millis, long times) {
        deliveredMillis = millis;
        deliveries = times;
    }
}
