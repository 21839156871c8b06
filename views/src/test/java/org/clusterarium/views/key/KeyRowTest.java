package org.clusterarium.views.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeySearch.Match;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class KeyRowTest {
    private static Match key(String name, long bytes) {
        return new Match(
                new KeyId(name, 0),
                new NodeAddress("10.0.0.7", 6379, 0),
                Optional.of(new KeyDetails.Facts(KeyType.HASH, "hash", bytes, -1, "", OptionalLong.empty())));
    }

    private static String outline(List<KeyRow> rows) {
        return rows.stream()
                .map(row -> row.found().isPresent()
                        ? row.name()
                        : row.name() + "(" + row.keys() + ", " + row.bytes() + ")[" + outline(row.children()) + "]")
                .collect(Collectors.joining(" "));
    }

    @Test
    void prefixesAddUpTheirKeysAndTheLargestComeFirst() {
        List<Match> keys = List.of(
                key("cart:1", 10), key("cart:old:1", 20), key("cart:old:2", 30), key("a:b:alone", 70), key("top", 1));

        assertThat(outline(KeyRow.tree(keys)))
                .isEqualTo("a:b:alone cart:(3, 60)[cart:old:(2, 50)[cart:old:2 cart:old:1] cart:1] top");
    }

    @Test
    void aKeyCanBeThePrefixOfAnotherOrHaveNoName() {
        assertThat(outline(KeyRow.tree(List.of(key("a:", 2), key("a:b", 1))))).isEqualTo("a:(2, 3)[a: a:b]");
        assertThat(KeyRow.tree(List.of(key("", 2))))
                .singleElement()
                .matches(row -> row.found().isPresent());
        assertThat(KeyRow.tree(List.of())).isEmpty();
    }

    @Test
    void aChineseLetterIsNoSeparator() {
        // the lower byte of this letter is that of a colon
        assertThat(outline(KeyRow.tree(List.of(key("行为1", 2), key("行为2", 1))))).isEqualTo("行为1 行为2");
    }

    @Test
    void namesOfCountlessPartsAreAllListed() {
        String deep = "a:".repeat(100_000);

        assertThat(KeyRow.tree(List.of(key(deep + "x", 2), key(deep + "y", 1)))
                        .getFirst()
                        .children())
                .extracting(KeyRow::name)
                .containsExactly(deep + "x", deep + "y");
    }
}
