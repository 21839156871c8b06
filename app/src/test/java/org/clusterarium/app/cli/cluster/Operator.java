package org.clusterarium.app.cli.cluster;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.clusterarium.testservers.Await;

/** A person at the terminal: reads each question, works on servers, and types a line. */
final class Operator extends InputStream {
    /** An answer that is none: the terminal is closed. */
    static final String LEAVES = "leaves";

    private final Supplier<String> terminal;
    private final UnaryOperator<String> work;
    private final List<String> questions = new ArrayList<>();
    private byte[] line = new byte[0];
    private int next;

    /**
     * @param terminal all that was written so far
     * @param work does what a question asks for, and returns the answer
     */
    Operator(Supplier<String> terminal, UnaryOperator<String> work) {
        this.terminal = terminal;
        this.work = work;
    }

    /** What was asked, in order. */
    List<String> questions() {
        return questions;
    }

    @Override
    public int read() {
        if (next == line.length) {
            try {
                Await.until("a question is asked", () -> asked().size() > questions.size());
            } catch (AssertionError nobodyAsks) {
                return -1;
            }
            String question = asked().get(questions.size());
            questions.add(question);
            String answer = answer(question);
            if (answer.equals(LEAVES)) {
                return -1;
            }
            line = (answer + "\n").getBytes(StandardCharsets.UTF_8);
            next = 0;
        }
        return line[next++];
    }

    /** Work that fails closes the terminal. Otherwise the program would wait for ever, and the test with it. */
    private String answer(String question) {
        try {
            return work.apply(question);
        } catch (AssertionError | RuntimeException failure) {
            questions.add("The operator failed: " + failure);
            return LEAVES;
        }
    }

    /** A line at a time, as a terminal gives it: the next question is not there yet. */
    @Override
    public int read(byte[] into, int offset, int length) {
        int first = read();
        if (first < 0) {
            return first;
        }
        into[offset] = (byte) first;
        int count = 1;
        while (count < length && next < line.length) {
            into[offset + count++] = line[next++];
        }
        return count;
    }

    private List<String> asked() {
        return terminal.get()
                .lines()
                .filter(line -> line.contains("press Enter") || line.contains("type yes"))
                .toList();
    }
}
