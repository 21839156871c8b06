package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import org.clusterarium.app.window.WindowHost.WindowPlace;
import org.junit.jupiter.api.Test;

class WindowPlaceTest {
    /** Two screens, the left one with a bar of the system at the top. */
    private static final List<Rectangle2D> SCREENS =
            List.of(new Rectangle2D(0, 30, 1440, 870), new Rectangle2D(1440, 0, 1920, 1080));

    private static Point2D place(double x, double y) {
        return WindowPlace.withinReach(new Rectangle2D(x, y, 1000, 700), SCREENS);
    }

    @Test
    void aTitleBarAboveTheScreenComesDownToIt() {
        assertThat(place(100, -18)).isEqualTo(new Point2D(100, 30));
        assertThat(place(1500, -18)).isEqualTo(new Point2D(1500, 0));
    }

    @Test
    void aWindowThatCanBeMovedStaysWhereItIs() {
        assertThat(place(100, 40)).isEqualTo(new Point2D(100, 40));
        assertThat(place(-700, 600)).isEqualTo(new Point2D(-700, 600));
        assertThat(place(1000, 30)).isEqualTo(new Point2D(1000, 30));
    }

    @Test
    void aWindowOnAScreenThatIsGoneComesBack() {
        assertThat(place(5000, 2000)).isEqualTo(new Point2D(1240, 860));
    }
}
