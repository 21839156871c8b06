package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;

class HostResolverTest {
    private static final List<NodeAddress> MEMBERS =
            List.of(NodeAddress.of("db1", 6379), NodeAddress.of("10.0.0.1", 6380), NodeAddress.of("2001:db8::1", 6381));

    private static InetAddress[] at(String ip) {
        return new InetAddress[] {InetAddress.ofLiteral(ip)};
    }

    @Test
    void anIpv6AddressIsWrittenAsServersAnnounceIt() {
        HostResolver resolver = new HostResolver(Time.REAL, name -> at("2001:db8:0:0:0:0:0:1"));

        Await.until(
                "the name is resolved",
                () -> resolver.aliases(MEMBERS).ipByName().equals(Map.of("db1", "2001:db8::1")));
    }

    @Test
    void aNameThatVanishesKeepsItsMachine() {
        AtomicInteger lookups = new AtomicInteger();
        HostResolver resolver = new HostResolver(Time.REAL, name -> {
            if (lookups.incrementAndGet() > 1) {
                throw new UnknownHostException(name);
            }
            return at("10.0.0.1");
        });

        Await.until("a lookup has failed", () -> {
            resolver.aliases(MEMBERS);
            return lookups.get() > 2;
        });

        assertThat(resolver.aliases(MEMBERS).ipByName()).isEqualTo(Map.of("db1", "10.0.0.1"));
    }

    @Test
    void aNameServerThatHangsDoesNotStopThePolls() {
        CompletableFuture<InetAddress[]> answer = new CompletableFuture<>();
        HostResolver resolver = new HostResolver(Time.REAL, name -> answer.join());

        assertThat(resolver.aliases(MEMBERS).ipByName()).isEmpty();

        answer.complete(at("10.0.0.1"));
        Await.until(
                "the late answer counts",
                () -> resolver.aliases(MEMBERS).ipByName().containsKey("db1"));
    }

    @Test
    void aNameLeadsOnlyToItsOwnMachineAndPort() {
        HostResolver resolver = new HostResolver(Time.REAL, name -> at(name.equals("db1") ? "10.0.0.1" : name));
        NodeAddress named = MEMBERS.getFirst();

        Await.until("the name is resolved", () -> resolver.leadsTo(named, NodeAddress.of("10.0.0.1", 6379)));
        assertThat(resolver.leadsTo(named, NodeAddress.of("10.0.0.1", 6380))).isFalse();
        assertThat(resolver.leadsTo(named, NodeAddress.of("10.0.0.2", 6379))).isFalse();
    }
}
