package org.clusterarium.views.scene;

import java.util.stream.IntStream;
import org.clusterarium.views.control.LabelPlacer.Box;

/**
 * A quadratic curve between two points, in pixels.
 *
 * @param controlX x of the control point, which lies on the line between the ends if the curve is straight
 */
public record Curve(double fromX, double fromY, double controlX, double controlY, double toX, double toY) {
    /** A curve whose middle is {@code bow} pixels left of the straight line, seen from its start. A negative value bends it to the right. */
    static Curve bowed(double fromX, double fromY, double toX, double toY, double bow) {
        double length = Math.max(1, Math.hypot(toX - fromX, toY - fromY));
        double normalX = (toY - fromY) / length;
        double normalY = -(toX - fromX) / length;
        return new Curve(
                fromX, fromY, (fromX + toX) / 2 + 2 * bow * normalX, (fromY + toY) / 2 + 2 * bow * normalY, toX, toY);
    }

    /** @param t 0 at the start … 1 at the end */
    double xAt(double t) {
        return (1 - t) * (1 - t) * fromX + 2 * t * (1 - t) * controlX + t * t * toX;
    }

    /** @param t 0 at the start … 1 at the end */
    double yAt(double t) {
        return (1 - t) * (1 - t) * fromY + 2 * t * (1 - t) * controlY + t * t * toY;
    }

    /** Whether the curve comes within about this distance of a point, in pixels. */
    boolean passes(double x, double y, double distance) {
        int samples = (int) Math.ceil(4 * Math.hypot(toX - fromX, toY - fromY) / distance) + 1;
        return IntStream.rangeClosed(0, samples)
                .mapToDouble(i -> i / (double) samples)
                .anyMatch(t -> Math.hypot(xAt(t) - x, yAt(t) - y) <= distance);
    }

    /** Whether the curve can reach a box at all. It stays between its three points. */
    boolean isNear(Box box) {
        return box.right() >= Math.min(controlX, Math.min(fromX, toX))
                && box.left() <= Math.max(controlX, Math.max(fromX, toX))
                && box.bottom() >= Math.min(controlY, Math.min(fromY, toY))
                && box.top() <= Math.max(controlY, Math.max(fromY, toY));
    }

    /** Whether the curve runs through a box. */
    boolean crosses(Box box) {
        if (!isNear(box)) {
            return false;
        }
        double samples = Math.ceil(Math.hypot(toX - fromX, toY - fromY) / 3) + 1;
        for (int i = 0; i <= samples; i++) {
            if (box.contains(xAt(i / samples), yAt(i / samples))) {
                return true;
            }
        }
        return false;
    }

    /** The whole curve moved to its right, so that the two directions of a link have a lane each. */
    Curve lane(double distance) {
        double length = Math.max(1, Math.hypot(toX - fromX, toY - fromY));
        double dx = -(toY - fromY) / length * distance;
        double dy = (toX - fromX) / length * distance;
        return new Curve(fromX + dx, fromY + dy, controlX + dx, controlY + dy, toX + dx, toY + dy);
    }

    /** The part of the curve that is outside the discs at its ends. */
    Curve between(double fromRadius, double toRadius) {
        double start = exitParameter(fromRadius);
        double end = 1 - reversed().exitParameter(toRadius);
        double middle = (start + end) / 2;
        double x = 2 * xAt(middle) - (xAt(start) + xAt(end)) / 2;
        double y = 2 * yAt(middle) - (yAt(start) + yAt(end)) / 2;
        return new Curve(xAt(start), yAt(start), x, y, xAt(end), yAt(end));
    }

    /** The parameter t (0 to 0.45) at which the curve exits a disc around its start. A bent curve exits sooner than a straight one. */
    private double exitParameter(double radius) {
        double inside = 0;
        double outside = 0.45;
        for (int halving = 0; halving < 10; halving++) {
            double t = (inside + outside) / 2;
            double dx = xAt(t) - fromX;
            double dy = yAt(t) - fromY;
            if (dx * dx + dy * dy < radius * radius) {
                inside = t;
            } else {
                outside = t;
            }
        }
        return outside;
    }

    Curve reversed() {
        return new Curve(toX, toY, controlX, controlY, fromX, fromY);
    }

    /** Direction at the end, in radians. */
    public double endAngle() {
        return Math.atan2(toY - controlY, toX - controlX);
    }
}
