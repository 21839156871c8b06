package org.clusterarium.app.window;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import org.clusterarium.app.cli.ClusterariumCommand;
import org.clusterarium.app.engine.session.Environment;

/**
 * The program's command line in a process that waits for it: each line of its input is one command, with tabs between the words. What the command
 * prints is followed by a line with {@link #END} and the exit code. An empty line or "yes" is typed for the command that runs.
 * Runs are quick so, and each can be killed at any moment.
 */
public final class WaitingMain {
    /** No command prints this character. */
    public static final char END = '\u0004';

    private WaitingMain() {}

    public static void main(String[] arguments) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Pipe keyboard = Pipe.open();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.isEmpty() || line.equals("yes")) {
                keyboard.sink().write(StandardCharsets.UTF_8.encode(line + "\n"));
            } else {
                keyboard.sink().close();
                keyboard.source().close();
                keyboard = Pipe.open();
                String[] words = line.split("\t");
                InputStream typed = Channels.newInputStream(keyboard.source());
                Thread.ofPlatform().start(() -> carryOut(words, typed));
            }
        }
        System.exit(0);
    }

    private static void carryOut(String[] words, InputStream typed) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        int code = ClusterariumCommand.commandLine(
                        new Environment(System.getProperties(), System.getenv(), typed), words)
                .setOut(out)
                .setErr(out)
                .execute(words);
        out.println(END + "" + code);
    }
}
