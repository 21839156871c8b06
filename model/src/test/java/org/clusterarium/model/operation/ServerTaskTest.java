package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** Replies as {@code cluster_asm.c} of Redis 8.4 and {@code cluster_migrateslots.c} of Valkey 9.0 write them. */
class ServerTaskTest {
    private static final SlotSet SLOTS = SlotSet.of(new SlotRange(0, 10), new SlotRange(20, 20));
    private static final SlotMove MOVE = new SlotMove(id(0), id(1), SLOTS);
    private static final AtomicMove PULL = new AtomicMove(MoveDriver.CLUSTER_MIGRATION, MOVE);
    private static final AtomicMove PUSH = new AtomicMove(MoveDriver.MIGRATESLOTS, MOVE);

    @Test
    void anImportOfRedisThatHasFailedBeginsAnewByItself() {
        List<ServerTask> tasks = ServerTask.list(new NodeReply.Array(
                List.of(pulled("t2", "import", "failed", 3), pulled("t1", "migrate", "failed", 0))));
        ServerTask ours = PULL.find(tasks, Set.of()).orElseThrow();
        assertThat(ours.name()).isEqualTo("t2");
        assertThat(ours.state()).isEqualTo(ServerTask.State.RETRYING);
        assertThat(ours.state().isOver()).isFalse();
        assertThat(ours.retries()).isEqualTo(3);
        assertThat(ours.message()).isEqualTo("Main channel - Connection is closed");
        assertThat(tasks.get(1).state()).isEqualTo(ServerTask.State.FAILED);
    }

    @Test
    void theNewestJobOfValkeyCountsAndThoseThatWereThereBeforeDoNot() {
        List<ServerTask> tasks = ServerTask.list(new NodeReply.Array(List.of(
                pushed("t3", "IMPORT", "snapshotting", ""),
                pushed("t2", "EXPORT", "replicating", ""),
                pushed("t1", "EXPORT", "failed", "Data was flushed"))));
        assertThat(PUSH.find(tasks, Set.of())).map(ServerTask::name).contains("t2");
        ServerTask before = PUSH.find(tasks, Set.of("t2")).orElseThrow();
        assertThat(before.state()).isEqualTo(ServerTask.State.FAILED);
        assertThat(AtomicMove.isTransient(before.message())).isTrue();
        assertThat(AtomicMove.isTransient("Ran out of memory (OOM) during slot import"))
                .isFalse();
        assertThat(PUSH.find(tasks, Set.of("t1", "t2"))).isEmpty();
        SlotSet others = SlotSet.of(new SlotRange(0, 9));
        assertThat(new AtomicMove(MoveDriver.MIGRATESLOTS, new SlotMove(id(0), id(1), others)).find(tasks, Set.of()))
                .isEmpty();
        assertThat(ServerTask.list(new NodeReply.Array(List.of()))).isEmpty();
    }

    @Test
    void aRunningTaskIsFoundByAnyOfItsSlots() {
        List<ServerTask> tasks = ServerTask.list(new NodeReply.Array(
                List.of(pushed("t2", "EXPORT", "failed", ""), pushed("t1", "EXPORT", "replicating", ""))));
        assertThat(push(0, 3).findRunning(tasks)).map(ServerTask::name).contains("t1");
        assertThat(push(30, 40).findRunning(tasks)).isEmpty();
    }

    private static AtomicMove push(int first, int last) {
        return new AtomicMove(
                MoveDriver.MIGRATESLOTS, new SlotMove(id(0), id(1), SlotSet.of(new SlotRange(first, last))));
    }

    @Test
    void cancellingAtASourceOfValkeyMayEndWhatOthersBegan() {
        List<ServerTask> two = ServerTask.list(new NodeReply.Array(
                List.of(pushed("t2", "EXPORT", "replicating", ""), pushed("t1", "EXPORT", "snapshotting", ""))));
        assertThat(PUSH.cancelsOthers(two, "t2")).isTrue();
        assertThat(PUSH.cancelsOthers(two.subList(0, 1), "t2")).isFalse();
        assertThat(PULL.cancelsOthers(two, "t2")).as("by the name of the task").isFalse();
    }

    private static NodeReply pulled(String id, String operation, String state, long retries) {
        return fields(
                "id",
                id,
                "slots",
                "0-10 20-20",
                "source",
                id(0).value(),
                "dest",
                id(1).value(),
                "operation",
                operation,
                "state",
                state,
                "last_error",
                "Main channel - Connection is closed",
                "retries",
                retries,
                "create_time",
                1_754_870_400_000L,
                "start_time",
                1_754_870_400_010L,
                "end_time",
                -1L,
                "write_pause_ms",
                0L);
    }

    private static NodeReply pushed(String name, String operation, String state, String message) {
        return fields(
                "name",
                name,
                "operation",
                operation,
                "slot_ranges",
                "0-10 20-20",
                "target_node",
                id(1).value(),
                "source_node",
                id(0).value(),
                "create_time",
                1_754_870_400L,
                "state",
                state,
                "message",
                message,
                "cow_size",
                0L);
    }

    private static NodeReply fields(Object... words) {
        List<NodeReply> fields = new ArrayList<>();
        for (Object word : words) {
            fields.add(word instanceof Long number ? new NodeReply.Int(number) : NodeReply.Text.of(word.toString()));
        }
        return new NodeReply.Array(fields);
    }
}
