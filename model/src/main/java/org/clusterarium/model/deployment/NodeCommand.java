package org.clusterarium.model.deployment;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/** A command for one node, stored as its wire arguments. Its {@code toString} omits the arguments, because they may be keys or passwords. */
public final class NodeCommand {
    private static final Set<String> CONTAINERS = Set.of(
            "ACL",
            "BACKUP",
            "BLESS",
            "CLIENT",
            "CLUSTER",
            "COMMAND",
            "COMMANDLOG",
            "CONFIG",
            "DEBUG",
            "FUNCTION",
            "HOTKEYS",
            "LATENCY",
            "MEMORY",
            "MODULE",
            "OBJECT",
            "PUBSUB",
            "SCRIPT",
            "SENTINEL",
            "SLOWLOG",
            "XGROUP",
            "XINFO");

    private static final byte[] END = {'\r', '\n'};
    private static final int TEN = 10;
    /** The digits of the largest int. */
    private static final int DIGITS = 10;

    private final List<byte[]> arguments;
    private final String name;
    private final String subcommand;

    /** An argument that need not be text, such as a key. */
    public interface Word {
        byte[] bytes();
    }

    /** @param arguments owned by the command from now on; not copied */
    private NodeCommand(List<byte[]> arguments) {
        this.arguments = arguments;
        this.name = upper(0);
        this.subcommand = CONTAINERS.contains(name) && arguments.size() > 1 ? upper(1) : "";
    }

