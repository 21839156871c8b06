package org.clusterarium.views.theme;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Collectors;

/** The colours of the window for web pages. */
public final class WebColours {
    private WebColours() {}

    /** Rules of CSS that define {@code --cl-text} and all others. They follow the reader's system, unless the root has the class {@code dark} or {@code light}. */
    public static String css() {
        String light = variables("light");
        return ":root{" + variables("dark") + "}\n:root.light{" + light
                + "}\n@media (prefers-color-scheme: light){:root:not(.dark){" + light + "}}\n";
    }

    private static String variables(String theme) {
        String name = "tokens-" + theme + ".css";
        try (InputStream file = Objects.requireNonNull(WebColours.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("-cl-"))
                    .collect(Collectors.joining("-", "color-scheme:" + theme + ";-", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
