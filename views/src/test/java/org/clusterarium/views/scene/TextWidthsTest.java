package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.clusterarium.views.scene.Figure.Face;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TextWidthsTest {
    @ParameterizedTest
    @EnumSource
    void theTableHasTheWidthsOfTheFontOfTheWindow(Face face) {
        IntStream.concat(IntStream.rangeClosed(' ', '~'), "·–…×µ".chars())
                .mapToObj(Character::toString)
                .forEach(letter -> {
                    String text = letter.repeat(10);
                    assertThat(TextWidths.of(text, face)).as(text).isCloseTo(Scenes.measure(text, face), within(0.2));
                });
    }
}
