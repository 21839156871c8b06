package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Layout.Group;

/** A small box for each host of a lab, below rows whose columns are no hosts. It holds the host's buttons. */
final class HostStrip {
    private static final double MIN_WIDTH = 112;
    private static final double MAX_WIDTH = 220;
    private static final double HEIGHT = 28;
    private static final double GAP = 4;

    private HostStrip() {}

    /** The boxes at the lower edge of an area; none if they would take more than a quarter of it. The menu of a node then leads to its host. */
    static List<Group> below(List<Columns.Column> hosts, Box area) {
        double room = area.width() - HostFigures.ADD_HOST_WIDTH + GAP;
        int tiers = Math.ceilDiv(hosts.size(), Math.max(1, (int) (room / (MIN_WIDTH + GAP))));
        if (tiers == 0 || tiers * (HEIGHT + GAP) > area.height() / 4) {
            return List.of();
        }
        int across = Math.ceilDiv(hosts.size(), tiers);
        double step = Math.min(MAX_WIDTH, room / across);
        List<Group> groups = new ArrayList<>();
        for (Columns.Column host : hosts) {
            int tier = groups.size() / across;
            Box box = new Box(
                    area.left() + groups.size() % across * step,
                    area.bottom() + GAP - (tiers - tier) * (HEIGHT + GAP),
                    step - GAP,
                    HEIGHT);
            groups.add(new Group(host.host(), host.members(), box, box));
        }
        return groups;
    }
}
