package org.clusterarium.app.engine.operation.step;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Distance;
import org.clusterarium.model.plan.PlanStep;

/** Lists the keys of an import's source. It reads ahead, so that the next keys are known when the last ones have travelled. */
final class ImportScan {
    private final StepIo io;
    private final PlanStep.ImportKeys step;
    private final SequencedMap<ByteBuffer, byte[]> listed = new LinkedHashMap<>();
    private CompletableFuture<List<NodeReply>> ahead = CompletableFuture.completedFuture(List.of());
    /** SCAN repeats keys when the source's table shrinks, and these may not have left yet when the next page is read. */
    private final Set<ByteBuffer> lastTaken = new HashSet<>();

    private String cursor = "0";
    private boolean hasEnded;

    ImportScan(StepIo io, PlanStep.ImportKeys step) {
        this.io = io;
        this.step = step;
    }

    /** Whether all keys were taken. */
    boolean isDone() {
        return hasEnded && listed.isEmpty();
    }

    /** Waits for the pages that were requested. Returns the reply of a source that has withheld one; the next {@link #take} asks for it again. */
    Optional<NodeReply> await() {
        List<NodeReply> pages = io.await(ahead);
        ahead = CompletableFuture.completedFuture(List.of());
        for (NodeReply page : pages) {
            if (!isPage(page)) {
                return Optional.of(page);
            }
            cursor = cursorOf(page);
            hasEnded = cursor.equals("0");
            for (byte[] key : page.items().getLast().texts()) {
                ByteBuffer name = ByteBuffer.wrap(key);
                if (!lastTaken.contains(name)) {
                    listed.put(name, key);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns up to this many of the listed keys, and requests about as many more. Call {@link #await} before each call. */
    List<byte[]> take(int maxKeys) {
        List<byte[]> keys = new ArrayList<>();
        while (keys.size() < maxKeys && !listed.isEmpty()) {
            keys.add(listed.sequencedValues().removeFirst());
        }
        lastTaken.clear();
        keys.forEach(key -> lastTaken.add(ByteBuffer.wrap(key)));
        if (!hasEnded && listed.size() < maxKeys) {
            int pages = Math.ceilDiv(maxKeys, Distance.MAX_SCAN_KEYS);
            ahead = read(cursor, maxKeys / pages, pages, new ArrayList<>());
        }
        return keys;
    }

    private CompletableFuture<List<NodeReply>> read(String from, int count, int pages, List<NodeReply> read) {
        NodeCommand scan = NodeCommand.of("SCAN", from, "COUNT", Integer.toString(count));
        return io.sendIn(step.database(), step.source(), List.of(scan)).thenCompose(replies -> {
            NodeReply page = replies.getFirst();
            read.add(page);
            return read.size() < pages && isPage(page) && !cursorOf(page).equals("0")
                    ? read(cursorOf(page), count, pages, read)
                    : CompletableFuture.completedFuture(read);
        });
    }

    private static boolean isPage(NodeReply reply) {
        return reply.items().size() == 2;
    }

    private static String cursorOf(NodeReply page) {
        return page.items().getFirst().text().orElse("0");
    }
}
