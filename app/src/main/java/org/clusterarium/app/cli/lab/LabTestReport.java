package org.clusterarium.app.cli.lab;

import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.model.text.PlainText;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.simulator.survival.Explanation;
import org.clusterarium.simulator.survival.Limits;
import org.clusterarium.simulator.survival.Outcome;
import org.clusterarium.simulator.survival.Play;

/**
 * The result of {@code lab test}, as JSON and as JUnit XML.
 *
 * @param servers such as {@code Valkey 9.1.2}
 * @param problem why the test ended before its last fault
 */
record LabTestReport(
        LabTestOptions options, Limits limits, String servers, List<Outcome> outcomes, Optional<String> problem) {
    private static final int MAX_LISTED_WRITES = 10_000;

    List<String> violations(Outcome outcome) {
        return limits.violations(outcome);
    }

    private long failures() {
        return outcomes.stream()
                .filter(outcome -> !violations(outcome).isEmpty())
                .count();
    }

    boolean isPassed() {
        return failures() == 0 && problem.isEmpty();
    }

    /** Returns the headline of the report: how many faults the application passed, and how many writes it lost. */
    String answer() {
        long lost =
                outcomes.stream().mapToLong(outcome -> outcome.lost().size()).sum();
        String losses = outcomes.stream().noneMatch(Outcome::hasWritten)
                ? "It never wrote, so the test could not find lost writes."
                : "It lost " + Explanation.counted(lost, "acknowledged write") + ".";
        return "The application passed " + (outcomes.size() - failures()) + " of "
                + Counted.of(outcomes.size(), "fault") + ". " + losses
                + (problem.isPresent() ? " The test ended early." : "");
    }

    /** One test case for each fault. */
    String junitXml() throws XMLStreamException {
        StringWriter text = new StringWriter();
        XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
        xml.writeStartDocument("UTF-8", "1.0");
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", "clusterarium lab test");
        xml.writeAttribute(
                "tests", String.valueOf(outcomes.size() + problem.stream().count()));
        xml.writeAttribute("failures", String.valueOf(failures()));
        xml.writeAttribute("errors", String.valueOf(problem.stream().count()));
        for (Outcome outcome : outcomes) {
            Play play = outcome.play();
            startCase(xml, play.fault().id(), play.times().end() - play.times().start());
            String story = outcome.summary() + "\n" + String.join("\n", outcome.why());
            if (violations(outcome).isEmpty()) {
                xml.writeStartElement("system-out");
            } else {
                xml.writeStartElement("failure");
                xml.writeAttribute("message", String.join(" ", violations(outcome)));
            }
            endCase(xml, story);
        }
        if (problem.isPresent()) {
            startCase(xml, "remaining-faults", 0);
            xml.writeStartElement("error");
            endCase(xml, problem.get());
        }
        xml.writeEndDocument();
        return text + "\n";
    }

    private static void startCase(XMLStreamWriter xml, String name, long millis) throws XMLStreamException {
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "clusterarium.lab");
        xml.writeAttribute("name", name);
        xml.writeAttribute("time", String.valueOf(millis / 1e3));
    }

    private static void endCase(XMLStreamWriter xml, String story) throws XMLStreamException {
        xml.writeCharacters(PlainText.lines(story));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    Document document() {
        return new Document(
                isPassed(),
                servers,
                options.hasSentinels(),
                problem,
                outcomes.stream().map(this::fault).toList());
    }

    private Played fault(Outcome outcome) {
        return new Played(
                outcome.play().fault().id(),
                outcome.play().server(),
                outcome.verdict().name(),
                outcome.serversMillis(),
                outcome.outageMillis(),
                outcome.lost().size(),
                violations(outcome),
                outcome.why(),
                outcome.errors(),
                outcome.output(),
                outcome.lost().stream()
                        .limit(MAX_LISTED_WRITES)
                        .map(write -> new LostWrite(write.atMillis(), write.command(), write.key()))
                        .toList());
    }

    record Document(boolean ok, String servers, boolean sentinels, Optional<String> error, List<Played> faults) {}

    record Played(
            String fault,
            String server,
            String verdict,
            long serversMillis,
            long outageMillis,
            int lost,
            List<String> violations,
            List<String> why,
            List<Outcome.Tally> errors,
            List<Outcome.Tally> output,
            List<LostWrite> lostWrites) {}

    record LostWrite(long atMillis, String command, String key) {}
}
