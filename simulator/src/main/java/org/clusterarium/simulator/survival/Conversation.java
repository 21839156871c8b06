package org.clusterarium.simulator.survival;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.clusterarium.embeddednode.resp.RequestDecoder;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.NodeCommand;

/** Listens to one connection of the application, and pairs its commands with their replies. Not safe for several threads. */
public final class Conversation {
    private static final Set<String> NULL_REPLIES = Set.of("$-1", "*-1", "_");

    private final String server;
    private final CommandTable table;
    private final RequestDecoder requests = new RequestDecoder();
    private final ReplyHeads replies = new ReplyHeads();
    private final Deque<Sent> waiting = new ArrayDeque<>();
    private final List<Call> transaction = new ArrayList<>();
    private boolean isResp3;
    /** Set after SUBSCRIBE in RESP2, MONITOR or CLIENT REPLY: replies then no longer match commands one to one. */
    private boolean isUnpaired;

    private record Sent(Call call, long atMillis) {}

    /**
     * A command with its reply.
     *
     * @param error empty if it succeeded
     * @param isChange whether it is a write that the server carried out
     */
    public record Exchange(Call call, long sentMillis, String error, boolean isChange) {}

    /** @param table the commands that the servers know */
    public Conversation(String server, CommandTable table) {
        this.server = server;
        this.table = table;
        requests.authenticated(true);
    }

    /** Parses bytes that the application has sent. */
    public void sent(byte[] bytes, int length, long nowMillis) {
        requests.feed(bytes, 0, length);
        for (byte[][] words : requests.drain()) {
            NodeCommand command =
                    words[0].length == 0 ? NodeCommand.of("?") : NodeCommand.ofBytes(Arrays.asList(words));
            boolean subscribes = command.name().endsWith("SUBSCRIBE");
            if (command.name().equals("HELLO") && words.length > 1) {
                isResp3 = command.text(1).equals("3");
            }
            isUnpaired |= (subscribes && !isResp3)
                    || command.name().equals("MONITOR")
                    || command.words().equals("CLIENT REPLY");
            if (!subscribes && !isUnpaired) {
                waiting.add(new Sent(Call.of(command, table), nowMillis));
            }
        }
    }

    /** Parses bytes from the server and returns the completed exchanges. Commands of a transaction count when EXEC succeeds. */
    public List<Exchange> received(byte[] bytes, int length) {
        List<Exchange> done = new ArrayList<>();
        for (String head : replies.feed(bytes, length)) {
            boolean isPush = head.startsWith(">");
            Sent sent = isPush ? null : waiting.poll();
            if (sent == null) {
                continue;
            }
            if (head.equals("+QUEUED")) {
                transaction.add(sent.call());
                continue;
            }
            String error = head.startsWith("-") ? head.substring(1) : "";
            boolean isCarriedOut = error.isEmpty() && !NULL_REPLIES.contains(head);
            List<Call> calls = new ArrayList<>(List.of(sent.call()));
            if (sent.call().name().equals("EXEC") && isCarriedOut) {
                calls.addAll(transaction);
            }
            if (sent.call().name().equals("EXEC") || sent.call().name().equals("DISCARD")) {
                transaction.clear();
            }
            calls.forEach(call -> done.add(
                    new Exchange(call, sent.atMillis(), error, isCarriedOut && call.kind() == Call.Kind.WRITE)));
        }
        return done;
    }

    /** The connection has ended. */
    public Sighting.Hangup ended(Sighting.Cause cause, long nowMillis) {
        long since = waiting.isEmpty() ? nowMillis : waiting.getFirst().atMillis();
        return new Sighting.Hangup(nowMillis, since, server, cause, waiting.size());
    }

    /** Finds the first line of each reply in a stream of RESP2 or RESP3, such as {@code +OK} or {@code *3}. It skips the rest, so replies can have any size. */
    static final class ReplyHeads {
        private static final int LONGEST_LINE = 300;

        private final StringBuilder line = new StringBuilder();
        /** How many items each open aggregate still has, the innermost first. */
        private final Deque<Long> openAggregates = new ArrayDeque<>();

        private String head = "";
        private long bulkBytes;

        /** Returns the heads of the replies that end in these bytes. */
        List<String> feed(byte[] bytes, int length) {
            List<String> heads = new ArrayList<>();
            int at = 0;
            while (at < length) {
                boolean isItemDone;
                if (bulkBytes > 0) {
                    int skipped = (int) Math.min(bulkBytes, length - at);
                    at += skipped;
                    bulkBytes -= skipped;
                    isItemDone = bulkBytes == 0;
                } else {
                    isItemDone = take((char) (bytes[at++] & 0xff));
                }
                if (isItemDone && countItem()) {
                    heads.add(head);
                }
            }
            return heads;
        }

        /** Consumes one character of a header line; returns whether it ends an item. */
        private boolean take(char letter) {
            if (letter != '\n') {
                if (letter != '\r' && line.length() < LONGEST_LINE) {
                    line.append(letter);
                }
                return false;
            }
            String text = line.toString();
            line.setLength(0);
            if (openAggregates.isEmpty()) {
                head = text;
            }
            char type = text.isEmpty() ? ' ' : text.charAt(0);
            boolean hasSize = "$=!*~>%".indexOf(type) >= 0;
            boolean isBulk = "$=!".indexOf(type) >= 0;
            long size = hasSize ? Long.parseLong(text.substring(1)) : -1;
            if (size >= 0 && isBulk) {
                bulkBytes = size + 2;
            } else if (size > 0) {
                openAggregates.push(type == '%' ? 2 * size : size);
            } else {
                return true;
            }
            return false;
        }

        /** Counts a finished item in the open aggregates; returns whether the whole reply is complete. */
        private boolean countItem() {
            while (!openAggregates.isEmpty()) {
                long left = openAggregates.pop() - 1;
                if (left > 0) {
                    openAggregates.push(left);
                    return false;
                }
            }
            return true;
        }
    }
}
