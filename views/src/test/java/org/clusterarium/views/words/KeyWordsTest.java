package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.OptionalInt;
import org.clusterarium.model.key.KeySearch;
import org.junit.jupiter.api.Test;

class KeyWordsTest {
    @Test
    void onlyASearchOfAllKeysSaysThatNoneMatches() {
        KeySearch search = new KeySearch("*", OptionalInt.empty(), 0, 10, KeySearch.GENTLE_RATE, true);
        KeyWords words = new KeyWords(Locale.ENGLISH);

        assertThat(words.found(search, 0, 0, 0, false))
                .isEqualTo(new InvestigationWords.Summary("No key was found so far.", ""));
        assertThat(words.found(search, 2, 5, 9, false).answer()).isEqualTo("2 keys were found so far.");
        assertThat(words.found(search, 0, 0, 0, true).answer()).isEqualTo("No key matches *.");
    }
}
