package org.clusterarium.web.browser;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.lesson.KeyClient;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.timeline.Phase;
import org.clusterarium.views.topology.ClientLine;
import org.clusterarium.views.words.Messages;
import org.teavm.jso.JSExport;

/** The API that a page's JavaScript calls. Times are microseconds since the page was opened; a language is {@code en} or {@code zh}. */
public final class BrowserPage {
    private static final double SECOND = 1e6;
    /** The open page; at most one element. */
    private static final List<Open> OPEN = new ArrayList<>();

    private record Open(
            PageLab lab, PagePlayer player, PagePicture picture, PageLesson lesson, Map<Locale, PageWords> words) {}

    private BrowserPage() {}

    public static void main(String[] arguments) {}

    /** Creates the lab of a scenario and discards the previous one. */
    @JSExport
    public static void open(String scenario) {
        PageLab lab = new PageLab(scenario);
        PagePlayer player = new PagePlayer(lab);
        OPEN.clear();
        OPEN.add(new Open(lab, player, new PagePicture(lab, player), new PageLesson(lab, player), new HashMap<>()));
    }

    /** The lab's current time. */
    @JSExport
    public static double now() {
        return lab().nowMicros() - lab().startMicros();
    }

    /** The moment that is shown. */
    @JSExport
    public static double moment() {
        return player().momentMicros() - lab().startMicros();
    }

    /** @param speed lab time per unit of wall time; 0 explains the steps */
    @JSExport
    public static void play(double wallMicros, double speed) {
        player().play((long) wallMicros, speed);
    }

    /** Shows a moment. One in the future is simulated first. */
    @JSExport
    public static void seek(double at) {
        lab().runTo(clock(at));
        player().seek(clock(at));
    }

    /** Seeks to position {@code x} on a timeline bar of the given width; both in pixels. */
    @JSExport
    public static void seekOnBar(double x, double width, String language) {
        player().seek(words(language).scale(width).time(x));
    }

    /** Goes to a line of the story, from 0. */
    @JSExport
    public static void goTo(int line) {
        player().goTo(line);
    }

    /** Goes to the line before (-1) or after (1). */
    @JSExport
    public static void step(int lines) {
        player().step(lines);
    }

    /** Presses a button of the latest scene. If a past moment is shown, the run forks there. */
    @JSExport
    public static void press(String id) {
        picture().faultOf(id).ifPresent(fault -> player().act(PageMove.Kind.FAULT, PageMove.detailsOf(fault)));
    }

    /** Lets the client send a line such as {@code SET cart 3}; false if the client does not accept the line. */
    @JSExport
    public static boolean send(String line) {
        if (!KeyClient.accepts(line)) {
            return false;
        }
        player().act(PageMove.Kind.SEND, line);
        return true;
    }

    /** Exports {@link PagePicture#still} to the page's script. Sizes are pixels. */
    @JSExport
    public static String still(double width, double height, String language, boolean hasButtons, boolean isExact) {
        return picture().still(new Viewport(width, height, locale(language), hasButtons, false), isExact);
    }

    /** Exports {@link PagePicture#motion} to the page's script. */
    @JSExport
    public static String motion(boolean reducesMotion) {
        return picture().motion(reducesMotion);
    }

    /** Exports {@link PageWords#json} to the page's script. */
    @JSExport
    public static String sentences(String language, boolean isAsking, boolean showsResult) {
        return words(language).json(isAsking, showsResult);
    }

    /** Exports {@link PageWords#phases} to the page's script. */
    @JSExport
    public static String phases(double width, String language) {
        return words(language).phases(width);
    }

    /** Exports {@link PageLab#define} to the page's script. */
    @JSExport
    public static void define(int page, String experiment) {
        lab().define(page, experiment);
    }

    /** Exports {@link PageLesson#begin} to the page's script. */
    @JSExport
    public static void begin(int page) {
        lesson().begin(page);
    }

    /** Goes on with the experiment that waits for something. */
    @JSExport
    public static void skip() {
        player().seek(Long.MAX_VALUE);
        lab().act(PageMove.Kind.SKIP, "");
    }

    /** Exports {@link PageLesson#experiment} to the page's script. */
    @JSExport
    public static String experiment(int page, String language) {
        return lesson().experiment(page, locale(language));
    }

    /** Exports {@link PageLesson#commands} to the page's script. */
    @JSExport
    public static String commands(String text) {
        return lesson().commands(text);
    }

    /** Exports {@link PageLesson#challenge} to the page's script. */
    @JSExport
    public static String challenge(int page, String text, String language) {
        return lesson().challenge(page, text, locale(language));
    }

    /** Lets a replica follow a master; both by their ids. */
    @JSExport
    public static void follow(String replica, String master) {
        player().act(PageMove.Kind.FOLLOW, replica + " " + master);
    }

    /** Asks for a verdict on the challenge of a page. */
    @JSExport
    public static void check(int page) {
        lab().act(PageMove.Kind.CHECK, Integer.toString(page));
    }

