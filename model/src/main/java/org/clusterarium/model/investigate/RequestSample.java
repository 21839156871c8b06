package org.clusterarium.model.investigate;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeCommand;

/**
 * Counts the requests per key in MONITOR output. That output contains all data that clients send, so only key names and client addresses are kept. Accepts the bytes
 * in pieces of any size.
 */
public final class RequestSample {
    /** Longer names are cut. */
    private static final int MAX_LENGTH = 1_024;
    /** Further arguments are ignored. */
    private static final int MAX_ARGUMENTS = 1_024;

    private static final int HEX = 16;
    private static final String ESCAPES = "nrtab";
    private static final String ESCAPED = "\n\r\t\u0007\b";

    private final KeyPositions keyPositions;
    private final int maxCommands;
    private final Map<String, Map<String, Integer>> keys = new HashMap<>();
    private int commands;
    private double firstCommandSeconds;
    private double lastCommandSeconds;

    /** What stands before the arguments: time, database and client. */
    private final StringBuilder head = new StringBuilder();

    private final List<String> words = new ArrayList<>();
    private final ByteArrayOutputStream word = new ByteArrayOutputStream();
    private boolean isInWord;
    /** The beginning of an escape sequence; empty outside. */
    private final StringBuilder escape = new StringBuilder();

    /** @param maxCommands number of commands at which the sample is complete */
    public RequestSample(KeyPositions keyPositions, int maxCommands) {
        this.keyPositions = keyPositions;
        this.maxCommands = maxCommands;
    }

    /** Parses the next bytes; returns whether the sample needs more. */
    public boolean feed(byte[] bytes, int length) {
        for (int i = 0; i < length && commands < maxCommands; i++) {
            feed((char) (bytes[i] & 0xff));
        }
        return commands < maxCommands;
    }

    private void feed(char next) {
        if (next == '\n') {
            endLine();
        } else if (!isInWord) {
            isInWord = next == '"';
            if (!isInWord && words.isEmpty() && head.length() < MAX_LENGTH) {
                head.append(next);
            }
        } else if (!escape.isEmpty() || next == '\\') {
            escape.append(next);
            unescape();
        } else if (next == '"') {
            endWord();
        } else {
            append(next);
        }
    }

    /** Decodes an escape sequence as the servers' {@code sdscatrepr} writes it. */
    private void unescape() {
        if (escape.length() < 2) {
            return;
        }
        char kind = escape.charAt(1);
        if (kind == 'x' && escape.length() < 4) {
            return;
        }
        int known = ESCAPES.indexOf(kind);
        append(
                kind == 'x'
                        ? (char) (HEX * Character.digit(escape.charAt(2), HEX) + Character.digit(escape.charAt(3), HEX))
                        : known < 0 ? kind : ESCAPED.charAt(known));
        escape.setLength(0);
    }

    private void append(char next) {
        if (word.size() < MAX_LENGTH) {
            word.write(next);
        }
    }

    private void endWord() {
        if (words.size() < MAX_ARGUMENTS) {
            words.add(word.toString(StandardCharsets.UTF_8) + (word.size() < MAX_LENGTH ? "" : "…"));
        }
        word.reset();
        isInWord = false;
    }

    private void endLine() {
        int bracket = head.indexOf("[");
        int space = head.indexOf(" ", Math.max(0, bracket));
        int end = head.lastIndexOf("]");
        // skip commands that a script runs: its keys are already counted as arguments of EVAL
        if (!words.isEmpty()
                && bracket > 0
                && end > space
                && !head.substring(space + 1, end).equals("lua")) {
            count(head.substring(space + 1, end));
            String time = head.substring(1, bracket).strip();
            lastCommandSeconds = time.matches("[0-9.]{1,20}") ? Double.parseDouble(time) : lastCommandSeconds;
            firstCommandSeconds = firstCommandSeconds == 0 ? lastCommandSeconds : firstCommandSeconds;
        }
        head.setLength(0);
        words.clear();
        word.reset();
        escape.setLength(0);
        isInWord = false;
    }

    private void count(String client) {
        commands++;
        if (words.getFirst().isEmpty()) {
            return;
        }
        NodeCommand command =
                NodeCommand.of(words.getFirst(), words.stream().skip(1).limit(1).toArray(String[]::new));
        keyPositions
                .in(command.words(), words)
                .forEach(place -> keys.computeIfAbsent(words.get(place), key -> new HashMap<>())
                        .merge(client, 1, Integer::sum));
    }

    /** The number of commands that clients have sent, with and without keys. */
    int commands() {
        return commands;
    }

    /** @param listened how long MONITOR could run, in seconds */
    double seconds(double listened) {
        return commands < maxCommands ? listened : lastCommandSeconds - firstCommandSeconds;
    }

    /** How often each client has requested each key. */
    Map<String, Map<String, Integer>> keys() {
        return keys;
    }
}
