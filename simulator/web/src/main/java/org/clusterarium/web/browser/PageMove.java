package org.clusterarium.web.browser;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.text.LineReader;
import org.clusterarium.model.text.LineWriter;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Something that the reader has done to the lab. A scenario and its moves are the whole run, so the address of a page holds them as text, one on each line:
 * {@code 1500000 fault kill-host host01}.
 *
 * @param atMicros since the page was opened
 * @param details what {@link Kind} says; one line
 */
record PageMove(long atMicros, Kind kind, String details) {
    private static final RecordCodec<Fault> FAULTS = new RecordCodec<>(Fault.class);
    private static final TextLimits LIMITS = new TextLimits(100_000, 2, 0);

    /** Shared links hold these names in lower case. */
    enum Kind {
        /** Injects a fault. */
        FAULT,
        /** The client sends a line. */
        SEND,
        /** A replica follows a master, both by their ids. */
        FOLLOW,
        /** Moves slots: the id of their new master, then the slots. */
        SLOTS,
        /** Begins the experiment of a lesson's page, by the index of that page. */
        BEGIN,
        /** The running experiment skips its wait. */
        SKIP,
        /** The running experiment is given up. A challenge counts its moves from here. */
        STOP,
        /** Has the challenge of a page judged, by the index of that page. */
        CHECK
    }

    /** @throws IllegalArgumentException if a line is no move */
    static List<PageMove> read(String text) {
        return text.lines()
                .map(line -> {
                    String[] words = (line + " ").split(" ", 3);
                    if (words.length < 3) {
                        throw new IllegalArgumentException("This is no move: " + line);
                    }
                    return new PageMove(
                            Long.parseLong(words[0]),
                            Kind.valueOf(words[1].toUpperCase(Locale.ROOT)),
                            words[2].strip());
                })
                .toList();
    }

    static String write(List<PageMove> moves) {
        return moves.stream()
                .map(move ->
                        (move.atMicros + " " + move.kind.name().toLowerCase(Locale.ROOT) + " " + move.details).strip())
                .collect(Collectors.joining("\n"));
    }

    /** The details of a {@link Kind#FAULT}. */
    static String detailsOf(Fault fault) {
        StringBuilder text = new StringBuilder();
        try {
            FAULTS.write(fault, new LineWriter(text, false).begin(""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString().strip();
    }

    /** The details of {@link Kind#SLOTS}. */
    static String detailsOf(SlotSet slots, NodeId target) {
        return slots.ranges().stream()
                .map(range -> range.first() + "-" + range.last())
                .collect(Collectors.joining(",", target.value() + " ", ""));
    }

    Fault fault() {
        try {
            LineReader line = new LineReader("Move", new StringReader(details + "\n"), LIMITS);
            line.nextLine();
            return FAULTS.read(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The node at this place among the details, from 0. */
    NodeId node(int index) {
        return new NodeId(details.split(" ", -1)[index]);
    }

    SlotSet slots() {
        return SlotSet.parse(details.substring(details.indexOf(' ') + 1));
    }

    int page() {
        return Integer.parseInt(details);
    }
}
