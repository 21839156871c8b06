package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.CommandText;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class RelayCommandsTest {
    private static final NodeReply.Int SECOND = new NodeReply.Int(1_000);
    private static final SlotRelay.Load LOAD = new SlotRelay.Load(7, bytes("a", "gone", "b", "c"));

    private static List<byte[]> bytes(String... words) {
        return Stream.of(words)
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    private static NodeReply list(Object... items) {
        return new NodeReply.Array(Stream.of(items)
                .map(item -> item instanceof String text ? NodeReply.Text.of(text) : (NodeReply) item)
                .toList());
    }

    private static String copied(NodeReply read) throws IOException {
        CommandBuffer buffer = new CommandBuffer();
        SlotRelay.Load copies = RelayCommands.copy(
                LOAD,
                read,
                text -> ("<" + new String(text, StandardCharsets.UTF_8) + ">").getBytes(StandardCharsets.UTF_8),
                buffer);
        assertThat(copies.slot()).isEqualTo(LOAD.slot());
        return copies.keys().size() + " " + wire(buffer);
    }

    private static String wire(CommandBuffer buffer) throws IOException {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        buffer.sendTo(wire);
        return wire.toString(StandardCharsets.UTF_8)
                .replaceAll("[$*][0-9]+\r\n", "")
                .replace("\r\n", " ");
    }

    @Test
    void everyKeyThatThereWasIsRestoredWithTheTimeThatItHasLeft() throws IOException {
        assertThat(copied(list("A", new NodeReply.Nil(), "B", SECOND, "C")))
                .isEqualTo("3 RESTORE-ASKING a 0 <A> RESTORE-ASKING b 1000 <B> RESTORE-ASKING c 0 <C> ");
        assertThat(copied(list(list("dump"), SECOND, new NodeReply.Nil(), "", list("dump"))))
                .as("what is no string comes as the source dumps it; a string may be empty")
                .isEqualTo("3 RESTORE-ASKING a 1000 dump RESTORE-ASKING b 0 <> RESTORE-ASKING c 0 dump ");
        assertThat(copied(list("A", new NodeReply.Int(0), new NodeReply.Nil(), "B", "C")))
                .as("what is about to expire shall not live for ever")
                .startsWith("3 RESTORE-ASKING a 1 <A> ");
        assertThat(copied(new NodeReply.Nil())).as("the values were too much").isEqualTo("0 ");
        assertThat(copied(new NodeReply.Error("NOPERM"))).isEqualTo("0 ");
    }

    @Test
    void slotsAreReleasedTogetherAndEachIsReported() throws IOException {
        CommandBuffer buffer = new CommandBuffer();
        RelayCommands.release(
                        new NodeId("0123456789".repeat(4)),
                        List.of(new SlotRelay.Load(7, bytes("a", "b")), new SlotRelay.Load(8, bytes("c"))))
                .forEach(buffer::add);
        assertThat(wire(buffer))
                .startsWith("MULTI EVAL ")
                .endsWith(" 0 " + "0123456789".repeat(4) + " 7 2 a b 8 1 c EXEC ");
        assertThat(RelayCommands.outcomes(
                        list(list(new NodeReply.Int(0), new NodeReply.Int(2), new NodeReply.Int(-1))), 3))
                .containsExactly(SlotRelay.DONE, SlotRelay.KEYS_LEFT, SlotRelay.DECLINED);
    }

    @Test
    void onlyACompleteTransactionReleasesSlots() {
        assertThat(List.of(
                        new NodeReply.Nil(),
                        list(),
                        list(new NodeReply.Error("ERR Target node is not a master")),
                        new NodeReply.Error("EXECABORT")))
                .allSatisfy(told -> assertThat(RelayCommands.outcomes(told, 2))
                        .containsExactly(SlotRelay.DECLINED, SlotRelay.DECLINED));
    }

    @Test
    void recordsReportWhatTheServersCarryOut() {
        NodeId owner = new NodeId("0123456789".repeat(4));
        NodeAddress node = NodeAddress.of("h", 7_000);
        SlotRelay relay = new SlotRelay(node, node, owner, List.of(LOAD, new SlotRelay.Load(8, bytes("x"))));
        assertThat(CommandText.ofAll(relay.atSource()))
                .containsExactly("CLUSTER SETSLOT [7-8] MIGRATING " + owner, "DEL <5 keys in 2 commands>");
        assertThat(CommandText.ofAll(relay.atTarget())).containsExactly("RESTORE-ASKING <5 keys in 2 commands>");
    }

    @Test
    void aSetslotThatWaitsForReplicasIsNoPartOfATransaction() {
        NodeReply redis = NodeReply.Text.of("redis_version:8.0.6\r\n");
        NodeReply valkey = NodeReply.Text.of("redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.1.1\r\n");
        NodeReply watch = list("watch", new NodeReply.Int(-2), list("noscript", "fast"));
        NodeReply setslot = list("cluster|setslot", new NodeReply.Int(-4), list("admin", "stale"));
        NodeReply ok = NodeReply.Text.of("OK");
        assertThat(RelayCommands.repliesShowSupport(List.of(list(watch, setslot), ok)))
                .isTrue();
        assertThat(RelayCommands.versionSupportsRelay(redis)).isTrue();
        assertThat(RelayCommands.versionSupportsRelay(valkey)).isFalse();
        assertThat(RelayCommands.versionSupportsRelay(
                        NodeReply.Text.of("redis_version:7.0.15\r\nclusterarium_version:0.1.0\r\n")))
                .isFalse();
        assertThat(RelayCommands.repliesShowSupport(List.of(list(watch, new NodeReply.Nil()), ok)))
                .as("servers before 7.0")
                .isFalse();
        assertThat(RelayCommands.repliesShowSupport(List.of(list(watch, setslot), new NodeReply.Error("NOPERM"))))
                .isFalse();
    }
}
