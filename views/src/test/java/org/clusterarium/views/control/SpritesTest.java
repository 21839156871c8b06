package org.clusterarium.views.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.Group;
import javafx.scene.Node;
import org.clusterarium.views.FxStage;
import org.junit.jupiter.api.Test;

class SpritesTest {
    private final Sprites sprites = FxStage.onFx(Sprites::new);

    private void frame(Object... keysAndPlaces) {
        FxStage.onFx(() -> {
            sprites.begin();
            for (int i = 0; i < keysAndPlaces.length; i += 2) {
                int place = (int) keysAndPlaces[i + 1];
                sprites.show(keysAndPlaces[i], place, 0, 5, 5, "look", graphics -> graphics.fillRect(-5, -5, 10, 10));
            }
            sprites.end();
        });
    }

    /** Where they are, whether they are seen or not. */
    private List<Double> places() {
        return FxStage.onFx(() -> ((Group) sprites.getChildren().getFirst())
                .getChildren().stream().map(Node::getLayoutX).toList());
    }

    private long seen() {
        return FxStage.onFx(() -> ((Group) sprites.getChildren().getFirst())
                .getChildren().stream()
                        .filter(sprite -> !sprite.getLayoutBounds().isEmpty())
                        .count());
    }

    /** Whoever took the place of another would have all between the two painted. */
    @Test
    void noSpriteTakesThePlaceOfOneThatIsGone() {
        frame("first", 100, "second", 200);
        frame("second", 210);
        assertThat(places()).containsExactly(95.0, 205.0);
        assertThat(seen()).isEqualTo(1);

        frame("second", 220, "third", 300);
        assertThat(places()).containsExactly(295.0, 215.0);
        assertThat(seen()).isEqualTo(2);
    }

    @Test
    void severalOfTheSameKeyAreAllShown() {
        frame("same", 100, "same", 200);
        assertThat(seen()).isEqualTo(2);
        frame();
        assertThat(seen()).isZero();
    }
}