    /** Exports {@link PageLesson#verdict} to the page's script. */
    @JSExport
    public static String verdict(int page, String text, String language) {
        return lesson().verdict(page, text, locale(language));
    }

    /** Exports {@link PageLesson#tryAgain} to the page's script. */
    @JSExport
    public static void tryAgain() {
        lesson().tryAgain();
    }

    /** Exports {@link PageDrag#hasSlotsAt} to the page's script, for the latest scene. */
    @JSExport
    public static boolean hasSlotsAt(double x, double y) {
        return PageDrag.hasSlotsAt(picture().scene(), x, y);
    }

    /** The pointer goes down at a point of the latest scene. */
    @JSExport
    public static void grab(double x, double y) {
        picture().drag().press(picture().scene(), x, y);
    }

    /** The pointer moves while it is down. */
    @JSExport
    public static void drag(double x, double y) {
        picture().drag().move(picture().scene(), x, y);
    }

    /** The pointer goes up; returns the name of a {@link PageDrag.Drop}. */
    @JSExport
    public static String drop() {
        return picture().drag().drop().name();
    }

    /** The browser has taken the pointer away. */
    @JSExport
    public static void cancelDrag() {
        picture().drag().cancel();
    }

    /** Scrolls the rows down by so many lines. Returns whether the picture has rows that scroll. */
    @JSExport
    public static boolean scroll(int lines) {
        return picture().scroll(lines);
    }

    /** Sets how the picture shows the lab, in the lines of a {@link PictureChoice}. */
    @JSExport
    public static void choose(String lines) {
        picture().gossip().choose(PictureChoice.read(lines, 1));
    }

    /** Exports {@link PageGossip#turnAt} to the page's script. */
    @JSExport
    public static boolean turn(double wallMicros, boolean reducesMotion) {
        return picture().gossip().turnAt((long) wallMicros, reducesMotion);
    }

    /** Exports {@link PagePicture#click} to the page's script. */
    @JSExport
    public static String click(double x, double y, String language) {
        return picture().click(x, y, locale(language));
    }

    /**
     * The part of the address that the simulator keeps, as JSON. To open it again, pass {@code run} to {@link #open}, {@code moves} to {@link #repeat},
     * {@code at} to {@link #seek}, {@code shown} to {@link #show} and {@code picture} to {@link #choose}.
     */
    @JSExport
    public static String address() {
        return new JsonText()
                .begin('{')
                .put("picture", picture().gossip().choice().text())
                .put("at", (long) now())
                .put("shown", player().place())
                .put("moves", PageMove.write(lab().moves()))
                .put("run", ScenarioText.line(lab().scenario()))
                .end('}')
                .toString();
    }

    /** Takes moves, which are made again as time goes by. */
    @JSExport
    public static void repeat(String moves) {
        lab().repeat(PageMove.read(moves));
    }

    /** Exports {@link PagePlayer#show} to the page's script. */
    @JSExport
    public static void show(String place) {
        player().show(place);
    }

    /** Makes a moment the present, and discards all later events. */
    @JSExport
    public static void forkAt(double at) {
        lab().forkAt(clock(at));
        player().seek(Long.MAX_VALUE);
    }

    /** When the first event of the scenario happens; 0 if it has none. */
    @JSExport
    public static double firstEvent() {
        return lab().firstScheduledMicros() - lab().startMicros();
    }

    @JSExport
    public static String events() {
        return lab().events();
    }

    /** The seed and all moves, in one line. */
    @JSExport
    public static String scenario() {
        return ScenarioText.line(lab().deployment().scenario());
    }

    /**
     * A localized message. {@code facts} holds its arguments, separated by line breaks.
     *
     * @param bundle {@code Page} for the page's own texts, or else {@code Lesson}, {@code Topology} or {@code Timeline} of the window
     */
    @JSExport
    public static String text(String bundle, String key, String language, String facts) {
        Class<?> owner = switch (bundle) {
            case "Lesson" -> ExperimentWords.class;
            case "Topology" -> ClientLine.class;
            case "Timeline" -> Phase.class;
            default -> BrowserPage.class;
        };
        return Messages.of(owner, bundle, locale(language)).get(key, (Object[]) facts.split("\n", -1));
    }

    /** The hash by which two runs are compared, as {@code clusterarium sim replay} prints it. */
    @JSExport
    public static String trace(String scenario, double seconds) {
        return VirtualRun.trace(ScenarioText.read(scenario), (long) (seconds * SECOND));
    }

    private static Locale locale(String language) {
        return language.equals("zh") ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
    }

    private static long clock(double at) {
        return lab().startMicros() + (long) at;
    }

    private static PageLab lab() {
        return OPEN.getFirst().lab();
    }

    private static PagePlayer player() {
        return OPEN.getFirst().player();
    }

    private static PagePicture picture() {
        return OPEN.getFirst().picture();
    }

    private static PageLesson lesson() {
        return OPEN.getFirst().lesson();
    }

    private static PageWords words(String language) {
        return OPEN.getFirst()
                .words()
                .computeIfAbsent(locale(language), locale -> new PageWords(lab(), player(), locale));
    }
}
