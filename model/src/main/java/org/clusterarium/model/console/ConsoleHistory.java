package org.clusterarium.model.console;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.text.QuotedWords;

/** Lines that were typed before, in memory only. A line with a password is never kept. */
public final class ConsoleHistory {
    private static final int MAX = 500;

    private final List<String> lines = new ArrayList<>();
    private int at;
    private String begun = "";

    /** Adds a line and moves the cursor to the end of the history. */
    public void add(String line) {
        boolean isAgain = !lines.isEmpty() && lines.getLast().equals(line);
        if (!isAgain && SecretParameters.in(QuotedWords.of(line)).isEmpty()) {
            lines.add(line);
        }
        if (lines.size() > MAX) {
            lines.removeFirst();
        }
        at = lines.size();
    }

    /**
     * Moves to the previous line and returns it.
     *
     * @param shown the current input; returned if the history is empty
     */
    public String earlier(String shown) {
        if (at == lines.size()) {
            begun = shown;
        }
        at = Math.max(0, at - 1);
        return lines.isEmpty() ? shown : lines.get(at);
    }

    /** Moves to the next line and returns it. After the newest line, returns the input that the user had started. */
    public String later(String shown) {
        if (at == lines.size()) {
            return shown;
        }
        at++;
        return at == lines.size() ? begun : lines.get(at);
    }
}
