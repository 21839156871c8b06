package org.clusterarium.app.cli.base;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.launch.Console;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base of all commands: it gives them a console and the environment, and prints their failures. */
@SuppressWarnings("NullAway.Init")
public abstract class BaseCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    @Option(names = "--json", description = "Write the result as one JSON document.")
    private boolean json;

    public Console console;
    public Environment environment;

    /** The command at the top of the command line. */
    public interface Root {
        /** Returns the environment that all commands of this command line use. */
        Environment processEnvironment();
    }

    /** Does the work and returns the exit code. The message of an exception is printed for the user. */
    protected abstract int run() throws IOException;

    @Override
    public final Integer call() {
        CommandLine line = spec.commandLine();
        PrintWriter out = !json && Terminal.showsColours() ? new Console.ColouredLines(line.getOut()) : line.getOut();
        console = new Console(out, line.getErr(), json);
        environment = ((Root) spec.root().userObject()).processEnvironment();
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
    protected int fail(Throwable failure) {
        return console.failed(Console.explain(failure));
    }

    /** Releases what the command has opened. */
    protected void close() {}

    /** Returns the error for a wrong argument, which picocli prints with the usage. */
    protected final ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /**
     * Returns the value that the supplier parses from the user's input.
     *
     * @throws ParameterException if the input is invalid or out of range
     */
    protected final <T> T checked(Supplier<T> typed) {
        try {
            return typed.get();
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }
}
