package org.clusterarium.app.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.launch.CommandRunner;

/** Builds a new command line for each command that the window or a training run asks for. */
public final class PicocliRunner implements CommandRunner {
    @Override
    public int run(Environment environment, String... arguments) {
        return ClusterariumCommand.commandLine(environment).execute(arguments);
    }

    @Override
    public String runForLesson(Environment environment, String... arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed);
        ExperimentArguments.restrict(ClusterariumCommand.commandLine(environment, arguments))
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        writer.flush();
        return printed.toString();
    }
}
