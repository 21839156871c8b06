package org.clusterarium.test.window;

import com.sun.glass.events.KeyEvent;
import com.sun.glass.events.MouseEvent;
import com.sun.glass.ui.View;
import com.sun.glass.ui.Window;
import java.util.Comparator;
import javafx.geometry.Point2D;

/**
 * A hand that drags, for JavaFX's headless platform: the platform's own robot forgets the button it holds as soon as it moves
 * ({@code HeadlessRobot.mouseMove}), so that JavaFX ends each drag where it began. Events enter where those of a real mouse do.
 */
final class WindowRobot {
    private static final int STEPS = 12;
    private static final double FIRST = 6;

    private WindowRobot() {}

    /** Presses, moves and lets go; points are on the screen. */
    static void drag(Point2D from, Point2D to) {
        press(from);
        move(from, to);
        release(to);
    }

    static void press(Point2D at) {
        send(MouseEvent.MOVE, MouseEvent.BUTTON_NONE, at, KeyEvent.MODIFIER_NONE);
        send(MouseEvent.DOWN, MouseEvent.BUTTON_LEFT, at, KeyEvent.MODIFIER_BUTTON_PRIMARY);
    }

    /** With the button held, at first a little, as a hand does. */
    static void move(Point2D from, Point2D to) {
        Point2D way = to.subtract(from);
        hold(from.add(way.normalize().multiply(FIRST)));
        for (int step = 1; step <= STEPS; step++) {
            hold(from.add(way.multiply((double) step / STEPS)));
        }
    }

    private static void hold(Point2D at) {
        send(MouseEvent.DRAG, MouseEvent.BUTTON_LEFT, at, KeyEvent.MODIFIER_BUTTON_PRIMARY);
    }

    static void release(Point2D at) {
        send(MouseEvent.UP, MouseEvent.BUTTON_LEFT, at, KeyEvent.MODIFIER_NONE);
    }

    private static void send(int event, int button, Point2D at, int held) {
        LabWindow.onFx(() -> {
            Window window = Window.getWindows().stream()
                    .filter(shown -> shown.isVisible() && shown.getView() != null)
                    .max(Comparator.comparing(Window::getWidth))
                    .orElseThrow();
            View view = window.getView();
            int x = (int) Math.round(at.getX());
            int y = (int) Math.round(at.getY());
            view.getEventHandler()
                    .handleMouseEvent(
                            view,
                            System.nanoTime(),
                            event,
                            button,
                            x - window.getX(),
                            y - window.getY(),
                            x,
                            y,
                            held,
                            false,
                            false);
            return true;
        });
    }
}
