package org.clusterarium.views.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import javafx.geometry.Rectangle2D;
import org.clusterarium.views.keyspace.TreemapView.Squares;
import org.junit.jupiter.api.Test;

class SquaresTest {
    private static final Rectangle2D ROOM = new Rectangle2D(10, 20, 600, 400);

    @Test
    void partsHaveTheirShareAndDoNotOverlap() {
        List<Long> weights = List.of(600L, 600L, 400L, 300L, 200L, 200L, 100L);
        List<Rectangle2D> parts = Squares.of(weights, ROOM);

        for (int i = 0; i < parts.size(); i++) {
            Rectangle2D part = parts.get(i);
            assertThat(part.getWidth() * part.getHeight()).isCloseTo(weights.get(i) * 100.0, within(0.01));
            assertThat(Math.max(part.getWidth() / part.getHeight(), part.getHeight() / part.getWidth()))
                    .as("near to a square")
                    .isLessThan(3);
            assertThat(part.getMaxX()).isLessThanOrEqualTo(610.01);
            assertThat(part.getMaxY()).isLessThanOrEqualTo(420.01);
            for (Rectangle2D other : parts.subList(0, i)) {
                boolean isBeside = part.getMinX() >= other.getMaxX() - 0.01
                        || part.getMaxX() <= other.getMinX() + 0.01
                        || part.getMinY() >= other.getMaxY() - 0.01
                        || part.getMaxY() <= other.getMinY() + 0.01;
                assertThat(isBeside).isTrue();
            }
        }
    }

    @Test
    void nothingAndNoRoomAreNoTrouble() {
        assertThat(Squares.of(List.of(), ROOM)).isEmpty();
        assertThat(Squares.of(List.of(5L), ROOM)).containsExactly(ROOM);
        assertThat(Squares.of(List.of(5L, 3L), new Rectangle2D(0, 0, 0, 0))).hasSize(2);
        assertThat(Squares.of(List.of(0L, 0L), ROOM)).hasSize(2);
    }

    @Test
    void aShortNameIsWrittenButNotTheStumpOfALongOne() {
        assertThat(TreemapView.isReadable("k:", "k:")).isTrue();
        assertThat(TreemapView.isReadable("keys:", "k…")).isFalse();
    }
}