    /** @throws IllegalArgumentException if the name is empty */
    public static NodeCommand of(String name, String... arguments) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("A command needs a name");
        }
        List<byte[]> all = new ArrayList<>(arguments.length + 1);
        all.add(name.getBytes(StandardCharsets.UTF_8));
        for (String argument : arguments) {
            all.add(argument.getBytes(StandardCharsets.UTF_8));
        }
        return new NodeCommand(all);
    }

    /**
     * A command of words of any type. Arrays of bytes are not copied, so the caller must not change them.
     *
     * @param words the name first: arrays of bytes, {@link Word}s, or objects whose text is the word, such as numbers
     */
    public static NodeCommand of(Object... words) {
        List<byte[]> all = new ArrayList<>(words.length);
        for (Object word : words) {
            if (word instanceof byte[] bytes) {
                all.add(bytes);
            } else {
                all.add(word instanceof Word own ? own.bytes() : word.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return new NodeCommand(all);
    }

    /**
     * Makes a command whose arguments are not text, such as binary keys.
     *
     * @param arguments the name first
     * @throws IllegalArgumentException if the name is missing or empty
     */
    public static NodeCommand ofBytes(List<byte[]> arguments) {
        if (arguments.isEmpty() || arguments.get(0).length == 0) {
            throw new IllegalArgumentException("A command needs a name");
        }
        List<byte[]> copies = new ArrayList<>(arguments.size());
        for (byte[] argument : arguments) {
            copies.add(argument.clone());
        }
        return new NodeCommand(copies);
    }

    /** A command whose only argument is a key, such as {@code DUMP key}; the name may have two words. */
    public static NodeCommand ofKey(String name, byte[] key) {
        List<byte[]> words = new ArrayList<>();
        for (String word : name.split(" ", -1)) {
            words.add(word.getBytes(StandardCharsets.UTF_8));
        }
        words.add(key);
        return ofBytes(words);
    }

    /** As {@link #ofBytes}, without copies: the caller must not change the list or its arrays. Moves and migrations make millions of commands. */
    public static NodeCommand sharing(List<byte[]> arguments) {
        return new NodeCommand(arguments);
    }

    /** The name in upper case, such as {@code CLUSTER}. */
    public String name() {
        return name;
    }

    /** The sub-command in upper case, such as {@code NODES}; empty for commands that have none. */
    public String subcommand() {
        return subcommand;
    }

    /** Name and sub-command. */
    public String words() {
        String subcommand = subcommand();
        return subcommand.isEmpty() ? name() : name() + " " + subcommand;
    }

    /** The command as ACL rules name it, such as {@code cluster|nodes}. */
    public String aclName() {
        return words().toLowerCase(Locale.ROOT).replace(' ', '|');
    }

    /** Number of arguments, the name included. */
    public int size() {
        return arguments.size();
    }

    /** Copies of the arguments, the name first. */
    public List<byte[]> arguments() {
        return arguments.stream().map(byte[]::clone).toList();
    }

    /** The command encoded as RESP. */
    public byte[] encoded() {
        CommandBuffer buffer = new CommandBuffer();
        buffer.add(this);
        return buffer.toBytes();
    }

    /** The argument at a position; 0 is the name. It is no copy, so the caller must not change it. */
    public byte[] word(int position) {
        return arguments.get(position);
    }

    /** The argument at a position (0 is the name) as text, empty if there are fewer. */
    public String text(int position) {
        return position < arguments.size() ? new String(arguments.get(position), StandardCharsets.UTF_8) : "";
    }

    /** The argument at a position as a whole number of at most nine digits; -1 if it is none, or there are fewer. */
    int number(int position) {
        byte[] digits = position < arguments.size() ? arguments.get(position) : END;
        int number = digits.length == 0 || digits.length >= DIGITS ? -1 : 0;
        for (int i = 0; i < digits.length && number >= 0; i++) {
            boolean isDigit = digits[i] >= '0' && digits[i] <= '9';
            number = isDigit ? number * TEN + digits[i] - '0' : -1;
        }
        return number;
    }

    /** The position of a word, ignoring case, searching from {@code from}; -1 if it is absent. */
    int positionOf(String word, int from) {
        for (int i = from; i < arguments.size(); i++) {
            if (arguments.get(i).length == word.length() && text(i).equalsIgnoreCase(word)) {
                return i;
            }
        }
        return -1;
    }

    /** Whether another command has the same arguments before position {@code before}, except at {@code excepted}. It must have that many arguments. */
    boolean isSame(NodeCommand other, int before, int excepted) {
        for (int i = 0; i < before; i++) {
            if (i != excepted && !Arrays.equals(arguments.get(i), other.arguments.get(i))) {
                return false;
            }
        }
        return true;
    }

    private String upper(int position) {
        return text(position).toUpperCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        int hidden = arguments.size() - (subcommand().isEmpty() ? 1 : 2);
        return hidden == 0 ? words() : words() + " … (" + hidden + " arguments)";
    }

    /** A buffer of RESP-encoded commands (arrays of bulk strings). Not thread-safe. */
    public static final class CommandBuffer {
        private static final int FIRST_BYTES = 1 << 10;
        /** An upper bound for the length of a RESP header. */
        private static final int SPARE_BYTES = 1 << 10;

        private static final int HEAD_BYTES = 16;

        /** Precomputed headers of short arguments, by length: a slot move writes hundreds of thousands. */
        private static final byte[][] SHORT_HEADS =
                IntStream.range(0, 256).mapToObj(length -> head('$', length)).toArray(byte[][]::new);

        private static final byte[][] SHORT_COMMANDS =
                IntStream.range(0, 16).mapToObj(words -> head('*', words)).toArray(byte[][]::new);

        private byte[] bytes;
        private int length;

        public CommandBuffer() {
            this(FIRST_BYTES);
        }

        /** @param expected the initial capacity in bytes; the buffer grows as needed */
        public CommandBuffer(int expected) {
            bytes = new byte[expected];
        }

        /** Adds a command. */
        public void add(NodeCommand command) {
            begin(command.size());
            for (byte[] word : command.arguments) {
                word(word);
            }
        }

        /** Begins a command; as many words must follow. */
        public void begin(int words) {
            put(words < SHORT_COMMANDS.length ? SHORT_COMMANDS[words] : head('*', words));
        }

        public void word(byte[] word) {
            beginWord(word.length);
            part(word, 0, word.length);
            endWord();
        }

        /** Begins a word whose bytes follow in parts. */
        public void beginWord(long length) {
            put(length < SHORT_HEADS.length ? SHORT_HEADS[(int) length] : head('$', length));
        }

        /** Adds bytes as they are. */
        public void part(byte[] from, int offset, int count) {
            room(count);
            System.arraycopy(from, offset, bytes, length, count);
            length += count;
        }

        /** Ends a word that came in parts. */
        public void endWord() {
            room(2);
            bytes[length++] = '\r';
            bytes[length++] = '\n';
        }

        /** Adds a part of what another buffer has. */
        public void add(CommandBuffer from, int start, int end) {
            part(from.bytes, start, end - start);
        }

        /** Forgets what was added. */
        public void clear() {
            length = 0;
        }

        /** Bytes that {@link #sendTo} would write. */
        public int length() {
            return length;
        }

        private void put(byte[] head) {
            room(HEAD_BYTES);
            System.arraycopy(head, 0, bytes, length, head.length);
            length += head.length;
        }

        private void room(int more) {
            if (bytes.length - length < more) {
                // with room to spare, or the line end after a huge value would double it
                bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more + SPARE_BYTES));
            }
        }

        private static byte[] head(char type, long number) {
            return (type + Long.toString(number) + "\r\n").getBytes(StandardCharsets.US_ASCII);
        }

        /** Returns all bytes that were added. */
        byte[] toBytes() {
            return Arrays.copyOf(bytes, length);
        }

        /** Writes the content in one call and empties the buffer. */
        public void sendTo(OutputStream sink) throws IOException {
            sink.write(bytes, 0, length);
            length = 0;
        }
    }
}
