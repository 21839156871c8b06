package org.clusterarium.app.cli.base;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.text.OperatingSystem;

/** What the output of the process can show: colours, progress and letters outside ASCII. */
public final class Terminal {
    private static final OperatingSystem SYSTEM = OperatingSystem.of(System.getProperties());
    /** Windows Terminal, ConEmu and editors set one of these. The old console of Windows sets none, and prints escape codes as text. */
    private static final List<String> MODERN_ON_WINDOWS = List.of("WT_SESSION", "ConEmuANSI", "TERM_PROGRAM");
    /** ASCII replacements of the signs in our own texts. */
    private static final Map<String, String> IN_ASCII =
            Map.of("–", "-", "…", "...", "→", "->", "•", "*", "×", "x", "µ", "u", "®", "(R)");

    private Terminal() {}

    /** Whether the error stream goes to a terminal. */
    public static boolean showsProgress() {
        return isTerminal(2);
    }

    /** Whether the output goes to a terminal that shows colours. */
    public static boolean showsColours() {
        return allowsColours(SYSTEM, System.getenv()) && isTerminal(1);
    }

    /** Whether the environment variables allow colours. <a href="https://no-color.org">NO_COLOR</a> turns them off. */
    static boolean allowsColours(OperatingSystem system, Map<String, String> environment) {
        boolean isModern =
                system == OperatingSystem.WINDOWS && MODERN_ON_WINDOWS.stream().anyMatch(environment::containsKey);
        boolean isDumb = environment.containsKey("TERM") ? "dumb".equals(environment.get("TERM")) : !isModern;
        return !isDumb && environment.getOrDefault("NO_COLOR", "").isEmpty();
    }

    /** {@link System#console()} takes as long as a short command, so on Linux the file of the descriptor is read. */
    private static boolean isTerminal(int descriptor) {
        try {
            if (SYSTEM == OperatingSystem.LINUX) {
                String file = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                        .toString();
                return file.startsWith("/dev/pts/") || file.startsWith("/dev/tty");
            }
        } catch (IOException withoutProc) {
            // fall back to System.console()
        }
        java.io.Console console = System.console();
        return console != null && console.isTerminal();
    }

    /**
     * Writes in the charset of the stream, which on Windows is the code page of the console. JSON is always UTF-8. So is the output of services and
     * containers, which Java takes for ASCII because they have no locale.
     */
    public static PrintWriter writer(PrintStream stream, boolean json) {
        Charset charset = stream.charset();
        if (json || charset.equals(StandardCharsets.UTF_8) || charset.equals(StandardCharsets.US_ASCII)) {
            return new PrintWriter(stream, true, StandardCharsets.UTF_8);
        }
        return Console.ReplacingWriter.before(
                new PrintWriter(stream, true, charset), text -> fitted(text, charset.newEncoder()));
    }

    /** Replaces characters that the charset lacks. Java would write a question mark for each, and different keys would look the same. */
    private static String fitted(String text, CharsetEncoder charset) {
        return text.codePoints()
                .mapToObj(Character::toString)
                .map(letter -> charset.canEncode(letter) ? letter : IN_ASCII.getOrDefault(letter, escaped(letter)))
                .collect(Collectors.joining());
    }

    /** Returns the UTF-8 bytes of the character as hex escapes, as redis-cli shows them. */
    private static String escaped(String letter) {
        return HexFormat.of().withPrefix("\\x").formatHex(letter.getBytes(StandardCharsets.UTF_8));
    }
}
