package org.clusterarium.app.console;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabTransport;
import org.clusterarium.simulator.scenario.SimulationOptions;
import org.clusterarium.simulator.sentinel.SentinelGroupOptions;

/** What the command line can start. Every job returns its exit code: 0 done, 1 failed. */
public interface Jobs {
    /**
     * Where a job writes.
     *
     * @param json whether the result is written as one JSON document
     */
    record Console(PrintWriter out, PrintWriter err, boolean json) {
        public Console {
            out = PlainWriter.before(out, json);
            err = PlainWriter.before(err, false);
        }

        /** Writes the result: as a document, or in words. */
        public void tell(Supplier<?> document, Runnable words) {
            if (json) {
                out.println(document.get());
            } else {
                words.run();
            }
            out.flush();
        }

        /** Says that there is no result, and why; returns 1. */
        public int failed(String why) {
            if (json) {
                FailureDocument.write(out, why);
            }
            complain(why);
            return 1;
        }

        /** Asks the person at the terminal. False if there is no terminal. */
        public boolean isConfirmed(String question) {
            java.io.Console terminal = System.console();
            return terminal != null && terminal.isTerminal() && !json && "yes".equals(terminal.readLine(question));
        }

        /** Says what goes wrong, beside the result. */
        public void complain(String what) {
            err.println("clusterarium: " + what);
            err.flush();
        }
    }

    /**
     * Opens the window, or says why not and runs the demo. Returns when the window was closed.
     *
     * @param file to open there; empty for what was open last
     */
    int openWindow(Optional<Path> file, Console console);

    /** Opens the window on a deployment, which it only watches. */
    int openWindowOn(NodeAddress server, Console console);

    /** Where the program saves its files, by what is in them. */
    Map<String, Path> folders();

    /** Runs a lab until the process is told to end. */
    int runLab(LabOptions lab, LabTransport transport, Console console);

    /** Plays faults while an application uses a lab; returns 1 if it exceeds a limit or cannot be tested. */
    int testApplication(LabTestJob.Request request, Console console);

    /**
     * Kills a host of a lab and boots it again before a headless window.
     *
     * @param folder for frames and recording; empty for the default place
     */
    int runDemo(LabOptions lab, Optional<Path> folder, Console console);

    /** Compares what all nodes of a deployment say; returns 1 if something is wrong. */
    int checkCluster(ConnectionRequest request, boolean deep, Set<String> accepted, Console console);

    /** Lists the masters of a deployment. */
    int infoCluster(ConnectionRequest request, Console console);

    /** Sends a command to the nodes of a deployment. */
    int callCluster(ConnectionRequest request, CallRequest call, Console console);

    /** Asks all nodes the same, and shows the answers in one table. */
    int investigate(ConnectionRequest request, Investigation investigation, Console console);

    /** Shows, finds or changes single keys. */
    int onKeys(ConnectionRequest request, KeyRequest wanted, Console console);

    /**
     * Sets the node timeout of all nodes, or of none.
     *
     * @param confirmation typed name of the connection, empty for none
     */
    int setTimeout(ConnectionRequest request, long millis, String confirmation, Console console);

    /** Plans work on a cluster and carries it out; returns 1 if it was not brought to its end. */
    int operateCluster(ConnectionRequest request, OperationRequest operation, Console console);

    /**
     * Shows a plan from a file; returns 1 if it does not fit.
     *
     * @param request of the cluster that it is compared with, empty for none
     */
    int showPlan(Optional<ConnectionRequest> request, Path plan, Console console);

    /** Goes on with work that was not brought to its end, or back. */
    int resumeCluster(ConnectionRequest request, ResumeRequest resume, Console console);

    /** Tells what the Sentinels of a deployment think. */
    int infoSentinels(ConnectionRequest request, Console console);

    /**
     * Looks for what would keep Sentinels from a failover; returns 1 if there is something.
     *
     * @param files whether each shall write its file, to see whether it can
     * @param confirmation typed name of the connection, empty for none
     */
    int checkSentinels(
            ConnectionRequest request, boolean files, String confirmation, Set<String> accepted, Console console);

    /** Adds up keys; returns 1 if not all could be read. */
    int reportKeys(KeysRequest request, Console console);

    /** Tells what the logs of servers say; returns 1 if that is nothing. */
    int readLogs(LogRequest request, Console console);

    /** Lists or tells recorded incidents; returns 1 if they cannot be read. */
    int tellIncidents(IncidentJob.Request request, Console console);

    /** Records deployments until the process is told to end; returns 1 if it cannot begin. */
    int watch(WatchRequest request, Console console);

    /** Migrates all data to another deployment until the process is told to end, or until the switch; returns 1 if it cannot. */
    int migrate(MigrateRequest request, Console console);

    /** Opens the window on a simulation. */
    int showSimulation(SimulationSource source, Console console);

    /**
     * Simulates without a window and prints what happened.
     *
     * @param seconds virtual ones after the last thing that the simulation has for them
     */
    int replaySimulation(SimulationSource source, int seconds, Console console);

    /** Saves a simulation as a web page. */
    int savePage(SimulationSource source, PageRequest request, Console console);

    /** Saves lessons as web pages; those of the program if no files are named. */
    int saveLessons(List<Path> files, Path folder, boolean isJavaScript, Console console);

    /** Says how long writes would be refused; returns 1 if it could not be found out. */
    int forecast(SimulationSource source, ForecastRequest request, Console console);

    /** Simulates servers that Sentinels watch, and prints the verdict. */
    int runSentinels(SentinelGroupOptions group, Console console);

    /** Runs a simulation and prints the verdict. */
    int runSimulation(SimulationOptions simulation, Console console);
}
