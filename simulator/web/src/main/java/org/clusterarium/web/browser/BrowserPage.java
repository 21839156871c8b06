package org.clusterarium.web.browser;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.lesson.KeyClient;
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
        OPEN.getFirst().picture().faultOf(id).ifPresent(fault -> {
            player().prepareMove();
            lab().deployment().inject(fault);
        });
    }

    /** Lets the client send a line such as {@code SET cart 3}; false if the client does not accept the line. */
    @JSExport
    public static boolean send(String line) {
        if (!KeyClient.accepts(line)) {
            return false;
        }
        player().prepareMove();
        KeyClient.send(lab().deployment(), line);
        return true;
    }

    /** Exports {@link PagePicture#still} to the page's script. Sizes are pixels. */
    @JSExport
    public static String still(double width, double height, String language, boolean hasButtons, boolean isExact) {
        return OPEN.getFirst()
                .picture()
                .still(new Viewport(width, height, locale(language), hasButtons, false), isExact);
    }

    /** Exports {@link PagePicture#motion} to the page's script. */
    @JSExport
    public static String motion(boolean reducesMotion) {
        return OPEN.getFirst().picture().motion(reducesMotion);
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

    /** Begins an experiment in the present, written as in lessons; returns its number. */
    @JSExport
    public static int begin(String text) {
        player().seek(Long.MAX_VALUE);
        return lesson().begin(text);
    }

    /** Goes on with an experiment that waits for something. */
    @JSExport
    public static void skip(int number) {
        lesson().skip(number);
    }

    /** Exports {@link PageLesson#experiment} to the page's script. */
    @JSExport
    public static String experiment(int number, String language) {
        return lesson().experiment(number, locale(language));
    }

    /** Exports {@link PageLesson#commands} to the page's script. */
    @JSExport
    public static String commands(String text) {
        return lesson().commands(text);
    }

    /** Exports {@link PageLesson#challenge} to the page's script. */
    @JSExport
    public static String challenge(String text, double since, String language) {
        return lesson().challenge(text, clock(since), locale(language));
    }

    /** Exports {@link PageLesson#follow} to the page's script. */
    @JSExport
    public static void follow(String replica, String master) {
        player().prepareMove();
        lesson().follow(replica, master);
    }

    /** Exports {@link PageLesson#judge} to the page's script. */
    @JSExport
    public static String judge(String text, double since, String language) {
        return lesson().judge(text, clock(since), locale(language));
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

    private static PageLesson lesson() {
        return OPEN.getFirst().lesson();
    }

    private static PageWords words(String language) {
        return OPEN.getFirst()
                .words()
                .computeIfAbsent(locale(language), locale -> new PageWords(lab(), player(), locale));
    }
}
