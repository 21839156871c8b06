package org.clusterarium.embeddednode.driver;

import static org.clusterarium.embeddednode.config.Directives.TLS;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import java.util.function.BiFunction;
import org.clusterarium.embeddednode.config.Directive;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.jspecify.annotations.Nullable;

/** Builds the Netty pipeline between a socket and its handler: first a lab's simulated network, then TLS. */
final class Pipelines {
    private static final String TLS_HANDLER = "tls";

    private final NodeConfig config;
    private final NodeNetwork network;
    private final @Nullable Tls tls;

    /**
     * Loads the TLS certificates, if TLS is configured.
     *
     * @throws NodeStartException if they cannot be used
     */
    Pipelines(NodeConfig config, NodeNetwork network) throws NodeStartException {
        this.config = config;
        this.network = network;
        this.tls = Tls.of(config);
    }

    static boolean isSecured(Channel channel) {
        return channel.pipeline().get(TLS_HANDLER) != null;
    }

    ChannelHandler ofClient(ChannelHandler handler, boolean isSecured) {
        return pipeline(handler, isSecured, Tls::ofClient);
    }

    ChannelHandler ofBus(ChannelHandler handler) {
        return pipeline(handler, config.get(TLS.cluster), Tls::ofBus);
    }

    /**
     * The pipeline of a connection that this node opens.
     *
     * @param usesTls the directive that turns TLS on for this kind of connection
     */
    ChannelHandler ofOutbound(ChannelHandler handler, Directive<Boolean> usesTls) {
        return pipeline(handler, config.get(usesTls), Tls::ofOutbound);
    }

    private ChannelHandler pipeline(
            ChannelHandler handler, boolean isSecured, BiFunction<Tls, Channel, ChannelHandler> security) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                if (network != NodeNetwork.REAL) {
                    channel.pipeline().addLast(new Arrivals(network));
                }
                if (isSecured && tls != null) {
                    channel.pipeline().addLast(TLS_HANDLER, security.apply(tls, channel));
                }
                channel.pipeline().addLast(handler);
            }
        };
    }
}
