package org.clusterarium.embeddednode.data.keyspace;

/** An array of Redis 8.8. The node has no commands for arrays, so it keeps the bytes that it got, and passes them on. */
public final class ArrayValue implements Value {
    private final byte[] body;

    ArrayValue(byte[] body) {
        this.body = body;
    }

    /** The value as an RDB file has it, after type and key. Do not modify it. */
    public byte[] body() {
        return body;
    }

    @Override
    public ValueType type() {
        return ValueType.ARRAY;
    }

    @Override
    public String encoding() {
        return "sliced-array";
    }

    @Override
    public long memoryBytes() {
        return body.length;
    }

    @Override
    public Value copy() {
        return this;
    }
}
