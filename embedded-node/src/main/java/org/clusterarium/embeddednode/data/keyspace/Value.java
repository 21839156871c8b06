package org.clusterarium.embeddednode.data.keyspace;

/** The value of a key. Each data type has its own class; {@link #type()} distinguishes them. */
public interface Value {
    ValueType type();

    /** Returns the encoding as OBJECT ENCODING names it. */
    String encoding();

    /** Bytes of memory the value takes, estimated, for MEMORY USAGE. */
    long memoryBytes();

    /** An independent copy, for COPY. An immutable value returns itself. */
    Value copy();
}
