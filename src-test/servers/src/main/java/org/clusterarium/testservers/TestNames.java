package org.clusterarium.testservers;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The host names of {@link ProductionServers}. As a service, it resolves them in the test's own JVM. No other name below {@code .test} exists. */
public final class TestNames extends InetAddressResolverProvider {
    /** The name of the load balancer. */
    public static final String BALANCER = "cache.shop.test";

    private static final int HOSTS = 99;
    private static final Map<String, String> ADDRESSES = addresses();

    /** The name of a host from 1 to 99. */
    public static String host(int number) {
        return "redis-" + number + ".shop.test";
    }

    static String ip(String name) {
        return Objects.requireNonNull(ADDRESSES.get(name), name);
    }

    private static Map<String, String> addresses() {
        Map<String, String> addresses = new TreeMap<>(Map.of(BALANCER, "127.0.9.100", "localhost", "127.0.0.1"));
        IntStream.rangeClosed(1, HOSTS).forEach(number -> addresses.put(host(number), "127.0.9." + number));
        return addresses;
    }

    /** The same names as the text of a hosts file, for other processes. */
    static String hostsFile() {
        return ADDRESSES.entrySet().stream()
                .map(host -> host.getValue() + " " + host.getKey() + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        InetAddressResolver system = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                if (!host.endsWith(".test")) {
                    return system.lookupByName(host, policy);
                } else if (!ADDRESSES.containsKey(host)) {
                    throw new UnknownHostException(host);
                }
                return Stream.of(InetAddress.getByAddress(
                        host, InetAddress.ofLiteral(ip(host)).getAddress()));
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return system.lookupByAddress(address);
            }
        };
    }

    @Override
    public String name() {
        return "names of test servers";
    }
}
