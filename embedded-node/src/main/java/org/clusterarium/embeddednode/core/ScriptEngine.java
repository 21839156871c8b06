package org.clusterarium.embeddednode.core;

import java.util.List;
import java.util.Set;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** The interpreter of scripts and functions. One serves one node, on the node's thread. */
public interface ScriptEngine {
    /** A script or a function that is ready to run. */
    @FunctionalInterface
    interface Program {
        /**
         * Runs it and writes its result, or its error, as one reply.
         *
         * @param name what error messages call it
         * @return false if the reply is an error of a command, which the statistics have counted already
         */
        boolean run(String name, ScriptServer server, List<byte[]> keys, List<byte[]> args, ReplyWriter reply);

        /** Bytes of its compiled code and variables when it was loaded, estimated. The functions of a library have equal shares. */
        default long memoryBytes() {
            return 0;
        }
    }

    /** What a library passed to {@code redis.register_function}. */
    record Registered(String name, byte @Nullable [] description, Set<ScriptFlag> flags, Program program) {}

    /**
     * Compiles the code of EVAL, without its shebang.
     *
     * @throws ScriptException if the code is not valid
     */
    Program compile(byte[] code);

    /**
     * Compiles and runs the code of a library, without its shebang.
     *
     * @throws ScriptException if the code is not valid or fails
     */
    List<Registered> load(byte[] code, ScriptServer.Supervisor supervisor);

    /** The SHA-1 digest that names a script, as 40 hexadecimal digits in lower case. */
    String digest(byte[] code);
}
