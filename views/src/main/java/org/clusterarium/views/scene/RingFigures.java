package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.scene.Figure.Disc;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Group;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/** Draws what lies below the nodes of a ring: a shape around the nodes of each host, and a line for each pair that talks. */
final class RingFigures {
    private static final double CUT_MARK = 6;

    private final Layout layout;
    private final List<Figure> figures = new ArrayList<>();

    RingFigures(Layout layout) {
        this.layout = layout;
    }

    /** @param moment the true one, whose cuts the lines show */
    List<Figure> draw(Moment moment, Map<NodeId, Actor> actors) {
        for (Group group : layout.groups()) {
            List<Spot> members = group.members().stream()
                    .flatMap(node -> layout.spot(node).stream())
                    .toList();
            boolean isOff = HostFigures.isOff(group);
            hull(members, Ring.HULL + 1, isOff ? Token.RACK_DANGER_LINE : Token.RACK_LINE);
            hull(members, Ring.HULL, isOff ? Token.RACK_DANGER : Token.RACK);
        }
        List<Spot> spots = layout.spots();
        for (int i = 0; spots.size() <= Layout.MAX_BY_HOST && i < spots.size(); i++) {
            for (Spot other : spots.subList(0, i)) {
                Actor one = Objects.requireNonNull(actors.get(spots.get(i).id()));
                Actor two = Objects.requireNonNull(actors.get(other.id()));
                if (talk(one, two, moment.snapshot())) {
                    line(spots.get(i), other, moment.isCut(one.address(), two.address()));
                }
            }
        }

        return figures;
    }

    private void hull(List<Spot> members, double margin, Token colour) {
        for (int i = 0; i < members.size(); i++) {
            Spot spot = members.get(i);
            figures.add(new Disc(spot.x(), spot.y(), spot.radius() + margin, Style.filled(Ink.of(colour))));
            if (i > 0) {
                figures.add(new Figure.Stroke(
                        straight(members.get(i - 1), spot),
                        Style.line(Ink.of(colour), 2 * (spot.radius() + margin)),
                        false));
            }
        }
    }

    /** Cluster nodes talk once one knows the other. The lines from Sentinels to servers are those of the other layout. */
    private static boolean talk(Actor one, Actor other, DeploymentSnapshot now) {
        if (!now.topology().has(Capability.BUS)) {
            return one.kind() == Actor.Kind.SENTINEL && other.kind() == Actor.Kind.SENTINEL;
        }
        return knows(one, other, now)
                || knows(other, one, now)
                || !now.views().containsKey(one.id()) && !now.views().containsKey(other.id());
    }

    private static boolean knows(Actor one, Actor other, DeploymentSnapshot now) {
        return now.views()
                .getOrDefault(one.id(), ClusterTopology.EMPTY)
                .node(other.id())
                .isPresent();
    }

    private void line(Spot from, Spot to, boolean isCut) {
        Curve line = straight(from, to);
        figures.add(new Figure.Stroke(
                line,
                isCut ? Style.line(new Ink(Token.DANGER, 0.5), 1).dashed(3) : Style.line(Ink.of(Token.LINE), 1),
                false));
        if (isCut) {
            double dx = CUT_MARK * Math.sin(line.endAngle());
            double dy = -CUT_MARK * Math.cos(line.endAngle());
            figures.add(new Figure.Stroke(
                    Curve.bowed(line.xAt(0.5) - dx, line.yAt(0.5) - dy, line.xAt(0.5) + dx, line.yAt(0.5) + dy, 0),
                    Style.line(Ink.of(Token.DANGER), 2),
                    false));
        }
    }

    private static Curve straight(Spot from, Spot to) {
        return Curve.bowed(from.x(), from.y(), to.x(), to.y(), 0);
    }
}
