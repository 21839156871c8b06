package org.clusterarium.app.engine.connect;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;

/** Chooses the proxy for a URL: that of {@code http_proxy} or {@code https_proxy}, or else the system's. Loopback and the hosts of {@code no_proxy} get none. */
public final class HttpProxies {
    private static final int HTTP_PORT = 80;
    private static final int SOCKS_PORT = 1080;

    private final Map<String, String> variables;
    private final ProxySelector system;

    /** The way of a request, with the login that the proxy may ask for. */
    public record Route(Proxy proxy, Optional<PasswordAuthentication> login) {
        public static final Route DIRECT = new Route(Proxy.NO_PROXY, Optional.empty());

        /** The end of an error message, which names the proxy; empty without one. */
        public String description() {
            return proxy.address() instanceof InetSocketAddress at
                    ? " (through the proxy " + at.getHostString() + ":" + at.getPort() + ")"
                    : "";
        }
    }

    /** @param variables of the environment */
    public HttpProxies(Map<String, String> variables, ProxySelector system) {
        this.variables = Map.copyOf(variables);
        this.system = system;
    }

    /** The proxies of this process. The first call must precede the first socket, because only then does the JDK look for the system's settings. */
    public static HttpProxies ofProcess() {
        return OfProcess.PROXIES;
    }

    private static final class OfProcess {
        static final HttpProxies PROXIES = takeOver();

        private static HttpProxies takeOver() {
            System.setProperty("java.net.useSystemProxies", "true");
            // by default, the JDK does not send the login of https_proxy
            System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
            HttpProxies proxies = new HttpProxies(System.getenv(), ProxySelector.getDefault());
            // otherwise each socket to a Redis server would go to the system's SOCKS proxy
            ProxySelector.setDefault(ProxySelector.of(null));
            return proxies;
        }
    }

    /** @throws IOException if the variable that applies names no usable proxy */
    public Route routeTo(URI url) throws IOException {
        String host = Optional.ofNullable(url.getHost())
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\[\\]]", "");
        boolean isExempt = Stream.of(
                        variable("no_proxy").toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .anyMatch(entry -> covers(entry, host, url.getPort()));
        if (host.isEmpty() || NodeAddress.isLoopback(host) || isExempt) {
            return Route.DIRECT;
        }
        String name = url.getScheme().toLowerCase(Locale.ROOT) + "_proxy";
        return variable(name).isEmpty() ? new Route(system.select(url).getFirst(), Optional.empty()) : namedBy(name);
    }

    private String variable(String name) {
        return variables
                .getOrDefault(name, variables.getOrDefault(name.toUpperCase(Locale.ROOT), ""))
                .strip();
    }

    /** Whether an entry of no_proxy applies: a star, a domain with its subdomains, an address, or a network such as 10.0.0.0/8. */
    private static boolean covers(String entry, String host, int port) {
        if (entry.contains("/")) {
            try {
                return new IpSubnetFilterRule(entry, IpFilterRuleType.ACCEPT)
                        .matches(new InetSocketAddress(InetAddress.ofLiteral(host), 0));
            } catch (IllegalArgumentException noAddress) {
                return false;
            }
        }
        String domain = entry.replaceFirst("^\\*?\\.", "");
        return entry.equals("*")
                || Stream.of("." + host, "." + host + ":" + port).anyMatch(name -> name.endsWith("." + domain));
    }

    private Route namedBy(String name) throws IOException {
        String value = variable(name);
        try {
            URI proxy = new URI(value.contains("://") ? value : "http://" + value);
            boolean isSocks = proxy.getScheme().matches("(?i)socks5h?");
            if (proxy.getHost() != null && (isSocks || proxy.getScheme().equalsIgnoreCase("http"))) {
                int port = proxy.getPort() >= 0 ? proxy.getPort() : isSocks ? SOCKS_PORT : HTTP_PORT;
                return new Route(
                        new Proxy(
                                isSocks ? Proxy.Type.SOCKS : Proxy.Type.HTTP,
                                new InetSocketAddress(proxy.getHost(), port)),
                        Optional.ofNullable(proxy.getUserInfo()).map(HttpProxies::login));
            }
        } catch (URISyntaxException | IllegalArgumentException malformed) {
            // its message would repeat the proxy's password
        }
        throw new IOException(name + " must be http://host:port or socks5://host:port");
    }

    private static PasswordAuthentication login(String userInfo) {
        String[] parts = userInfo.split(":", 2);
        return new PasswordAuthentication(parts[0], (parts.length > 1 ? parts[1] : "").toCharArray());
    }
}
