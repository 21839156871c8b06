package org.clusterarium.test.operation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.testservers.DelayProxy;

/** A distance between the program and its servers. The servers stay near each other, and near their clients. */
final class FarServers implements AutoCloseable {
    private final Map<String, DelayProxy> proxies = new TreeMap<>();

    FarServers(List<CliNode> nodes) {
        nodes.forEach(node -> proxies.put(node.address(), DelayProxy.to(node.port(), Duration.ZERO)));
    }

    /** Sets the round trip, and returns the options with which a command takes the long way. */
    List<String> options(Duration roundTrip) {
        proxies.values().forEach(proxy -> proxy.delay(roundTrip));
        return proxies.entrySet().stream()
                .map(way -> "--address-map=" + way.getKey() + "="
                        + way.getValue().address().hostAndPort())
                .toList();
    }

    @Override
    public void close() {
        proxies.values().forEach(DelayProxy::close);
    }
}
