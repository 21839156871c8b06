package org.clusterarium.app.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base of all commands: it gives them a console and the environment, and prints their failures. */
@SuppressWarnings("NullAway.Init")
abstract class BaseCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Option(names = "--json", description = "Write the result as one JSON document.")
    private boolean json;

    Console console;
    Environment environment;

    /** Does the work and returns the exit code. The message of an exception is printed for the user. */
    abstract int run() throws IOException;

    @Override
    public final Integer call() {
        CommandLine line = spec.commandLine();
        PrintWriter out = !json && Terminal.showsColours() ? new Console.ColouredLines(line.getOut()) : line.getOut();
        console = new Console(out, line.getErr(), json);
        environment = ((ClusterariumCommand) spec.root().userObject()).given;
        try {
            return run();
        } catch (ParameterException usage) {
            throw usage;
        } catch (IOException | IllegalStateException | IllegalArgumentException expected) {
            return fail(expected);
        } catch (RuntimeException | Error other) {
            LoggerFactory.getLogger(BaseCommand.class).debug("A command failed", other);
            return fail(other);
        } finally {
            close();
        }
    }

    /** Prints a failure and returns its exit code. */
    int fail(Throwable failure) {
        return console.failed(Console.explain(failure));
    }

    /** Releases what the command has opened. */
    void close() {}

    /** Returns the error for a wrong argument, which picocli prints with the usage. */
    final ParameterException bad(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** @throws ParameterException if what was typed cannot be read, or is out of its range */
    final <T> T checked(Supplier<T> typed) {
        try {
            return typed.get();
        } catch (IllegalArgumentException e) {
            throw bad(String.valueOf(e.getMessage()));
        }
    }
}
