package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Layout.Group;
import org.clusterarium.views.scene.Layout.Spot;

/** One small cell for each of many nodes, in the box of its host. */
final class Cells {
    private static final double MAX_CELL = 30;
    private static final double MIN_CELL = 3;
    /** With smaller cells, the hosts' names are left out to save room. */
    private static final double MIN_NAMED_CELL = 12;

    private static final int MAX_ACROSS = 10;

    private final List<Group> groups = new ArrayList<>();
    private final List<Spot> spots = new ArrayList<>();

    /** Takes the largest cells with which all boxes fit. */
    Cells(List<Columns.Column> hosts, Box area) {
        double cell = MAX_CELL;
        double bottom = place(hosts, area, cell);
        while (bottom > area.bottom() && cell > MIN_CELL) {
            cell = Math.max(MIN_CELL, cell * 0.9);
            bottom = place(hosts, area, cell);
        }
    }

    List<Group> groups() {
        return groups;
    }

    List<Spot> spots() {
        return spots;
    }

    /** Replaces all groups and spots: fills the area line by line with cells of this size, and returns the lower edge of the last line. */
    private double place(List<Columns.Column> hosts, Box area, double cell) {
        groups.clear();
        spots.clear();
        double gap = cell / 4;
        double footer = cell >= MIN_NAMED_CELL ? Face.TEXT.lineHeight() + 2 : 0;
        double left = area.left();
        double top = area.top();
        double bottom = top;
        for (Columns.Column host : hosts) {
            List<NodeId> members = new ArrayList<>(host.servers());
            members.addAll(host.sentinels());
            int columns = Math.max(
                    1,
                    members.size() > MAX_ACROSS * MAX_ACROSS
                            ? (int) (area.width() / cell) - 1
                            : Math.min(MAX_ACROSS, members.size()));
            double width = columns * cell + 2 * gap;
            if (left + width > area.right() && left > area.left()) {
                left = area.left();
                top = bottom + gap;
            }
            Box box = new Box(
                    left, top, width, Math.max(1, Math.ceilDiv(members.size(), columns)) * cell + 2 * gap + footer);
            groups.add(new Group(host.host(), members, box, new Box(left, box.bottom() - footer, width, footer)));
            for (int i = 0; i < members.size(); i++) {
                int row = i / columns;
                double x = left + gap + (i % columns + 0.5) * cell;
                double y = top + gap + (row + 0.5) * cell;
                spots.add(new Spot(members.get(i), x, y, cell * 0.36, Box.around(x, y, 0, 0), 0.5, y));
            }
            left = box.right() + gap;
            bottom = Math.max(bottom, box.bottom());
        }
        return bottom;
    }
}
