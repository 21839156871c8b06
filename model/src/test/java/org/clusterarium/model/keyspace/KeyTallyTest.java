package org.clusterarium.model.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** However many prefixes there are, every key counts once, and what is large is named. */
class KeyTallyTest {
    private static final int MANY = 400_000;

    private final KeyBatch batch = new KeyBatch();

    private void add(KeyTally tally, String name, long bytes) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(text, 0, batch.names(), batch.name(text.length), text.length);
        batch.add(KeyType.STRING, 0, bytes, 0);
        if (batch.isFull()) {
            flush(tally);
        }
    }

    private void flush(KeyTally tally) {
        tally.add(batch);
        batch.clear();
    }

    @Test
    void sumsAreExactWithMorePrefixesThanThereIsMemoryFor() {
        KeyTally first = new KeyTally();
        KeyTally second = new KeyTally();
        Random random = new Random(1);
        long bytes = 0;
        for (int i = 0; i < MANY; i++) {
            KeyTally tally = i < MANY / 2 ? first : second;
            String name = i % 100 == 0 ? "large:" + i : letters(random) + ":" + letters(random) + ":" + i;
            add(tally, name, 100 + i % 7);
            bytes += 100 + i % 7;
            if (i == MANY / 2 - 1) {
                flush(first);
            }
        }
        flush(second);
        first.add(second);
        KeyReport report = first.report();

        assertThat(report.all()).isEqualTo(new KeyGroup("", MANY, bytes));
        List.of(report.prefixes(), report.types(), report.sizes(), report.lifetimes(), report.slots())
                .forEach(groups -> assertThat(KeyGroup.sum("", groups)).isEqualTo(report.all()));
        assertThat(report.prefixes()).anySatisfy(group -> {
            assertThat(group.name()).isEqualTo("large:");
            assertThat(group.keys()).isEqualTo(MANY / 100);
        });
    }

    private static String letters(Random random) {
        return random.ints(5, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    @Test
    void smallPrefixesCountForTheOneThatTheyBeginWith() {
        KeyTally tally = new KeyTally();
        for (int i = 0; i < 2_000; i++) {
            add(tally, "shop:" + Character.toString('a' + i % 26) + "x".repeat(i / 26) + ":" + i, 100);
        }
        add(tally, "lonely:1", 1);
        flush(tally);

        assertThat(tally.report().prefixes())
                .containsExactly(new KeyGroup("shop:", 2_000, 200_000), new KeyGroup("", 1, 1));
    }

    @Test
    void lifetimesAndLargeKeysAreReported() {
        KeyTally tally = new KeyTally();
        add(tally, "small", 10);
        batch.expires(-5);
        add(tally, "large", 2_000_000);
        batch.expires(3_600_001);
        flush(tally);
        KeyReport report = tally.report();

        assertThat(report.lifetimes())
                .containsExactly(new KeyGroup("EXPIRED", 1, 10), new KeyGroup("UP_TO_A_DAY", 1, 2_000_000));
        assertThat(report.sizes())
                .containsExactly(new KeyGroup("BELOW_128_BYTES", 1, 10), new KeyGroup("BELOW_16_MIB", 1, 2_000_000));
        assertThat(report.largest().getFirst()).isEqualTo(new LargeKey(KeyType.STRING, "large", 0, 9543, 2_000_000, 0));
    }

    @Test
    void aPrefixThatOnlyOneReportListsHasNotGrown() {
        KeyReport before =
                report(80_000, new KeyGroup("a:", 1, 79_900), new KeyGroup("a:b:", 1, 90), new KeyGroup("", 1, 10));
        KeyReport now = report(100_000, new KeyGroup("a:", 2, 99_990), new KeyGroup("", 1, 10));

        assertThat(now.prefixGrowth(before)).containsExactly(new KeyGroup("a:", 0, 20_000));
        KeyReport later = report(
                100_000, new KeyGroup("a:", 2, 79_990), new KeyGroup("a:c:", 7, 20_000), new KeyGroup("", 1, 10));
        assertThat(later.prefixGrowth(now).getFirst()).isEqualTo(new KeyGroup("a:c:", 7, 20_000));
    }

    private static KeyReport report(long bytes, KeyGroup... prefixes) {
        return new KeyReport(
                new KeyGroup("", 3, bytes), List.of(), List.of(prefixes), List.of(), List.of(), List.of(), List.of());
    }

    @Test
    void growthIsReportedByName() {
        List<KeyGroup> before =
                List.of(new KeyGroup("a:", 10, 100), new KeyGroup("b:", 5, 50), new KeyGroup("c:", 1, 9));
        List<KeyGroup> now = List.of(new KeyGroup("a:", 12, 180), new KeyGroup("c:", 1, 9), new KeyGroup("d:", 3, 30));
        assertThat(KeyGroup.growth(before, now))
                .containsExactly(new KeyGroup("a:", 2, 80), new KeyGroup("d:", 3, 30), new KeyGroup("b:", -5, -50));
    }
}
