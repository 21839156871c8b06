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

    /** Keeps a line, and forgets where the person was. */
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

    /** @param shown stays if there is no earlier line */
    public String earlier(String shown) {
        if (at == lines.size()) {
            begun = shown;
        }
        at = Math.max(0, at - 1);
        return lines.isEmpty() ? shown : lines.get(at);
    }

    /** At the end comes the line that was begun. */
    public String later(String shown) {
        if (at == lines.size()) {
            return shown;
        }
        at++;
        return at == lines.size() ? begun : lines.get(at);
    }
}
