package org.clusterarium.app.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.clusterarium.app.launch.Console;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints a usage error with suggestions or a short synopsis. The list of all options would push the error off the screen. */
final class ShortUsage implements IParameterExceptionHandler {
    private static final Pattern LONG_NAME = Pattern.compile("--cluster-([a-z-]+)");

    @Override
    public int handleParseException(ParameterException thrown, String[] arguments) {
        ParameterException mistake = blameFirstWord(thrown, arguments);
        CommandLine command = mistake.getCommandLine();
        PrintWriter err = command.getErr();
        String errorText = message(mistake);
        new Console(command.getOut(), err, List.of(arguments).contains("--json")).writeFailure(errorText);
        err.println(errorText);
        if (!printSuggestions(mistake, err)) {
            err.print(command.getHelp().synopsisHeading());
            err.println(command.getHelp().synopsis(0));
        }
        err.printf("Try '%s --help'.%n", command.getCommandSpec().qualifiedName());
        err.flush();
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    /** Reports the first word as the unknown command. picocli takes it for a server or file, so it would report {@code check} in {@code clster check}. */
    private static ParameterException blameFirstWord(ParameterException mistake, String... arguments) {
        boolean isFirst = mistake.getCommandLine().getParent() == null
                && unknownCommand(mistake).isPresent()
                && !arguments[0].startsWith("-");
        return isFirst ? new UnmatchedArgumentException(mistake.getCommandLine(), List.of(arguments[0])) : mistake;
    }

    /** Prints "Did you mean" only for likely typos: picocli also suggests commands that are not similar. Returns false if the synopsis is needed. */
    private static boolean printSuggestions(ParameterException mistake, PrintWriter err) {
        Optional<String> unknown = unknownCommand(mistake);
        if (unknown.isEmpty()) {
            return UnmatchedArgumentException.printSuggestions(mistake, err);
        }
        List<String> similar = ((UnmatchedArgumentException) mistake)
                .getSuggestions().stream()
                        .filter(name -> isTypo(unknown.get(), name))
                        .toList();
        if (!similar.isEmpty()) {
            String group = mistake.getCommandLine().getCommandSpec().qualifiedName() + " ";
            err.println("Did you mean: " + group + String.join(" or " + group, similar) + "?");
        }
        return true;
    }

    /** Whether the edit distance is at most a third of the name's length, or 1 for short names. */
    private static boolean isTypo(String typed, String name) {
        int[] before = IntStream.rangeClosed(0, name.length()).toArray();
        for (int i = 1; i <= typed.length(); i++) {
            int[] row = new int[before.length];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int changed = before[j - 1] + (typed.charAt(i - 1) == name.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, Math.min(before[j], row[j - 1]) + 1);
            }
            before = row;
        }
        return before[name.length()] <= Math.max(1, name.length() / 3);
    }

    /** Returns the unknown word that was typed where a command is expected, if that is the error. */
    private static Optional<String> unknownCommand(ParameterException mistake) {
        return !mistake.getCommandLine().getSubcommands().isEmpty()
                        && mistake instanceof UnmatchedArgumentException unmatched
                        && !unmatched.isUnknownOption()
                ? unmatched.getUnmatched().stream().findFirst()
                : Optional.empty();
    }

    /** Returns the error message with option names as in the usage. Of several names, picocli would print the longest, which is redis-cli's. */
    private static String message(ParameterException mistake) {
        CommandSpec command = mistake.getCommandLine().getCommandSpec();
        Optional<String> unknown = unknownCommand(mistake);
        if (unknown.isPresent()) {
            String otherwise = command.parent() == null ? ", a file, or a server such as 10.0.0.1:6379" : "";
            return "'" + unknown.get() + "' is not a command" + otherwise + ".";
        }
        return LONG_NAME
                .matcher(String.valueOf(mistake.getMessage()).replace("option option", "option"))
                .replaceAll(
                        name -> command.findOption("--" + name.group(1)) == null ? name.group() : "--" + name.group(1));
    }
}
