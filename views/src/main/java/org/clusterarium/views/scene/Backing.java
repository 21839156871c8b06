package org.clusterarium.views.scene;

import java.util.List;
import java.util.Optional;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.theme.Token;

/** What is painted below a label that a line could not avoid. The line shows faintly through it, so that the eye can follow it. */
final class Backing {
    private Backing() {}

    /** Empty if no line crosses the label. */
    static Optional<Figure.Rect> of(Figure.Text label, List<Figure> lines, Layout layout) {
        Box text = label.box();
        Box box = Box.around(text.middleX(), text.middleY(), text.width() + 6, text.height() + 2);
        // a thick line touches the label even if its middle does not
        Box near = Box.around(box.middleX(), box.middleY(), box.width() + 4, box.height() + 4);
        boolean isCrossed = false;
        double left = box.left();
        double right = box.right();
        for (Figure figure : lines) {
            if (figure instanceof Figure.Stroke line && line.curve().crosses(near)) {
                isCrossed = true;
                // the head of an arrow tells its direction, so the backing ends before it
                if (line.hasHead() && box.contains(line.endX(), line.endY())) {
                    if (line.endX() < box.middleX()) {
                        left = line.endX() + line.headLength();
                    } else {
                        right = line.endX() - line.headLength();
                    }
                }
            }
        }
        if (!isCrossed) {
            return Optional.empty();
        }
        boolean isOff = layout.groupAt(box.middleX(), box.middleY())
                .filter(HostFigures::isOff)
                .isPresent();
        return Optional.of(new Figure.Rect(
                new Box(left, box.top(), right - left, box.height()),
                3,
                Figure.Style.filled(new Figure.Ink(isOff ? Token.RACK_DANGER : Token.RACK, 0.88))));
    }
}
