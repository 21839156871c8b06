package org.clusterarium.views.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.views.theme.Token;

/** The style sheet of a report, in the colours of the window's two themes. */
final class ReportStyle {
    private static final Pattern COLOUR = Pattern.compile("-cl-[a-z0-9-]+: *#\\p{XDigit}+;");

    private ReportStyle() {}

    static String css() {
        return ":root{" + colours("light") + "}\n@media screen and (prefers-color-scheme:dark){:root{" + colours("dark")
                + "}}\n" + read(ReportStyle.class, "report-page.txt");
    }

    /** The colour of a token as a value of CSS. */
    static String of(Token token) {
        return "var(-" + token.cssName() + ")";
    }

    private static String colours(String theme) {
        return COLOUR.matcher(read(Token.class, "tokens-" + theme + ".css"))
                .results()
                .map(found -> "-" + found.group())
                .collect(Collectors.joining());
    }

    private static String read(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
