package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.operation.MovingServers.ENDS;
import static org.clusterarium.model.operation.MovingServers.OK;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateCommand.BigKeys;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.operation.SlotMigrationPipeline.MoveOptions;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class BigKeysTest {
    private static final BatchSize SIZE = BatchSize.FIRST;

    @Test
    void aBigKeyGoesAloneAndHasTimeEnough() {
        BigKeys big = new BigKeys(Map.of(ByteBuffer.wrap(key("big")), 200_000_000L));
        MoveOptions options = MoveOptions.DEFAULT.withBigKeys(big);

        SlotMigrationPipeline move = new SlotMigrationPipeline(
                SlotSet.of(new SlotRange(7, 7)),
                ENDS,
                slot -> SlotSituation.FRESH,
                options,
                SlotMigrationPipeline.Window.of(1));
        answer(move, OK);
        answer(move, OK);
        answer(move, SlotMigrationTest.keys("a", "b", "big", "c"));
        assertThat(answer(move, OK)).containsExactly("a b within 1000 ms", "big within 40000 ms", "c within 1000 ms");
        assertThat(move.movedKeys()).isEqualTo(4);
    }

    @Test
    void afterATimeoutABigKeyGetsMoreTimeToo() {
        BigKeys big = new BigKeys(Map.of(ByteBuffer.wrap(key("big")), 100_000_000L));
        List<byte[]> keys = List.of(key("big"));
        assertThat(big.timeoutMillis(keys, SIZE)).isEqualTo(20_000);
        assertThat(big.timeoutMillis(keys, SIZE.afterTimeout())).isEqualTo(40_000);
        assertThat(BigKeys.NONE.timeoutMillis(keys, SIZE)).isEqualTo(1_000);
    }

    /** Answers the next wave; tells which keys it has moved. */
    private static List<String> answer(SlotMigrationPipeline move, NodeReply answer) {
        List<Request> wave = move.take(SIZE);
        wave.forEach(request -> move.answered(request, answer));
        return wave.stream().map(BigKeysTest::told).toList();
    }

    private static String told(Request request) {
        StringBuilder told = new StringBuilder();
        request.keys()
                .forEach(key ->
                        told.append(new String(key, StandardCharsets.UTF_8)).append(' '));
        return told.isEmpty()
                ? ""
                : told + "within " + request.commands().getFirst().text(5) + " ms";
    }

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
