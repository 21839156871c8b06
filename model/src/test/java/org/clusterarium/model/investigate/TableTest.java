package org.clusterarium.model.investigate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.junit.jupiter.api.Test;

class TableTest {
    private static final Table TABLE = new Table(
            List.of(new Column("name", Unit.TEXT), new Column("micros", Unit.MICROS), new Column("time", Unit.TIME)),
            List.of(List.of("b", 5L, 0L), List.of("", 70L, 0L), List.of("A", Table.UNKNOWN, 1_797_938_022L)));

    @Test
    void numbersAreSortedFromTheHighestAndUnknownOnesAreLast() {
        assertThat(TABLE.sortedBy("micros").rows())
                .extracting(row -> row.get(1))
                .containsExactly(70L, 5L, "");
        assertThat(TABLE.sortedBy("name").rows()).extracting(List::getFirst).containsExactly("A", "b", "");
        assertThatThrownBy(() -> TABLE.sortedBy("size")).hasMessageContaining("name, micros, time");
    }

    @Test
    void aRowIsFoundByATextOrAPattern() {
        assertThat(TABLE.matching("a").rows()).extracting(List::getFirst).containsExactly("A");
        assertThat(TABLE.matching("7*").rows()).hasSize(1);
        assertThat(TABLE.matching("*938*").rows()).hasSize(1);
        assertThat(TABLE.matching("(").rows()).isEmpty();
    }

    /** Strangers choose the names of clients. */
    @Test
    void aSpreadsheetGetsTextsAndNoFormulas() {
        Table odd = new Table(
                List.of(new Column("name", Unit.TEXT)),
                List.of(
                        List.of("=1+1"),
                        List.of("-1"),
                        List.of("a \"b\", c"),
                        List.of("two\nlines\u001b[2J"),
                        List.of(1_234_567.25)));
        assertThat(odd.csv()).isEqualTo("name\n'=1+1\n-1\n\"a \"\"b\"\", c\"\ntwo\\x0alines\\x1b[2J\n1234567.3");
        assertThat(TABLE.csv())
                .startsWith("name,micros,time\nb,5,1970-01-01T00:00:00Z\n")
                .endsWith(",2026-12-22T11:13:42Z");
    }

    @Test
    void aRowIsFollowedWhenItsFiguresChangeButNotToAnotherNode() {
        Table now = new Table(
                List.of(
                        new Table.Column("command", Table.Unit.TEXT),
                        new Table.Column("node", Table.Unit.TEXT),
                        new Table.Column("calls", Table.Unit.COUNT)),
                List.of(List.of("get", "a:1", 7L), List.of("get", "b:1", 9L)));

        assertThat(now.successorOf(List.of("get", "b:1", 7L))).contains(List.of("get", "b:1", 9L));
        assertThat(now.successorOf(List.of("get", "c:1", 7L))).isEmpty();
        assertThat(now.successorOf(List.of("set", "a:1", 7L))).isEmpty();
    }
}
