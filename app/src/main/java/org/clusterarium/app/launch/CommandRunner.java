package org.clusterarium.app.launch;

import java.util.ServiceLoader;
import org.clusterarium.app.engine.session.Environment;

/** Runs commands of the command line in this process. The command line provides it as a service, so the window does not depend on its classes. */
public interface CommandRunner {
    static CommandRunner load() {
        return ServiceLoader.load(CommandRunner.class).findFirst().orElseThrow();
    }

    /** Runs a command that prints to the streams of the process, and returns its exit code. Blocks. */
    int run(Environment environment, String... arguments);

    /** Runs a command of a lesson, and returns all that it prints. It refuses commands and options that a lesson must not use. Blocks. */
    String runForLesson(Environment environment, String... arguments);
}
