package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyReport;
import org.junit.jupiter.api.Test;

class KeySpaceWordsTest {
    @Test
    void theShareOfAPatternHasAllKeysThatMatchIt() {
        List<KeyGroup> prefixes = List.of(
                new KeyGroup("user:", 7, 700), new KeyGroup("user:cart:", 2, 200), new KeyGroup("job:", 1, 100));
        KeyReport report = new KeyReport(
                new KeyGroup("", 10, 1_000), List.of(), prefixes, List.of(), List.of(), List.of(), List.of());

        assertThat(new KeySpaceWords(Locale.ENGLISH).largestPrefix(report))
                .isEqualTo("Keys like user:* take the most memory: 90 % of all.");
    }
}
