package org.clusterarium.simulator.survival;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Finds the first line of each reply in a stream of RESP2 or RESP3, such as {@code +OK} or {@code *3}. It skips the rest, so replies can have any size. */
final class ReplyHeads {
    private static final int LONGEST_LINE = 300;

    private final StringBuilder line = new StringBuilder();
    /** How many items each open aggregate still has, the innermost first. */
    private final Deque<Long> open = new ArrayDeque<>();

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
            if (isItemDone && endsReply()) {
                heads.add(head);
            }
        }
        return heads;
    }

    /** Returns whether an item ends with this letter. */
    private boolean take(char letter) {
        if (letter != '\n') {
            if (letter != '\r' && line.length() < LONGEST_LINE) {
                line.append(letter);
            }
            return false;
        }
        String text = line.toString();
        line.setLength(0);
        if (open.isEmpty()) {
            head = text;
        }
        char type = text.isEmpty() ? ' ' : text.charAt(0);
        long size = "$=!*~>%".indexOf(type) >= 0 ? Long.parseLong(text.substring(1)) : -1;
        if (size >= 0 && "$=!".indexOf(type) >= 0) {
            bulkBytes = size + 2;
        } else if (size > 0) {
            open.push(type == '%' ? 2 * size : size);
        } else {
            return true;
        }
        return false;
    }

    private boolean endsReply() {
        while (!open.isEmpty()) {
            long left = open.pop() - 1;
            if (left > 0) {
                open.push(left);
                return false;
            }
        }
        return true;
    }
}
