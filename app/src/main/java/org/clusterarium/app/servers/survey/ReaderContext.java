package org.clusterarium.app.servers.survey;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.function.UnaryOperator;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.parse.MalformedReplyException;
import org.clusterarium.model.topology.IpText;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * For readers of servers on the network: host names are looked up, and failures are logged.
 *
 * @param names what a node that is no member of a cluster calls the address it was asked at
 */
public record ReaderContext(UnaryOperator<NodeAddress> names) implements NodeReader.Context {
    @Override
    public NodeAddress announced(NodeAddress reachable) {
        return names.apply(reachable);
    }

    @Override
    public String ipText(String host) {
        if (IpText.isAddress(host)) {
            return host;
        }
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException e) {
            log().debug("{} is not known here", host, e);
            return host;
        }
    }

    @Override
    public void failed(NodeAddress node, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof MalformedReplyException) {
                log().warn("{} answered what cannot be read: {}", node.hostAndPort(), cause.getMessage());
                return;
            }
        }
        log().debug("{} could not be read: {}", node.hostAndPort(), failure.getMessage());
    }

    /** Only when there is something to say: what logs is loaded longer than a look at a small cluster takes. */
    private static Logger log() {
        return LoggerFactory.getLogger(NodeReader.class);
    }
}
