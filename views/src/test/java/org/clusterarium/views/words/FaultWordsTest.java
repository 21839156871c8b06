package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.text.WireNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultWordsTest {
    @Test
    void aLineThatLosesNothingIsOnlySlow() {
        FaultWords words = new FaultWords(Locale.ENGLISH);
        assertThat(words.of(new Fault.SlowLine("host01", 80_000, 120_000, 0)))
                .isEqualTo("Delay the messages of host01 by 80 ms to 120 ms");
        assertThat(words.of(new Fault.SlowLine("host01", 80_000, 120_000, 50)))
                .endsWith("lose 50 of a million packets");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void everyKindOfFaultHasItsText(String language) {
        Messages messages = Messages.of(FaultWords.class, "Fault", Locale.forLanguageTag(language));
        WireNames.kinds(Fault.class).forEach((name, kind) -> {
            // what heals leaves no mark, and the weather is about no host
            boolean isSeen = Fault.Cut.class.isAssignableFrom(kind)
                    || Fault.AtHost.class.isAssignableFrom(kind) && !name.startsWith("Heal");
            for (String form : isSeen ? List.of("do", "done", "mark") : List.of("do", "done")) {
                assertThat(messages.has(name + "." + form))
                        .as("Fault.properties needs " + name + "." + form)
                        .isTrue();
            }
        });
    }
}
