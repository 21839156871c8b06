package org.clusterarium.simulator.labtest;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/** Stops another process and continues it. Java has no method for that, so this class calls the system. */
final class ProcessSuspension {
    private static final int LINUX_SIGSTOP = 19;
    private static final int LINUX_SIGCONT = 18;
    private static final int BSD_SIGSTOP = 17;
    private static final int BSD_SIGCONT = 19;
    private static final int PROCESS_SUSPEND_RESUME = 0x0800;

    private ProcessSuspension() {}

    /**
     * Suspends or resumes a process.
     *
     * @throws LabTestException if the system refuses
     */
    static void set(long pid, boolean isSuspended) {
        String system = System.getProperty("os.name");
        boolean isDone = system.startsWith("Windows")
                ? onWindows((int) pid, isSuspended)
                : (int) call(
                                Linker.nativeLinker().defaultLookup(),
                                "kill",
                                JAVA_INT,
                                (int) pid,
                                signal(system, isSuspended))
                        == 0;
        if (!isDone) {
            throw new LabTestException(
                    "The system refused to " + (isSuspended ? "suspend" : "resume") + " the process " + pid + ".");
        }
    }

    private static int signal(String system, boolean isSuspended) {
        if (system.equals("Linux")) {
            return isSuspended ? LINUX_SIGSTOP : LINUX_SIGCONT;
        }
        return isSuspended ? BSD_SIGSTOP : BSD_SIGCONT;
    }

    private static boolean onWindows(int pid, boolean isSuspended) {
        try (Arena arena = Arena.ofConfined()) {
            SymbolLookup kernel = SymbolLookup.libraryLookup("kernel32", arena);
            long handle = (long) call(kernel, "OpenProcess", JAVA_LONG, PROCESS_SUSPEND_RESUME, 0, pid);
            if (handle == 0) {
                return false;
            }
            String function = isSuspended ? "NtSuspendProcess" : "NtResumeProcess";
            int status = (int) call(SymbolLookup.libraryLookup("ntdll", arena), function, JAVA_INT, handle);
            call(kernel, "CloseHandle", JAVA_INT, handle);
            return status == 0;
        }
    }

    /**
     * Calls a native function.
     *
     * @param arguments each an {@code Integer}, or a {@code Long} for a handle
     */
    private static Object call(SymbolLookup library, String function, ValueLayout result, Object... arguments) {
        MemoryLayout[] layouts = Arrays.stream(arguments)
                .map(argument -> argument instanceof Long ? JAVA_LONG : JAVA_INT)
                .toArray(MemoryLayout[]::new);
        try {
            return Linker.nativeLinker()
                    .downcallHandle(library.findOrThrow(function), FunctionDescriptor.of(result, layouts))
                    .invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new LabTestException("This system cannot suspend a real server: " + e, e);
        }
    }
}
