package org.clusterarium.app.engine.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Damages texts by lines and words. Unlike damaged bytes, most results get past the syntax of a reader, and reach what it does with the content. */
final class TextMutations {
    private static final List<String> NUMBERS = List.of(
            "0",
            "1",
            "2",
            "-1",
            "24",
            "60",
            "99",
            "9999",
            "16384",
            "65536",
            "99999",
            "2147483647",
            "4294967296",
            "9223372036854775807",
            "-9223372036854775808",
            "99999999999999999999");
    private static final List<String> SIGNS = List.of(
            "", " ", "-", ":", "%", "%u", "~", "$", "$$", "*", "`", "```", "[", "]", "{", "}", "\\", "\"", "|", "> ",
            "- ", "# ", "<!--", "\0", "\r", "\u00a0", "\u2028", "\ud800", "NaN");
    private static final List<String> NESTED =
            List.of("list 1 ", "record ", "> ", "- ", "*a ", "[", "![", "{", ".1", "1 ");

    private final SplittableRandom random;

    TextMutations(long seed) {
        random = new SplittableRandom(seed);
    }

    <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** The text with one to four changes. */
    String of(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        for (int changes = 1 + random.nextInt(4); changes > 0 && !lines.isEmpty(); changes--) {
            int at = random.nextInt(lines.size());
            switch (random.nextInt(12)) {
                case 0 ->
                    lines.subList(at, Math.min(lines.size(), at + 1 + random.nextInt(4)))
                            .clear();
                case 1 -> lines.add(at, any(lines));
                case 2 -> Collections.swap(lines, at, random.nextInt(lines.size()));
                case 3 ->
                    lines.set(
                            at,
                            lines.get(at)
                                    .substring(0, random.nextInt(lines.get(at).length() + 1)));
                case 4 -> lines.set(at, inserted(lines.get(at), any(SIGNS)));
                case 5 -> lines.set(at, withWord(lines.get(at), any(NESTED).repeat(any(List.of(3, 200, 3_000)))));
                case 6, 7 ->
                    lines.set(
                            at,
                            withWord(lines.get(at), any(Arrays.asList(any(lines).split(" ", -1)))));
                default -> lines.set(at, withNumber(lines.get(at)));
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private String inserted(String line, String more) {
        return new StringBuilder(line)
                .insert(random.nextInt(line.length() + 1), more)
                .toString();
    }

    private String withWord(String line, String word) {
        String[] words = line.split(" ", -1);
        words[random.nextInt(words.length)] = word;
        return String.join(" ", words);
    }

    private String withNumber(String line) {
        // the numbers are at the odd places
        String[] parts = line.splitWithDelimiters("\\b\\d+\\b", -1);
        if (parts.length > 1) {
            parts[1 + 2 * random.nextInt(parts.length / 2)] = any(NUMBERS);
        }
        return String.join("", parts);
    }
}
