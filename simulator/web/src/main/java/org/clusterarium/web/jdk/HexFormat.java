package org.clusterarium.web.jdk;

/** Lower-case hexadecimal digits. */
public final class HexFormat {
    private static final HexFormat PLAIN = new HexFormat();
    private static final int DIGIT = 4;
    private static final int MASK = 15;

    private HexFormat() {}

    public static HexFormat of() {
        return PLAIN;
    }

    public String toHexDigits(long value) {
        StringBuilder digits = new StringBuilder();
        for (int shift = Long.SIZE - DIGIT; shift >= 0; shift -= DIGIT) {
            digits.append(Character.forDigit((int) (value >>> shift) & MASK, MASK + 1));
        }
        return digits.toString();
    }

    public byte[] parseHex(CharSequence digits) {
        byte[] bytes = new byte[digits.length() / 2];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] =
                    (byte) Integer.parseInt(digits.subSequence(2 * i, 2 * i + 2).toString(), MASK + 1);
        }
        return bytes;
    }

    public String formatHex(byte[] bytes) {
        StringBuilder digits = new StringBuilder();
        for (byte each : bytes) {
            digits.append(Character.forDigit(each >> DIGIT & MASK, MASK + 1));
            digits.append(Character.forDigit(each & MASK, MASK + 1));
        }
        return digits.toString();
    }
}
