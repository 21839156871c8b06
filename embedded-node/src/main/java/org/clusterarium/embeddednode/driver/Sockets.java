package org.clusterarium.embeddednode.driver;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Addresses as texts, and options of sockets. */
final class Sockets {
    private Sockets() {}

    /** {@code ip:port}. */
    static String text(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inet ? ip(inet) + ":" + inet.getPort() : "?:0";
    }

    static String ip(InetSocketAddress address) {
        InetAddress inet = address.getAddress();
        return inet == null ? address.getHostString() : inet.getHostAddress();
    }

    static boolean isLoopback(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inet
                && inet.getAddress() != null
                && inet.getAddress().isLoopbackAddress();
    }

    /** The address from which the system would connect to a server on loopback, with any port. */
    static InetSocketAddress loopbackFor(InetSocketAddress server) {
        return new InetSocketAddress(server.getAddress() instanceof Inet6Address ? "::1" : "127.0.0.1", 0);
    }

    /** Closes the channel with RST: the peer sees a connection reset, and unsent data is dropped. */
    static void abort(Channel channel) {
        if (channel.isActive()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        channel.unsafe().closeForcibly();
    }
}
