package org.clusterarium.views.report;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.model.text.PlainText;

/** The file format of a report. */
public enum ReportFormat {
    /** One file that needs no network, with charts and the replay. */
    HTML,
    /** A report for tickets and wikis: figures instead of charts, and no replay. */
    MARKDOWN;

    /** The HTML skeleton. Its security policy forbids loading anything, but allows scripts, because the replay in the iframe inherits it. */
    private static final String HTML_TEMPLATE = """
            <!doctype html>
            <html lang="%s">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; style-src 'unsafe-inline'">
            <title>%s</title>
            <style>
            %s</style>
            </head>
            <body>
            %s
            </body>
            </html>
            """;

    /** What Markdown could take for markup within a line. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*_\\[\\]<>|#&~@$]|:(?=//)|(?<=www)\\.|^[-+=]");

    /** The whole file. The first block is its title. */
    public String write(List<Block> blocks, Locale language) {
        if (this == MARKDOWN) {
            return blocks.stream().map(ReportFormat::markdown).collect(Collectors.joining("\n\n", "", "\n"));
        }
        return HTML_TEMPLATE.formatted(
                language.toLanguageTag(),
                blocks.getFirst() instanceof Block.Heading title ? html(title.text()) : "",
                ReportStyle.css(),
                blocks.stream().map(ReportFormat::html).collect(Collectors.joining("\n")));
    }

    private static String html(Block block) {
        return switch (block) {
            case Block.Heading heading -> element("h" + heading.level(), heading.text());
            case Block.Answer answer -> "<p class=\"answer\">" + html(answer.text()) + "</p>";
            case Block.Paragraph paragraph -> element("p", paragraph.text());
            case Block.Grid grid ->
                grid.rows().stream()
                        .map(row -> row("td", row))
                        .collect(Collectors.joining("", "<table>\n" + row("th", grid.head()), "</table>"));
            case Block.Figure figure -> figure.svg();
            case Block.Page page ->
                "<iframe sandbox=\"allow-scripts\" title=\"" + html(page.title()) + "\" srcdoc=\""
                        + escaped(page.html()) + "\"></iframe>";
        };
    }

    private static String row(String tag, List<String> cells) {
        return cells.stream().map(cell -> element(tag, cell)).collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    private static String element(String tag, String text) {
        return "<" + tag + ">" + html(text) + "</" + tag + ">";
    }

    /** A text for an element, or for an attribute in double quotes. */
    static String html(String text) {
        return escaped(PlainText.line(text));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private static String markdown(Block block) {
        return switch (block) {
            case Block.Heading heading -> "#".repeat(heading.level()) + " " + markdown(heading.text());
            case Block.Answer answer -> "**" + markdown(answer.text()) + "**";
            case Block.Paragraph paragraph -> markdown(paragraph.text());
            case Block.Grid grid ->
                line(grid.head()) + "\n" + "|---".repeat(grid.head().size()) + "|"
                        + grid.rows().stream().map(row -> "\n" + line(row)).collect(Collectors.joining());
            case Block.Figure figure -> markdown(figure.figures());
            case Block.Page page -> markdown(page.title());
        };
    }

    private static String line(List<String> cells) {
        return cells.stream().map(ReportFormat::markdown).collect(Collectors.joining(" | ", "| ", " |"));
    }

    private static String markdown(String text) {
        return MARKUP.matcher(PlainText.line(text)).replaceAll("\\\\$0");
    }
}
