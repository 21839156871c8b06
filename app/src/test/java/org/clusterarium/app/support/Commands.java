package org.clusterarium.app.support;

import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.clusterarium.app.cli.ClusterariumCommand;
import org.clusterarium.app.engine.session.Environment;

/** The command line in the process of a test, with folders of the test for settings and journals. */
public final class Commands {
    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    public Commands(Path folder) {
        environment.put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        environment.put("CLUSTERARIUM_STATE_DIR", folder.resolve("state").toString());
    }

    /** Returns the exit code. */
    public int execute(String... arguments) {
        return execute(InputStream.nullInputStream(), arguments);
    }

    /** @param in what a person types */
    public int execute(InputStream in, String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return ClusterariumCommand.commandLine(new Environment(new Properties(), environment, in))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    /** A variable of the environment, such as a password. */
    public void set(String name, String value) {
        environment.put(name, value);
    }

    /** What the last command wrote to its output. */
    public String out() {
        return out.toString().replace(System.lineSeparator(), "\n");
    }

    /** What the last command wrote to its error stream. */
    public String err() {
        return err.toString().replace(System.lineSeparator(), "\n");
    }

    /** Both, for messages of assertions. */
    public String said() {
        return out() + err();
    }
}
