package org.clusterarium.views.control;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Places labels on a canvas so that they overlap neither each other nor reserved areas. Sizes are pixels. */
public final class LabelPlacer {
    private final List<Box> taken = new ArrayList<>();

    /** A part of the canvas. */
    public record Box(double left, double top, double width, double height) {
        /** A box by its centre. */
        public static Box around(double x, double y, double width, double height) {
            return new Box(x - width / 2, y - height / 2, width, height);
        }

        public double right() {
            return left + width;
        }

        public double bottom() {
            return top + height;
        }

        public double middleX() {
            return left + width / 2;
        }

        public double middleY() {
            return top + height / 2;
        }

        /** Whether a point is inside it, or on its edge. */
        public boolean contains(double x, double y) {
            return x >= left && x <= right() && y >= top && y <= bottom();
        }

        /** The area that two boxes share. */
        public double overlap(Box other) {
            double across = Math.min(left + width, other.left + other.width) - Math.max(left, other.left);
            double down = Math.min(top + height, other.top + other.height) - Math.max(top, other.top);
            return across > 0 && down > 0 ? across * down : 0;
        }
    }

    /** Reserves a box, so that no label is placed there. */
    public void reserve(Box box) {
        taken.add(box);
    }

    /** Reserves and returns the first candidate that overlaps nothing; empty if there is none. */
    public Optional<Box> free(List<Box> wanted) {
        Optional<Box> free = wanted.stream().filter(box -> covered(box) == 0).findFirst();
        free.ifPresent(this::reserve);
        return free;
    }

    /** Returns the first {@linkplain #free free} place, or else the place that covers least. */
    public Box best(List<Box> wanted) {
        return free(wanted).orElseGet(() -> {
            Box least = wanted.getFirst();
            for (Box box : wanted) {
                least = covered(box) < covered(least) ? box : least;
            }
            reserve(least);
            return least;
        });
    }

    private double covered(Box box) {
        return taken.stream().mapToDouble(box::overlap).sum();
    }
}
