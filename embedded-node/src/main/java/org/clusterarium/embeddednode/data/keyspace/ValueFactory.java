package org.clusterarium.embeddednode.data.keyspace;

import org.clusterarium.embeddednode.config.NodeConfig;

/** Makes empty values that change in place; they share a keyed hash and the limits of the compact forms. */
public final class ValueFactory {
    final SipHash hash;
    final NodeConfig limits;
    /** Most nodes never see an array, and need not search their keys for one. */
    boolean hasMadeArray;

    ValueFactory(SipHash hash, NodeConfig limits) {
        this.hash = hash;
        this.limits = limits;
    }

    /** When small values change to their large form. */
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

    /** @param body as {@link ArrayValue#body()}; not copied */
    public ArrayValue array(byte[] body) {
        hasMadeArray = true;
        return new ArrayValue(body);
    }

    public ScoreCollector scores() {
        return new ScoreCollector(this);
    }
}
