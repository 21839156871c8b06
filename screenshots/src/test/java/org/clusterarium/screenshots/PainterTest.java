package org.clusterarium.screenshots;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.util.Locale;
import org.clusterarium.app.window.FramePng;
import org.clusterarium.screenshots.scene.FleetScene;
import org.clusterarium.screenshots.scene.Scene;
import org.clusterarium.screenshots.scene.Scenes;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PainterTest {
    @BeforeAll
    static void startToolkit() {
        Painter.startToolkit();
    }

    @Test
    void theSameEntryGivesTheSamePixelsAndAnotherSeedOthers() {
        int[] first = pixels(1);

        assertThat(pixels(1)).isEqualTo(first);
        assertThat(pixels(2)).isNotEqualTo(first);
    }

    @Test
    void theTableShowsTwelveNodesWithoutScrolling() {
        Scene twelve = FleetScene.afterFailover(new LabOptions(4, 6, 1, 7000, 5_000));
        try (Painter painter = Painter.open(Picture.of("test", twelve, Theme.DARK, Locale.ENGLISH))) {
            painter.ask(view -> {
                view.run("show.nodes");
                return view;
            });
            painter.still();

            assertThat(painter.visible("#nodes-table .table-row-cell:filled")).isEqualTo(12);
            assertThat(painter.visible("#nodes-table .scroll-bar")).isZero();
        }
    }

    private static int[] pixels(long seed) {
        Picture picture = new Picture("test", Scenes.PROMOTION, 1000, 700, Theme.DARK, Locale.ENGLISH, seed);
        BufferedImage image = FramePng.opaque(Painter.paint(picture));
        return ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
    }
}
