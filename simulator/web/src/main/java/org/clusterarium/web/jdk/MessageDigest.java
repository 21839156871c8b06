package org.clusterarium.web.jdk;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** SHA-1 and SHA-256 (FIPS 180-4). */
public abstract sealed class MessageDigest {
    private static final int BLOCK = 64;
    private static final int WORDS = 16;

    private final ByteArrayOutputStream message = new ByteArrayOutputStream();

    private MessageDigest() {}

    public static MessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
        return switch (algorithm) {
            case "SHA-1" -> new Sha1();
            case "SHA-256" -> new Sha256();
            default -> throw new NoSuchAlgorithmException(algorithm);
        };
    }

    public static boolean isEqual(byte[] one, byte[] other) {
        return Arrays.equals(one, other);
    }

    public void update(byte[] more) {
        message.write(more, 0, more.length);
    }

    public byte[] digest(byte[] last) {
        update(last);
        return digest();
    }

    public byte[] digest() {
        long bits = message.size() * 8L;
        message.write(0x80);
        while (message.size() % BLOCK != BLOCK - Long.BYTES) {
            message.write(0);
        }
        ByteBuffer padded = ByteBuffer.allocate(message.size() + Long.BYTES);
        padded.put(message.toByteArray()).putLong(bits).flip();
        message.reset();
        int[] state = start();
        while (padded.hasRemaining()) {
            int[] words = new int[80];
            for (int i = 0; i < WORDS; i++) {
                words[i] = padded.getInt();
            }
            int[] mixed = mix(state, words);
            for (int i = 0; i < state.length; i++) {
                state[i] += mixed[i];
            }
        }
        ByteBuffer digest = ByteBuffer.allocate(state.length * Integer.BYTES);
        for (int word : state) {
            digest.putInt(word);
        }
        return digest.array();
    }

    abstract int[] start();

    abstract int[] mix(int[] state, int[] words);

    private static final class Sha1 extends MessageDigest {
        @Override
        int[] start() {
            return new int[] {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0};
        }

        @Override
        int[] mix(int[] state, int[] words) {
            for (int i = WORDS; i < 80; i++) {
                words[i] = Integer.rotateLeft(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1);
            }
            int a = state[0];
            int b = state[1];
            int c = state[2];
            int d = state[3];
            int e = state[4];
            for (int i = 0; i < 80; i++) {
                int next = Integer.rotateLeft(a, 5) + choice(i / 20, b, c, d) + e + words[i];
                e = d;
                d = c;
                c = Integer.rotateLeft(b, 30);
                b = a;
                a = next;
            }
            return new int[] {a, b, c, d, e};
        }

        private static int choice(int quarter, int b, int c, int d) {
            return switch (quarter) {
                case 0 -> (b & c | ~b & d) + 0x5a827999;
                case 1 -> (b ^ c ^ d) + 0x6ed9eba1;
                case 2 -> (b & c | b & d | c & d) + 0x8f1bbcdc;
                default -> (b ^ c ^ d) + 0xca62c1d6;
            };
        }
    }

    private static final class Sha256 extends MessageDigest {
        private static final int ROUNDS = 64;
        private static final int[] ROOTS = new int[ROUNDS];
        private static final int[] START = new int[8];

        static {
            int found = 0;
            for (int number = 2; found < ROUNDS; number++) {
                if (isPrime(number)) {
                    if (found < START.length) {
                        START[found] = fraction(Math.sqrt(number));
                    }
                    ROOTS[found] = fraction(Math.cbrt(number));
                    found++;
                }
            }
        }

        private static boolean isPrime(int number) {
            for (int divisor = 2; divisor * divisor <= number; divisor++) {
                if (number % divisor == 0) {
                    return false;
                }
            }
            return true;
        }

        /** The first 32 bits of the fractional part. */
        private static int fraction(double root) {
            return (int) (long) ((root - Math.floor(root)) * (1L << Integer.SIZE));
        }

        @Override
        int[] start() {
            return START.clone();
        }

        @Override
        int[] mix(int[] state, int[] words) {
            for (int i = WORDS; i < ROUNDS; i++) {
                int near = words[i - 2];
                int far = words[i - 15];
                words[i] = words[i - 16]
                        + words[i - 7]
                        + (rotate(far, 7) ^ rotate(far, 18) ^ far >>> 3)
                        + (rotate(near, 17) ^ rotate(near, 19) ^ near >>> 10);
            }
            int[] v = state.clone();
            for (int i = 0; i < ROUNDS; i++) {
                int a = v[0];
                int e = v[4];
                int one = v[7]
                        + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25))
                        + (e & v[5] ^ ~e & v[6])
                        + ROOTS[i]
                        + words[i];
                int two = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + (a & v[1] ^ a & v[2] ^ v[1] & v[2]);
                System.arraycopy(v, 0, v, 1, 7);
                v[4] += one;
                v[0] = one + two;
            }
            return v;
        }

        private static int rotate(int word, int bits) {
            return Integer.rotateRight(word, bits);
        }
    }
}
