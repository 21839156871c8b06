package org.clusterarium.embeddednode.driver;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;

/** Runs a Sentinel's user scripts as child processes. As with redis-sentinel, they keep running if the node ends first. */
final class ScriptProcesses {
    /** The exit code for a script that cannot be started, as in redis-sentinel. */
    private static final int NOT_STARTED = 2;

    private final Map<Long, Process> running = new LinkedHashMap<>();
    private final Executor loop;
    private final Consumer<Input> inputs;
    private final NodeLog log;

    ScriptProcesses(Executor loop, Consumer<Input> inputs, NodeLog log) {
        this.loop = loop;
        this.inputs = inputs;
        this.log = log;
    }

    void run(Effect.RunScript script) {
        ProcessBuilder builder = new ProcessBuilder(script.command())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            Process process = builder.start();
            running.put(script.script(), process);
            inputs.accept(new Input.ScriptStarted(script.script(), process.pid()));
            process.getOutputStream().close();
            process.onExit().thenAccept(ended -> reportExit(script.script(), ended.exitValue()));
        } catch (IOException e) {
            log.write(LogLevel.WARNING, "A script cannot be started: " + e.getMessage());
            inputs.accept(new Input.ScriptEnded(script.script(), NOT_STARTED));
        }
    }

    private void reportExit(long script, int exitCode) {
        try {
            loop.execute(() -> {
                running.remove(script);
                inputs.accept(new Input.ScriptEnded(script, exitCode));
            });
        } catch (RejectedExecutionException e) {
            log.write(LogLevel.DEBUG, "A script ended after its Sentinel");
        }
    }

    void kill(long script) {
        Process process = running.get(script);
        if (process != null) {
            process.destroyForcibly();
        }
    }
}
