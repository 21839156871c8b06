package org.clusterarium.web.browser;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.Hearsay;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.MessageSource;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.RowChoice;
import org.clusterarium.views.scene.Rows;
import org.clusterarium.views.scene.SceneSvg;
import org.clusterarium.views.scene.Switch;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.topology.ClientLine;
import org.clusterarium.views.topology.MessageCard;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;

/** The window's scene at the moment of a page, as SVG. */
final class PagePicture {
    /** Labels that count the seconds change in such steps. */
    private static final long TICK_MICROS = 100_000;

    private final PageLab lab;
    private final PagePlayer player;
    private final MessageSource messages = new MessageSource();
    private final PageDrag drag;
    private final PageGossip gossip = new PageGossip();
    private Optional<Motion> shownMotion = Optional.empty();
    private RowChoice rows = RowChoice.DEFAULT;
    private List<Object> cacheKey = List.of();
    private Optional<LiveScene> scene = Optional.empty();

    PagePicture(PageLab lab, PagePlayer player) {
        this.lab = lab;
        this.player = player;
        drag = new PageDrag(lab, player);
    }

    PageDrag drag() {
        return drag;
    }

    PageGossip gossip() {
        return gossip;
    }

    /** Takes a click at a point of the latest scene; returns the card of a message there, or else nothing. */
    String click(double x, double y, Locale language) {
        Optional<RowChoice> chosen = scene.flatMap(shown -> shown.choiceAt(x, y));
        if (chosen.isPresent()) {
            rows = chosen.get();
            return "";
        }
        MessageCard cards = new MessageCard(Messages.of(ClientLine.class, "Topology", language));
        return shownMotion
                .flatMap(motion ->
                        gossip.click(scene(), motion, x, y, message -> cards.describe(message, lab.timeline())))
                .orElse("");
    }

    /** Scrolls the rows of the latest scene down by so many lines. Returns whether it has rows that scroll. */
    boolean scroll(int lines) {
        Optional<Rows> scrolling =
                scene.flatMap(LiveScene::rows).filter(shown -> shown.track().isPresent());
        scrolling.ifPresent(shown -> rows = shown.scrolledBy(lines));
        return scrolling.isPresent();
    }

    /** The scene of the last call of {@link #still}. */
    LiveScene scene() {
        return scene.orElseThrow();
    }

    /**
     * The static layer of the scene and the hosts' buttons, as JSON. Empty if the scene has not changed since the last call.
     *
     * @param isExact whether a millisecond matters, as when playback is paused
     */
    String still(Viewport viewport, boolean isExact) {
        long now = player.momentMicros();
        boolean changesAlways = isExact || scene.filter(LiveScene::isSwinging).isPresent();
        long tick = changesAlways ? now : now / TICK_MICROS * TICK_MICROS;

        Focus focus = gossip.applyTo(Focus.NONE.withRows(rows).withSlots(drag.selected()));
        List<Object> key = List.of(
                viewport,
                focus,
                lab.timeline(),
                lab.timeline().beliefs(tick, now + 1).size(),
                tick,
                lab.timeline().events(tick, now + 1).size());
        if (key.equals(cacheKey)) {
            return "";
        }
        cacheKey = key;
        Moment moment = lab.moment(now);
        LiveScene made = new LiveScene(moment, Hearsay.of(lab.news(), moment, gossip.choice()), focus, viewport);
        scene = Optional.of(made);
        JsonText json = new JsonText().begin('{').put("svg", SceneSvg.of(made));
        json.name("switches").begin('[');
        Messages texts = Messages.of(ClientLine.class, "Topology", viewport.language());
        made.switches().stream()
                .filter(one -> one.kind() != Switch.Kind.CUT)
                .forEach(one -> writeButton(json, one, texts));
        gossip.writeControls(json.end(']'), made, texts);
        return json.end('}').toString();
    }

    private void writeButton(JsonText json, Switch one, Messages texts) {
        Fault fault = fault(one);
        boolean isPower = one.kind().isPower();
        json.begin('{')
                .put("id", id(one))
                .put("host", one.host())
                .put("icon", isPower ? "power" : reconnects(one) ? "join" : "cut")
                .put("text", isPower ? texts.get("switch." + one.kind()) : "")
                .put("label", new FaultWords(texts.locale()).of(fault))
                .put("left", Math.round(one.box().left()))
                .put("top", Math.round(one.box().top()))
                .put("width", Math.round(one.box().width()))
                .put("height", Math.round(one.box().height()))
                .end('}');
    }

    /** The id of a button. Kill and Boot share one, so that the button keeps the focus. */
    private static String id(Switch one) {
        String place = switch (one.kind()) {
            case KILL, BOOT, RESUME -> "power-";
            case MENU -> "link-";
            default -> "gap-";
        };
        return place + one.host();
    }

    private boolean reconnects(Switch one) {
        return one.kind() == Switch.Kind.CONNECT || faults().cutOff().contains(one.host());
    }

    private LastingFaults faults() {
        return LastingFaults.at(lab.timeline(), player.momentMicros());
    }

    /** The fault that a button injects. A page has no fault menu, so the menu button cuts the host off or reconnects it. */
    private Fault fault(Switch one) {
        return one.fault().orElseGet(() -> faults().toggleCutOff(one.host()));
    }

    /** What the button with this id does in the latest scene; empty if it has none. */
    Optional<Fault> faultOf(String id) {
        return scene.stream()
                .flatMap(shown -> shown.switches().stream())
                .filter(one -> id(one).equals(id))
                .findFirst()
                .map(this::fault);
    }

    /**
     * The animated layer of the latest scene, as SVG.
     *
     * @param reducesMotion whether lines replace the messages
     */
    String motion(boolean reducesMotion) {
        Motion motion = new Motion(scene.orElseThrow(), player.momentMicros());
        if (!reducesMotion) {
            motion.addMigratingKeys();
        }
        motion.addReplication(!reducesMotion);
        motion.addFollowedKey();
        messages.addTo(
                motion,
                lab.timeline(),
                player.messageMicros(),
                new MessageSource.DisplayOptions(Optional.empty(), Set.of(), reducesMotion));
        drag.addTo(motion);
        shownMotion = Optional.of(motion);
        return SceneSvg.of(motion);
    }
}
