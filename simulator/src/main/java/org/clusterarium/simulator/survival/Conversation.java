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
    private static final Set<String> NOTHING = Set.of("$-1", "*-1", "_");

    private final String server;
    private final CommandTable table;
    private final RequestDecoder requests = new RequestDecoder();
    private final ReplyHeads replies = new ReplyHeads();
    private final Deque<Sent> waiting = new ArrayDeque<>();
    private final List<Call> transaction = new ArrayList<>();
    private boolean isResp3;
    /** Replies no longer follow commands one by one. */
    private boolean isListener;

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

    /** The application has sent these bytes. */
    public void sent(byte[] bytes, int length, long nowMillis) {
        requests.feed(bytes, 0, length);
        for (byte[][] words : requests.drain()) {
            NodeCommand command =
                    words[0].length == 0 ? NodeCommand.of("?") : NodeCommand.ofBytes(Arrays.asList(words));
            boolean subscribes = command.name().endsWith("SUBSCRIBE");
            if (command.name().equals("HELLO") && words.length > 1) {
                isResp3 = command.text(1).equals("3");
            }
            isListener |= (subscribes && !isResp3)
                    || command.name().equals("MONITOR")
                    || command.words().equals("CLIENT REPLY");
            if (!subscribes && !isListener) {
                waiting.add(new Sent(Call.of(command, table), nowMillis));
            }
        }
    }

    /** The server has sent these bytes. Commands of a transaction count when EXEC succeeds. */
    public List<Exchange> received(byte[] bytes, int length) {
        List<Exchange> done = new ArrayList<>();
        for (String head : replies.feed(bytes, length)) {
            Sent sent = head.startsWith(">") ? null : waiting.poll();
            if (sent == null) {
                continue;
            }
            if (head.equals("+QUEUED")) {
                transaction.add(sent.call());
                continue;
            }
            String error = head.startsWith("-") ? head.substring(1) : "";
            boolean isCarriedOut = error.isEmpty() && !NOTHING.contains(head);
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
}
