package org.clusterarium.simulator.labtest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.embeddednode.driver.EmbeddedNode;

/** A running server process: a Java node in this JVM, or a real server. */
interface ServerProcess {
    /** Kills the server as SIGKILL does. Returns when it is gone. */
    void kill();

    /** Suspends the server as SIGSTOP does, or resumes it as SIGCONT does. */
    void suspend(boolean isSuspended);

    /** Starts a server from its files. */
    @FunctionalInterface
    interface Launcher {
        ServerProcess launch() throws Exception;
    }

    /** A Java node. */
    record Embedded(EmbeddedNode node) implements ServerProcess {
        @Override
        public void kill() {
            node.kill();
        }

        @Override
        public void suspend(boolean isSuspended) {
            if (isSuspended) {
                node.pause();
            } else {
                node.resume();
            }
        }
    }

    /** A {@code redis-server} or {@code valkey-server}. */
    record Real(Process process) implements ServerProcess {
        static Real start(List<String> command, Path log) throws IOException {
            return new Real(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start());
        }

        @Override
        public void kill() {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }

        @Override
        public void suspend(boolean isSuspended) {
            ProcessSuspension.set(process.pid(), isSuspended);
        }
    }
}
