package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;

/** Where the label of a message can stand on its lane. The search is slow, so one scene does it once for each lane and width. Not thread-safe. */
final class PillTracks {
    static final double PILL_HEIGHT = 26;
    private static final int STEPS = 200;

    private record Track(NodeId from, NodeId to, double width) {}

    private final Layout layout;
    private final List<Box> labels;
    private final List<Box> buttons;
    private final Box bounds;
    private final Map<Track, List<Box>> places = new HashMap<>();

    PillTracks(Layout layout, List<Box> labels, List<Switch> buttons, Box bounds) {
        this.layout = layout;
        this.labels = labels;
        this.buttons = buttons.stream().map(Switch::box).toList();
        this.bounds = bounds;
    }

    /** The box of a message's label. It avoids both end nodes. If there is room, it also avoids the buttons, which would cover it, and then the scene's labels. */
    Box place(Particle message, Curve lane, double width) {
        List<Box> free = places.computeIfAbsent(
                new Track(message.from(), message.to(), width), track -> freePlaces(track, lane));
        return free.isEmpty()
                ? pillAt(lane, 0.5, width)
                : free.get((int) Math.round((free.size() - 1) * message.progress()));
    }

    boolean touchesLabel(Box box) {
        return !isClear(box, labels);
    }

    private List<Box> freePlaces(Track track, Curve lane) {
        List<Box> ends = Stream.of(track.from(), track.to())
                .flatMap(id -> layout.spot(id).stream())
                .map(spot -> Box.around(spot.x(), spot.y(), 2 * spot.radius(), 2 * spot.radius()))
                .toList();
        List<Box> between = IntStream.rangeClosed(0, STEPS)
                .mapToObj(step -> pillAt(lane, step / (double) STEPS, track.width()))
                .filter(pill -> isClear(pill, ends))
                .toList();
        return avoiding(labels, avoiding(buttons, between));
    }

    /** The places that are clear of these boxes; all places if none is. */
    private static List<Box> avoiding(List<Box> taken, List<Box> places) {
        List<Box> clear = places.stream().filter(pill -> isClear(pill, taken)).toList();
        return clear.isEmpty() ? places : clear;
    }

    private static boolean isClear(Box pill, List<Box> taken) {
        for (Box box : taken) {
            if (box.overlap(pill) > 0) {
                return false;
            }
        }
        return true;
    }

    /** The box of a label at position {@code t} of the lane, shifted sideways to stay inside the picture. */
    private Box pillAt(Curve lane, double t, double width) {
        double x = Math.max(bounds.left() + width / 2, Math.min(lane.xAt(t), bounds.right() - width / 2));
        return Box.around(x, lane.yAt(t), width, PILL_HEIGHT + 2);
    }
}
