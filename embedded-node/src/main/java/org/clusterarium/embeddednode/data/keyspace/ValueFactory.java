package org.clusterarium.embeddednode.data.keyspace;

import org.clusterarium.embeddednode.config.NodeConfig;

/** Creates empty mutable values. They share one keyed hash function and the configured limits of the compact encodings. */
public final class ValueFactory {
    final SipHash hash;
    final NodeConfig limits;
    /** Whether an array was ever created. Most nodes have none, and can then skip searching their keys for one. */
    boolean hasMadeArray;

    ValueFactory(SipHash hash, NodeConfig limits) {
        this.hash = hash;
        this.limits = limits;
    }

    /** The configuration that holds the size limits of the compact encodings. */
    public NodeConfig limits() {
        return limits;
    }

    public HashValue hash() {
        return new HashValue(this);
    }

    public ListValue list() {
        return new ListValue();
    }

    public SetValue set() {
        return new SetValue(this);
    }

    public StreamValue stream() {
        return new StreamValue(limits);
    }

    public SortedSetValue sortedSet() {
        return new SortedSetValue(this);
    }

    /**
     * Creates an array value.
     *
     * @param body see {@link ArrayValue#body()}; not copied
     */
    public ArrayValue array(byte[] body) {
        hasMadeArray = true;
        return new ArrayValue(body);
    }

    public ScoreCollector scores() {
        return new ScoreCollector(this);
    }
}
