package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.views.scene.Figure.Face;

/** The widths of texts in Noto Sans, the window's font. They come from tables, not from the toolkit, so a scene is the same in the window and in every browser. */
public final class TextWidths {
    /** One em; widths are in thousandths of the font size. Chinese characters have this width, and few others are wider. */
    private static final int FULL = 1_000;

    private static final char FIRST_IDEOGRAPH = '\u4e00';

    private static final int ASCII_LETTERS = '~' - ' ' + 1;
    /** The characters whose widths follow those of printable ASCII in the tables. */
    private static final String FURTHER_LETTERS = "·–…×µ";

    private static final int[] REGULAR = {
        260, 269, 408, 646, 572, 831, 732, 225, 300, 300, 551, 572, 268, 322, 268, 372, 572, 572, 572, 572, 572, 572,
        572, 572, 572, 572, 268, 268, 572, 572, 572, 434, 899, 639, 650, 632, 730, 556, 519, 728, 741, 339, 273, 619,
        524, 907, 760, 781, 605, 781, 622, 549, 556, 731, 600, 930, 586, 566, 572, 329, 372, 329, 572, 444, 281, 561,
        615, 480, 615, 564, 344, 615, 618, 258, 258, 534, 258, 935, 618, 605, 615, 615, 413, 479, 361, 618, 508, 786,
        529, 510, 470, 380, 551, 380, 572, 268, 500, 791, 572, 623
    };
    private static final int[] BOLD = {
        260, 286, 472, 646, 572, 901, 750, 266, 339, 339, 545, 572, 285, 322, 285, 413, 572, 572, 572, 572, 572, 572,
        572, 572, 572, 572, 285, 285, 572, 572, 572, 477, 897, 690, 672, 637, 740, 560, 549, 724, 765, 389, 331, 664,
        565, 943, 813, 796, 628, 796, 660, 551, 579, 756, 650, 967, 667, 624, 579, 331, 413, 331, 572, 411, 362, 604,
        633, 514, 633, 591, 387, 633, 657, 305, 305, 620, 305, 982, 657, 619, 633, 633, 454, 497, 434, 657, 569, 856,
        578, 569, 488, 394, 551, 394, 572, 285, 500, 855, 572, 660
    };

    private TextWidths() {}

    /** The width of one line, in pixels at 100 % zoom. */
    public static double of(String text, Face face) {
        int[] widths = face.isBold() ? BOLD : REGULAR;
        int sum = 0;
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter >= ' ' && letter <= '~') {
                sum += widths[letter - ' '];
            } else {
                int place = FURTHER_LETTERS.indexOf(letter);
                sum += place < 0 ? FULL : widths[ASCII_LETTERS + place];
            }
        }
        return sum * face.size() / FULL;
    }

    /** Breaks a text into lines of at most a width: at blanks, and between Chinese characters. A word that is too long is broken where it must be. */
    static List<String> wrap(String text, Face face, double width) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        int lastBreak = 0;
        for (int end = 1; end < text.length(); end++) {
            char next = text.charAt(end);
            if (next == ' ' || Character.isLetter(next) && next >= FIRST_IDEOGRAPH) {
                lastBreak = end;
            }
            if (next != ' ' && of(text.substring(start, end + 1), face) > width) {
                int cut = lastBreak > start ? lastBreak : end;
                lines.add(text.substring(start, cut).strip());
                start = cut;
            }
        }
        lines.add(text.substring(start).strip());
        return lines;
    }
}
