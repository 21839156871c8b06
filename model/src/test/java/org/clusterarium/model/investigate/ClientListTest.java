package org.clusterarium.model.investigate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientListTest {
    private static final NodeAddress NODE = NodeAddress.of("10.0.0.2", 7001);

    private static ClientSample sample(String calls, String... clients) {
        return sample(0, "master", calls, clients);
    }

    private static ClientSample sample(int accepted, String role, String calls, String... clients) {
        return ClientSample.parse(
                NODE,
                List.of(
                        new NodeReply.Int(1),
                        NodeReply.Text.of(calls),
                        NodeReply.Text.of(String.join("\n", clients)),
                        NodeReply.Text.of("total_connections_received:" + accepted + "\r\nrole:" + role)));
    }

    /** A master, or clients that have come and gone in between, could have sent the other commands. */
    @ParameterizedTest
    @CsvSource({"0, master, 4020", "50, master, 20", "0, slave, 20"})
    void aClientIsCreditedWithCommandsThatWereNotItsLast(int newConnections, String role, double rate) {
        String[] clients = {"id=7 addr=10.0.0.9:500 idle=0 cmd=set", "id=8 addr=10.0.0.8:1 idle=0 cmd=info"};
        ClientSample now = sample(
                newConnections,
                role,
                "cmdstat_get:calls=4000\r\ncmdstat_set:calls=20\r\ncmdstat_info:calls=2\r\ncmdstat_cluster|nodes:calls=2",
                clients);

        ClientList list = new ClientList(now.since(sample("", clients), 1));

        assertThat(list.clients()).extracting(ClientConnection::rate).containsExactly(rate, 2.0);
        assertThat(list.isEstimated()).isTrue();
    }

    @Test
    void aFloodingClientIsFoundIfServersCountCommands() {
        ClientSample before =
                sample("", "id=7 addr=10.0.0.9:500 idle=0 cmd=get tot-cmds=100", "id=8 addr=10.0.0.8:1 tot-cmds=5");
        ClientSample now = sample(
                "",
                "id=1 addr=10.0.0.1:1 idle=0 cmd=client|list tot-cmds=9000",
                "id=7 addr=10.0.0.9:500 name=importer idle=0 cmd=get tot-cmds=4100",
                "id=8 addr=10.0.0.8:1 idle=0 cmd=get tot-cmds=15");
        ClientList list = new ClientList(now.since(before, 2));

        assertThat(list.clients()).as("without the one that asks").hasSize(2);
        assertThat(list.flood())
                .contains(new ClientList.Flood("importer (10.0.0.9:500)", 1, 100, 2_000, "get", List.of(NODE)));
    }

    /** Also if the server refuses all that the client sends: such calls count for no client. */
    @Test
    void aFloodingClientIsOtherwiseFoundByItsLastCommand() {
        ClientSample before = sample("cmdstat_get:calls=10,usec=1,rejected_calls=10");
        ClientSample now = sample(
                "cmdstat_get:calls=10,usec=1,rejected_calls=5010\r\ncmdstat_ping:calls=3,usec=1",
                "id=7 addr=10.0.0.9:500 idle=0 cmd=get",
                "id=8 addr=10.0.0.8:1 idle=9 cmd=get",
                "id=9 addr=10.0.0.7:1 idle=0 cmd=ping");

        assertThat(new ClientList(now.since(before, 1)).flood())
                .get()
                .satisfies(flood ->
                        assertThat(flood.who() + " " + flood.perSecond()).isEqualTo("10.0.0.9:500 5000"));
    }

    @Test
    void manyConnectionsOfOneNameOrAddressAreOneFlood() {
        ClientSample before = sample("");
        ClientSample now = sample(
                "",
                "id=7 addr=10.0.0.9:500 idle=0 cmd=get tot-cmds=400",
                "id=8 addr=10.0.0.9:501 idle=0 cmd=get tot-cmds=400",
                "id=9 addr=10.0.0.7:1 idle=0 cmd=ping tot-cmds=300");
        ClientList list = new ClientList(now.since(before, 1));

        assertThat(list.flood())
                .get()
                .satisfies(flood ->
                        assertThat(flood.who() + " " + flood.connections()).isEqualTo("10.0.0.9 2"));
        assertThat(list.byAddress().rows().getFirst()).startsWith("10.0.0.9", 2L, 800L);
    }

    @Test
    void onlyClientsAreClosed() {
        ClientSample now = sample(
                "",
                "id=7 addr=10.0.0.9:500 name=web flags=N",
                "id=8 addr=10.0.0.9:501 flags=S",
                "id=9 addr=[::1]:1 name=web");
        ClientList list = new ClientList(now.since(sample(""), 1));

        assertThat(list.matching("10.0.0.9"))
                .extracting(ClientConnection::address)
                .containsExactly("10.0.0.9:500");
        assertThat(list.matching("web")).hasSize(2);
        assertThat(list.matching("[::1]")).hasSize(1);
        assertThat(list.matching("")).isEmpty();
        assertThat(list.flood()).as("nothing happens").isEmpty();
    }

    @Test
    void replicatedWritesDoNotCountAgain() {
        ClientSample now = sample(
                "",
                "id=7 addr=10.0.0.9:500 flags=N idle=0 cmd=incr tot-cmds=180",
                "id=8 addr=10.0.0.9:7000 flags=M idle=0 cmd=incr tot-cmds=181");

        ClientList list = new ClientList(now.since(sample(""), 1));

        assertThat(list.rate()).isEqualTo(180);
        assertThat(list.flood()).contains(new ClientList.Flood("10.0.0.9:500", 1, 100, 180, "incr", List.of(NODE)));
        assertThat(list.clients().getLast().rate()).as("the link itself").isEqualTo(181);
    }
}
