package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.clusterarium.model.text.PlainText;
import org.clusterarium.simulator.survival.Explanation;
import org.clusterarium.simulator.survival.Outcome;
import org.clusterarium.simulator.survival.Play;

/**
 * The result of {@code lab test}, as JSON and as JUnit XML.
 *
 * @param servers such as {@code Valkey 9.1.2}
 * @param problem why the test ended before its last fault
 */
record LabTestReport(LabTestJob.Request request, String servers, List<Outcome> outcomes, Optional<String> problem) {
    private static final int MOST_LISTED_WRITES = 10_000;

    List<String> violations(Outcome outcome) {
        return request.limits().violations(outcome);
    }

    private long failures() {
        return outcomes.stream()
                .filter(outcome -> !violations(outcome).isEmpty())
                .count();
    }

    boolean isPassed() {
        return failures() == 0 && problem.isEmpty();
    }

    /** What a reader wants to know first. */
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

    ObjectNode json() {
        ObjectNode json = new ObjectMapper().createObjectNode();
        json.put("ok", isPassed())
                .put("servers", servers)
                .put("sentinels", request.options().hasSentinels());
        problem.ifPresent(text -> json.put("error", text));
        ArrayNode faults = json.putArray("faults");
        outcomes.forEach(outcome -> put(outcome, faults.addObject()));
        return json;
    }

    private void put(Outcome outcome, ObjectNode json) {
        json.put("fault", outcome.play().fault().id())
                .put("server", outcome.play().server())
                .put("verdict", outcome.verdict().name())
                .put("serversMillis", outcome.serversMillis())
                .put("outageMillis", outcome.outageMillis())
                .put("lost", outcome.lost().size());
        violations(outcome).forEach(json.putArray("violations")::add);
        outcome.why().forEach(json.putArray("why")::add);
        put(outcome.errors(), json.putArray("errors"));
        put(outcome.output(), json.putArray("output"));
        ArrayNode writes = json.putArray("lostWrites");
        outcome.lost().stream()
                .limit(MOST_LISTED_WRITES)
                .forEach(write -> writes.addObject()
                        .put("atMillis", write.atMillis())
                        .put("command", write.command())
                        .put("key", write.key()));
    }

    private static void put(List<Outcome.Tally> tallies, ArrayNode json) {
        tallies.forEach(tally -> json.addObject().put("text", tally.text()).put("count", tally.count()));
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
}
