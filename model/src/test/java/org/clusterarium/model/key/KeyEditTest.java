package org.clusterarium.model.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.keyspace.KeyType;
import org.junit.jupiter.api.Test;

class KeyEditTest {
    private static final KeyId KEY = new KeyId("{a}", 0);
    private static final NodeReply OK = NodeReply.Text.of("OK");
    private static final NodeReply TIME =
            new NodeReply.Array(List.of(NodeReply.Text.of("1800000000"), NodeReply.Text.of("7")));

    /** Answers to the questions before a change of a hash; the later ones are those about a field. */
    private static List<NodeReply> state(String type, long bytes, NodeReply... more) {
        List<NodeReply> state = new ArrayList<>(
                List.of(OK, OK, NodeReply.Text.of(type), new NodeReply.Int(-1), new NodeReply.Int(bytes), TIME));
        state.addAll(List.of(more));
        return state;
    }

    private static KeyEdit edit(KeyChange change) {
        return new KeyEdit(KEY, change, true);
    }

    private static KeyChange put(String before, String after) {
        return new KeyChange.Put(
                KeyType.HASH,
                "field",
                Optional.ofNullable(before).map(NodeReply.Text::of),
                Optional.ofNullable(after).map(NodeReply.Text::of),
                KeyChange.NEVER);
    }

    private static List<String> names(List<NodeCommand> commands) {
        return commands.stream().map(NodeCommand::name).toList();
    }

    private static void assertRefused(KeyProblem problem, ThrowingCallable change) {
        assertThatThrownBy(change)
                .isInstanceOfSatisfying(
                        KeyRefusedException.class,
                        refused -> assertThat(refused.problem()).isEqualTo(problem));
    }

    @Test
    void aKeyIsOnlyRenamedWithinItsSlot() {
        assertRefused(KeyProblem.OTHER_SLOT, () -> edit(new KeyChange.Rename("b")));
        assertThat(names(edit(new KeyChange.Rename("{a}b")).commands(state("hash", 80))))
                .containsExactly("RENAMENX");
        assertThat(names(new KeyEdit(KEY, new KeyChange.Rename("b"), false).commands(state("hash", 80))))
                .containsExactly("RENAMENX");
    }

    @Test
    void aKeyIsCopiedBeforeItIsDeletedUnlessItIsTooLarge() {
        assertThat(names(edit(new KeyChange.Delete(false)).commands(state("hash", 80))))
                .containsExactly("DUMP", "UNLINK");
        assertRefused(
                KeyProblem.TOO_LARGE_TO_UNDO,
                () -> edit(new KeyChange.Delete(false)).commands(state("hash", 2 << 20)));
        assertThat(names(edit(new KeyChange.Delete(true)).commands(state("hash", 2 << 20))))
                .containsExactly("UNLINK");
    }

    @Test
    void theLastFieldTakesTheKeyWithIt() {
        List<NodeReply> two = state("hash", 80, new NodeReply.Int(2), NodeReply.Text.of("old"));
        List<NodeReply> one = state("hash", 80, new NodeReply.Int(1), NodeReply.Text.of("old"));
        assertThat(names(edit(put("old", null)).commands(two))).containsExactly("HDEL");
        assertThat(names(edit(put("old", null)).commands(one))).containsExactly("DUMP", "UNLINK");
        assertThat(edit(put("old", null))
                        .done(one, List.of(NodeReply.Text.of("dump"), new NodeReply.Int(1)))
                        .undo())
                .contains(new KeyChange.Restore(NodeReply.Text.of("dump"), KeyChange.NEVER, false));
    }

    @Test
    void anUndoBringsTheBlessMarkBack() {
        List<NodeReply> blessed = state("hash", 80, new NodeReply.Array(List.of(NodeReply.Text.of("NO-EVICT"))));
        KeyEdit deletion = edit(new KeyChange.Delete(false));
        assertThat(deletion.questions())
                .hasSameSizeAs(blessed)
                .last()
                .extracting(NodeCommand::words)
                .isEqualTo("BLESS GET");

        KeyEdit undo = edit(deletion.done(blessed, List.of(NodeReply.Text.of("dump"), new NodeReply.Int(1)))
                .undo()
                .orElseThrow());

        assertThat(undo.commands(state("none", 0)))
                .extracting(NodeCommand::words)
                .containsExactly("RESTORE", "BLESS SET");
        assertThat(undo.done(state("none", 0), List.of(OK, new NodeReply.Int(1)))
                        .undo())
                .contains(new KeyChange.Delete(false));
    }

    @Test
    void anUndoBringsAMemberBackWithItsExpiry() {
        NodeReply one = new NodeReply.Int(1);
        KeyChange removal = new KeyChange.Put(
                KeyType.SET, "ann", Optional.of(NodeReply.Text.of("ann")), Optional.empty(), KeyChange.NEVER);
        List<NodeReply> before = state(
                "set",
                80,
                new NodeReply.Int(2),
                one,
                new NodeReply.Array(List.of(new NodeReply.Int(4_000_000_000_000L))));

        KeyEdit undo = edit(edit(removal).done(before, List.of(one)).undo().orElseThrow());

        List<NodeCommand> commands = undo.commands(state("set", 80, one, new NodeReply.Int(0)));
        assertThat(names(commands)).containsExactly("SADD", "SPEXPIREAT");
        assertThat(commands.getLast().text(2)).isEqualTo("4000000000000");
    }

    @Test
    void aFieldThatExpiresKeepsItsTime() {
        List<NodeReply> state = state(
                "hash",
                80,
                new NodeReply.Int(2),
                NodeReply.Text.of("old"),
                new NodeReply.Array(List.of(new NodeReply.Int(4_000_000_000_000L))));
        assertThat(names(edit(put("old", "new")).commands(state))).containsExactly("HSET", "HPEXPIREAT");
    }

    @Test
    void aValueThatAClientChangedMeanwhileIsNotOverwritten() {
        List<NodeReply> state = state("hash", 80, new NodeReply.Int(2), NodeReply.Text.of("newer"));
        assertRefused(
                KeyProblem.CHANGED_MEANWHILE, () -> edit(put("old", "new")).commands(state));
        assertRefused(
                KeyProblem.NAME_IS_TAKEN,
                () -> edit(new KeyChange.Restore(NodeReply.Text.of("dump"), 0, false))
                        .commands(state));
        assertRefused(
                KeyProblem.NO_SUCH_KEY, () -> edit(new KeyChange.Expire(5)).commands(state("none", 0)));
    }

    @Test
    void anUndoDoesNotDeleteAKeyThatWouldHaveExpiredMeanwhile() {
        assertRefused(
                KeyProblem.EXPIRED,
                () -> edit(new KeyChange.ExpireAt(1_800_000_000_500L)).commands(state("hash", 80)));
        assertThat(names(edit(new KeyChange.ExpireAt(1_800_000_002_000L)).commands(state("hash", 80))))
                .containsExactly("PEXPIREAT");
    }
}
