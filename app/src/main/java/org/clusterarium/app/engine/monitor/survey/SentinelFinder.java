package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.connect.Subscription;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SentinelChannels;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Finds the Sentinels that monitor a server. Their connections have recognizable client names ({@code sentinel.c}, sentinelSetClientName), and each publishes a
 * hello message with its address every two seconds. Blocks.
 */
public final class SentinelFinder {
    /** Where Sentinels listen unless they are told otherwise. */
    public static final int DEFAULT_PORT = 26_379;

    private static final Duration HELLO_WAIT = Duration.ofSeconds(3);
    /** Maximum number of servers on which to listen for hello messages. */
    private static final int MAX_LISTENED_SERVERS = 2;

    private static final int MAX_PORT = 65_535;
    private static final NodeCommand CLIENTS = NodeCommand.of("CLIENT", "LIST");
    private static final NodeCommand LISTEN = NodeCommand.of("SUBSCRIBE", SentinelChannels.HELLO);
    private static final Pattern SENTINEL =
            Pattern.compile("(?m)^.*\\baddr=\\[?([^\\s\\]]+)]?:[0-9]+ .*\\bname=sentinel-([0-9a-f]{8})-\\S+ ");
    private static final Pattern SUBSCRIPTION = Pattern.compile(" name=sentinel-[0-9a-f]{8}-pubsub ");

    private final WorkGateway gateway;
    private final Time time;

    public SentinelFinder(WorkGateway gateway, Time time) {
        this.gateway = gateway;
        this.time = time;
    }

    /**
     * Returns the addresses of the Sentinels of a deployment; none if no server knows one.
     *
     * @param servers the reachable addresses of the servers
     */
    public List<NodeAddress> at(Collection<NodeAddress> servers) {
        Map<String, String> hosts = new LinkedHashMap<>();
        Set<Hello> greeted = new CopyOnWriteArraySet<>();
        int listenedServers = 0;
        int expected = 0;
        for (NodeAddress server : servers) {
            NodeReply reply = time.await(
                    gateway.forPolling().send(server, CLIENTS).exceptionally(refused -> new NodeReply.Nil()));
            Map<String, String> connected = hosts(reply.text().orElse(""));
            hosts.putAll(connected);
            expected = Math.max(
                    Math.max(expected, hosts.size()), subscriptions(reply.text().orElse("")));
            // if CLIENT was renamed, the hello messages can still be received
            boolean isRenamed = reply instanceof NodeReply.Error refused
                    && refused.message().startsWith("ERR unknown command");
            if (!connected.isEmpty() || isRenamed) {
                listen(server, expected, greeted);
                listenedServers++;
            }
            // a server that pauses or refuses writes blocks hello messages too; then listen on another server
            if (listenedServers == MAX_LISTENED_SERVERS || listenedServers > 0 && greeted.size() >= expected) {
                break;
            }
        }
        return found(hosts, greeted);
    }

    /** Returns the hosts of the Sentinels in the output of CLIENT LIST, by the first eight characters of their ids. */
    public static Map<String, String> hosts(String clients) {
        Map<String, String> hosts = new LinkedHashMap<>();
        Matcher found = SENTINEL.matcher(clients);
        while (found.find()) {
            hosts.put(found.group(2), found.group(1));
        }
        return hosts;
    }

    /**
     * Counts the Sentinel subscriptions in CLIENT LIST. A Sentinel has one for each name under which it monitors the server; Sentinels with the same id count
     * separately.
     */
    static int subscriptions(String clients) {
        return (int) SUBSCRIPTION.matcher(clients).results().count();
    }

    /** Collects hello messages until the expected number of Sentinels has sent one, or the time is over. */
    private void listen(NodeAddress server, int expected, Set<Hello> greeted) {
        int wanted = Math.max(expected, greeted.size() + 1);
        BlockingQueue<Boolean> complete = new ArrayBlockingQueue<>(1);
        Optional<Subscription> subscription = gateway.subscribe(
                server,
                LISTEN,
                (channel, message) -> hello(message)
                        .filter(hello -> greeted.add(hello) && greeted.size() >= wanted)
                        .ifPresent(last -> complete.offer(true)));
        try {
            if (subscription.isPresent()) {
                time.poll(complete, HELLO_WAIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            subscription.ifPresent(Subscription::close);
        }
    }

    /** Returns the addresses of the Sentinels. The default port is assumed for those without a hello message, for example if this user may not subscribe. */
    private List<NodeAddress> found(Map<String, String> hosts, Set<Hello> hellos) {
        List<NodeAddress> greeted = hellos.stream().map(Hello::address).toList();
        Set<NodeAddress> connected = new LinkedHashSet<>();
        hosts.forEach((id, host) -> {
            NodeAddress address = hellos.stream()
                    .filter(hello -> hello.id().equals(id))
                    .map(Hello::address)
                    .findFirst()
                    .orElse(new NodeAddress(host, DEFAULT_PORT, 0));
            if (address.host().equals(host)) {
                connected.add(address);
            }
        });
        // these are only guesses: any client can name itself a Sentinel, and publish a hello message with any address
        // if it may publish
        gateway.forPolling().markGuessed(greeted, false);
        gateway.forPolling().markGuessed(connected, false);
        Set<NodeAddress> found = new LinkedHashSet<>(connected);
        found.addAll(greeted);
        return new ArrayList<>(found);
    }

    private record Hello(String id, NodeAddress address, String master) {}

    /** Parses a hello message: {@code ip,port,id,epoch,name,…}. */
    private static Optional<Hello> hello(String message) {
        String[] fields = message.split(",");
        boolean isHello = fields.length >= 8 && fields[1].matches("[1-9][0-9]{0,4}") && fields[2].length() >= 8;
        return isHello && Integer.parseInt(fields[1]) <= MAX_PORT
                ? Optional.of(new Hello(
                        fields[2].substring(0, 8),
                        new NodeAddress(fields[0], Integer.parseInt(fields[1]), 0),
                        fields[4]))
                : Optional.empty();
    }
}
