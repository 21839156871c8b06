package org.clusterarium.app.cli.operation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.storage.PasswordFile;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import picocli.CommandLine.Option;

/** The passwords of a change. They come from files or the terminal, because process lists show arguments. */
public final class NewPassword {
    @Option(
            names = "--new-pass-file",
            paramLabel = "FILE",
            description = "For the change of a password: file with the new one. Without it, the terminal asks.")
    private Optional<Path> file = Optional.empty();

    /** Hands the passwords to the connection, if the plan changes one. */
    void giveTo(Session session, Plan plan, Optional<Path> oldFile, Consumer<String> warnings) throws IOException {
        if (plan.steps().stream().anyMatch(PlanStep.ChangePassword.class::isInstance)) {
            giveTo(session, oldFile, warnings);
        }
    }

    /** Hands the passwords to the connection. */
    public void giveTo(Session session, Optional<Path> oldFile, Consumer<String> warnings) throws IOException {
        char[] next = file.isPresent() ? PasswordFile.read(file.get(), warnings).toCharArray() : typed();
        if (next.length == 0) {
            throw new IOException("The new password is empty.");
        }
        Optional<char[]> old = oldFile.isPresent()
                ? Optional.of(PasswordFile.read(oldFile.get(), warnings).toCharArray())
                : Optional.empty();
        session.gateway().forSteps().passwords().orElseThrow().hold(next, old);
    }

    private static char[] typed() throws IOException {
        java.io.Console terminal = System.console();
        if (terminal == null) {
            throw new IOException("There is no terminal to ask for the new password; use --new-pass-file.");
        }
        char[] first = terminal.readPassword("New password: ");
        if (first == null || !Arrays.equals(first, terminal.readPassword("Repeat it: "))) {
            throw new IOException("The two passwords differ.");
        }
        return first;
    }
}
