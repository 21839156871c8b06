package org.clusterarium.web.browser;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.words.Messages;
import org.teavm.jso.JSExport;

/** What the script of a page may call. Times are microseconds since the page was opened. */
public final class BrowserPage {
    private static final double SECOND = 1e6;
    /** Holds the lab that is open. */
    private static final List<PageLab> OPEN = new ArrayList<>();

    /** Those of a lesson, in the order in which they were begun. */
    private static final List<PageExperiment> EXPERIMENTS = new ArrayList<>();

    private BrowserPage() {}

    public static void main(String[] arguments) {}

    /** Forms the lab of a scenario; the one before is forgotten. */
    @JSExport
    public static void open(String scenario) {
        PageLab lab = new PageLab(scenario);
        OPEN.clear();
        EXPERIMENTS.clear();
        OPEN.add(lab);
    }

    @JSExport
    public static double now() {
        return lab().now();
    }

    /** Lets time go by, at most until something happens; returns the moment. */
    @JSExport
    public static double run(double micros) {
        lab().run((long) micros);
        return now();
    }

    /** How long a node waits for an answer. */
    @JSExport
    public static double timeout() {
        return lab().timeoutMicros();
    }

    /** When the last thing happens that the scenario has in store. */
    @JSExport
    public static double planned() {
        return lab().plannedMicros();
    }

    /** Grows with everything that happens, but for messages. */
    @JSExport
    public static double turns() {
        return lab().turns();
    }

    /** @param what {@code kill}, {@code boot}, or {@code cut}, which also connects a host that is cut off */
    @JSExport
    public static void act(String what, String host, double at) {
        lab().act(what, host, (long) at);
    }

    /** Begins an experiment, written as in lessons; returns its number. */
    @JSExport
    public static int begin(String text) {
        EXPERIMENTS.add(lab().begin(text));
        return EXPERIMENTS.size() - 1;
    }

    /** Goes on with an experiment that waits for something. */
    @JSExport
    public static void skip(int number) {
        EXPERIMENTS.get(number).skip();
    }

    /** What an experiment waits for, has printed and has led to, as JSON. */
    @JSExport
    public static String experiment(int number, String language, boolean isAsking) {
        return EXPERIMENTS.get(number).json(locale(language), isAsking);
    }

    /** The commands of an experiment, as JSON. */
    @JSExport
    public static String commands(String text) {
        return lab().commands(text);
    }

    /** What happens at a moment and what it waits for, as JSON. */
    @JSExport
    public static String sentence(double at, String language) {
        return lab().sentence((long) at, locale(language));
    }

    /** Hosts and nodes as JSON. */
    @JSExport
    public static String picture(double at) {
        return lab().picture((long) at);
    }

    /** All steps as JSON. */
    @JSExport
    public static String story(String language) {
        return lab().story(locale(language));
    }

    @JSExport
    public static String messages(double from, double to) {
        return lab().messages((long) from, (long) to);
    }

    @JSExport
    public static String events() {
        return lab().events();
    }

    @JSExport
    public static String scenario() {
        return lab().scenario();
    }

    /** A text of the page itself, whose facts are separated by line breaks. */
    @JSExport
    public static String text(String key, String language, String facts) {
        return Messages.of(BrowserPage.class, "Page", locale(language)).get(key, (Object[]) facts.split("\n", -1));
    }

    /** The same for the texts around a lesson, which are those of the window. */
    @JSExport
    public static String lessonText(String key, String language, String facts) {
        return Messages.of(ExperimentWords.class, "Lesson", locale(language))
                .get(key, (Object[]) facts.split("\n", -1));
    }

    /** The hash by which two runs are compared, as {@code clusterarium sim replay} prints it. */
    @JSExport
    public static String trace(String scenario, double seconds) {
        return VirtualRun.trace(ScenarioText.read(scenario), (long) (seconds * SECOND));
    }

    private static Locale locale(String language) {
        return language.equals("zh") ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
    }

    private static PageLab lab() {
        return OPEN.getFirst();
    }
}
