package org.clusterarium.app.launch;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.model.text.PlainText;

/**
 * Where a command writes. Each line is flushed, and texts from servers cannot control the terminal.
 *
 * @param json whether the result is written as one JSON document
 */
public record Console(PrintWriter out, PrintWriter err, boolean json) {
    private static final String OUT_OF_MEMORY =
            "This takes more memory than the program has. CLUSTERARIUM_OPTS=-Xmx8g, for example, gives it 8 GB.";

    public Console {
        out = ReplacingWriter.before(out, json ? PlainText::json : PlainText::printed);
        err = ReplacingWriter.before(err, PlainText::printed);
    }

    /** Writes the result: as a record in JSON, or in words. */
    public void printResult(Supplier<?> document, Runnable words) {
        if (json) {
            out.println(Json.write(document.get()));
        } else {
            words.run();
        }
        out.flush();
    }

    /** Prints a line of the result. */
    public void println(String line) {
        out.println(line);
    }

    /** Prints a part of the result, with numbers in the same form in every language. */
    public void printf(String format, Object... arguments) {
        out.printf(Locale.ROOT, format, arguments);
    }

    /** Prints a line about the progress. With JSON it goes to the error stream, because the output is only for documents. */
    public void progress(String line) {
        (json ? err : out).println(line);
    }

    /** Prints a line to the error stream. */
    public void note(String line) {
        err.println(line);
    }

    /** Prints a problem that does not end the command. */
    public void warn(String problem) {
        note("clusterarium: " + problem);
    }

    /** Prints why the command has no result. Returns the exit code 1. */
    public int failed(String why) {
        writeFailure(why);
        warn(why);
        return 1;
    }

    /** Writes the failure as a JSON document if JSON was requested, so that scripts always get one. */
    public void writeFailure(String why) {
        printResult(() -> new Document(false, why), () -> {});
    }

    record Document(boolean ok, String error) {}

    /** A failure in words. For a file, Java often gives only the name. */
    public static String explain(Throwable failure) {
        return switch (failure) {
            case NoSuchFileException missing -> "There is no file or folder " + missing.getMessage() + ".";
            case AccessDeniedException denied -> denied.getMessage() + " may not be read or written by this user.";
            case OutOfMemoryError full -> OUT_OF_MEMORY;
            default ->
                failure.getCause() instanceof OutOfMemoryError
                        ? OUT_OF_MEMORY
                        : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }

    /** Asks the person at the terminal. False if there is no terminal. */
    public boolean isConfirmed(String question) {
        java.io.Console terminal = System.console();
        return terminal != null && terminal.isTerminal() && !json && "yes".equals(terminal.readLine(question));
    }

    /** Replaces characters that must not or cannot be shown. */
    public static final class ReplacingWriter extends Writer {
        private final PrintWriter out;
        private final UnaryOperator<String> shown;

        private ReplacingWriter(PrintWriter out, UnaryOperator<String> shown) {
            this.out = out;
            this.shown = shown;
        }

        public static PrintWriter before(PrintWriter out, UnaryOperator<String> shown) {
            return new PrintWriter(new ReplacingWriter(out, shown), true);
        }

        @Override
        public void write(String text, int from, int length) {
            out.write(shown.apply(text.substring(from, from + length)));
        }

        @Override
        public void write(char[] text, int from, int length) {
            write(new String(text, from, length), 0, length);
        }

        @Override
        public void flush() {
            out.flush();
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }

    /** Colours the word in brackets with which a line begins, such as {@code [OK]}. */
    public static final class ColouredLines extends PrintWriter {
        private static final Pattern MARK = Pattern.compile("(?m)^\\[(OK|ERR|WARNING|NOTE)]");
        private static final Map<String, Integer> COLOURS = Map.of("OK", 32, "ERR", 31, "WARNING", 33, "NOTE", 36);

        private boolean isLineStart = true;

        public ColouredLines(PrintWriter out) {
            super(out, true);
        }

        static String coloured(String text) {
            return MARK.matcher(text)
                    .replaceAll(mark -> "\u001b[1;" + COLOURS.get(mark.group(1)) + "m" + mark.group() + "\u001b[0m");
        }

        /** Colours the start of a line. All text arrives through this method, after passing the {@link ReplacingWriter}. */
        @Override
        public void write(String text, int from, int length) {
            String part = text.substring(from, from + length);
            String shown = isLineStart ? coloured(part) : part;
            isLineStart = part.endsWith("\n");
            super.write(shown, 0, shown.length());
        }
    }
}
