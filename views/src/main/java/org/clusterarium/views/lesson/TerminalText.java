package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens the commands of an experiment and their output, so that they fit the column of a lesson. */
public final class TerminalText {
    private static final int MAX_LINES = 20;
    private static final Pattern FOR_ONE_SERVER =
            Pattern.compile("(\\S+(?: -c)?) -h (\\S+) -p (\\S+)((?: -a \\S+)?) ([^-].*)");
    /** A line of CLUSTER NODES. The groups are the start of the id, the address, the flags and the slots. */
    private static final Pattern NODE =
            Pattern.compile("([0-9a-f]{4})[0-9a-f]{36} (\\S*?)@\\S+ (\\S+) \\S+ \\d+ \\d+ \\d+ (?:dis)?connected(.*)");

    private TerminalText() {}

    /** The commands, each behind a prompt. If a command has the options of the one before, it gets the prompt of {@code redis-cli}, which names the server. */
    public static List<String> commands(List<String> lines) {
        List<String> shown = new ArrayList<>();
        String earlierOptions = "";
        for (String line : lines) {
            Matcher parts = FOR_ONE_SERVER.matcher(line);
            String options = parts.matches() ? parts.group(1) + parts.group(4) : "";
            boolean repeats = !options.isEmpty() && options.equals(earlierOptions);
            shown.add(repeats ? parts.group(2) + ":" + parts.group(3) + "> " + parts.group(5) : "$ " + line);
            earlierOptions = options;
        }
        return shown;
    }

    /** What a command has printed. Dots stand for what is left out. */
    public static String output(String printed) {
        List<String> lines = printed.lines().map(TerminalText::shortNode).toList();
        // the last line says how it ended
        return lines.size() <= MAX_LINES
                ? String.join("\n", lines)
                : String.join("\n", lines.subList(0, MAX_LINES - 1)) + "\n…\n" + lines.getLast();
    }

    private static String shortNode(String line) {
        Matcher node = NODE.matcher(line);
        return node.matches()
                ? node.group(1) + "… " + node.group(2) + " " + node.group(3) + " …" + node.group(4)
                : line;
    }
}
