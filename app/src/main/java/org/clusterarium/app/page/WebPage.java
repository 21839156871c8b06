package org.clusterarium.app.page;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;

/** A page that simulates a scenario in the browser, in one file that needs no network. */
public final class WebPage {
    private static final String FOLDER = "clusterarium-page/";
    private static final String LESSONS_LINK = "<a id=\"lessons\"";
    private static final Pattern SCENARIO =
            Pattern.compile("(<script type=\"text/plain\" id=\"scenario\">)[^<]*(</script>)");

    private WebPage() {}

    /** How the simulator is compiled. */
    public enum Kind {
        /** WebAssembly: fast. For current versions of Chromium, Edge and Firefox. */
        WASM,
        /** Ten times slower. For browsers that refuse WebAssembly. */
        JAVASCRIPT
    }

    /**
     * The content of the HTML file that simulates this scenario.
     *
     * @throws IOException if this build of the program has no pages; the message is for people
     */
    public static byte[] of(Scenario scenario, Kind kind) throws IOException {
        String name = FOLDER + kind.name().toLowerCase(Locale.ROOT) + ".html";
        try (InputStream in = WebPage.class.getClassLoader().getResourceAsStream(name)) {
            if (in == null) {
                throw new IOException(
                        kind == Kind.WASM
                                ? "This build has no web page: it was built with -Dquick or -Prun. "
                                        + "Add -Dpage.compile=true to the build, or use a package."
                                : "This build has no web page in JavaScript. Build with -Prelease, or use a package.");
            }
            String page = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            // the reader of scenarios knows this escape
            String text = ScenarioText.write(scenario).replace("<", "%3c");
            return SCENARIO.matcher(page)
                    .replaceFirst("$1" + Matcher.quoteReplacement(text) + "$2")
                    .getBytes(StandardCharsets.UTF_8);
        }
    }

    /** Links a page to the lessons in the folder {@code lessons} beside its file, if they are there and it links to no others. */
    public static byte[] withLessonsBeside(Path file, byte[] page) {
        String list = "lessons/" + LessonGallery.file(Locale.ENGLISH);
        String html = new String(page, StandardCharsets.UTF_8);
        if (html.contains(LESSONS_LINK) || !Files.exists(file.toAbsolutePath().resolveSibling(list))) {
            return page;
        }
        return html.replace("<nav>", "<nav>" + LESSONS_LINK + " href=\"" + list + "\" data-text=\"lessons\"></a>")
                .getBytes(StandardCharsets.UTF_8);
    }
}
