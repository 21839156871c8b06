package org.clusterarium.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.Viewport;
import org.junit.jupiter.api.Test;

class PageGossipTest {
    private static final Viewport SIZE = new Viewport(900, 450, Locale.ENGLISH, true, false);

    private final PageLab lab = new PageLab(ScenarioText.write(
            Scenario.of(new LabOptions(3, 3, 1, 7000, 2_000), 5).withWrites(50)));
    private final PagePlayer player = new PagePlayer(lab);
    private final PagePicture picture = new PagePicture(lab, player);

    private String show(String choice, Viewport size) {
        picture.gossip().choose(PictureChoice.read(choice, 1));
        String still = picture.still(size, true);
        picture.motion(false);
        return still;
    }

    private String clickOnFirstArrow(Viewport size) {
        for (int x = 0; x < size.width(); x += 3) {
            for (int y = 0; y < size.height(); y += 3) {
                if (picture.scene().news().arrowAt(x, y).equals(Optional.of(1))
                        && picture.scene().layout().nodeAt(x, y).isEmpty()) {
                    return picture.click(x, y, Locale.ENGLISH);
                }
            }
        }
        throw new AssertionError("The picture has no arrow");
    }

    @Test
    void aClickOnAnArrowOpensItsMessageInThePanelOrOnAPhoneInACard() {
        player.act(PageMove.Kind.FAULT, PageMove.detailsOf(new Fault.KillHost("host02")));
        player.play(2_000_000, 4);

        assertThat(show("layout ring\nnews failure B", SIZE)).contains("\"isRing\":1", "Seen by B2", "No news");
        assertThat(clickOnFirstArrow(SIZE)).isEmpty();
        assertThat(picture.gossip().choice().message()).isEqualTo(1);

        Viewport phone = new Viewport(374, 280, Locale.ENGLISH, true, false);
        show("layout ring\nnews failure B", phone);
        assertThat(clickOnFirstArrow(phone)).contains("FAIL");
    }

    @Test
    void aClickOnANodeMakesItTheViewerOnlyWhileThereIsOne() {
        show("", SIZE);
        Layout.Spot spot = picture.scene().actors().stream()
                .filter(actor -> actor.name().equals("C"))
                .flatMap(actor -> picture.scene().layout().spot(actor.id()).stream())
                .findFirst()
                .orElseThrow();
        picture.click(spot.x(), spot.y(), Locale.ENGLISH);
        assertThat(picture.gossip().choice().seenBy()).isEmpty();

        show("seen by A", SIZE);
        Layout.Spot seen = picture.scene().layout().spot(spot.id()).orElseThrow();
        picture.click(seen.x(), seen.y(), Locale.ENGLISH);
        assertThat(picture.gossip().choice().seenBy()).hasValue("C");
    }
}
