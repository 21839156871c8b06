package org.clusterarium.views.report;

import java.util.List;

/** A part of a report. All texts are plain and may come from servers: each {@link ReportFormat} escapes them. */
public sealed interface Block {
    /** @param level 1 for the title, down to 3 */
    record Heading(int level, String text) implements Block {}

    /** The sentence that a reader sees first. */
    record Answer(String text) implements Block {}

    record Paragraph(String text) implements Block {}

    /** @param rows each as long as the head */
    record Grid(List<String> head, List<List<String>> rows) implements Block {}

    /**
     * A chart.
     *
     * @param svg made by this program, with all texts escaped
     * @param figures the same in numbers, for formats without pictures
     */
    record Figure(String svg, Grid figures) implements Block {}

    /** @param html a self-contained web page made by this program */
    record Page(String title, String html) implements Block {}
}
