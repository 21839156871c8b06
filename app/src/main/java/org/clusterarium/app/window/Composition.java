package org.clusterarium.app.window;

import java.io.Console;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.clusterarium.app.console.CallRequest;
import org.clusterarium.app.console.ClusterJob;
import org.clusterarium.app.console.ConnectionRequest;
import org.clusterarium.app.console.ConsoleRuns;
import org.clusterarium.app.console.ForecastJob;
import org.clusterarium.app.console.ForecastRequest;
import org.clusterarium.app.console.IncidentJob;
import org.clusterarium.app.console.Investigation;
import org.clusterarium.app.console.InvestigationJob;
import org.clusterarium.app.console.Jobs;
import org.clusterarium.app.console.KeyJob;
import org.clusterarium.app.console.KeyRequest;
import org.clusterarium.app.console.KeysJob;
import org.clusterarium.app.console.KeysRequest;
import org.clusterarium.app.console.LabTestJob;
import org.clusterarium.app.console.LogJob;
import org.clusterarium.app.console.LogRequest;
import org.clusterarium.app.console.MigrateJob;
import org.clusterarium.app.console.MigrateRequest;
import org.clusterarium.app.console.OperationJob;
import org.clusterarium.app.console.OperationRequest;
import org.clusterarium.app.console.PageJob;
import org.clusterarium.app.console.PageRequest;
import org.clusterarium.app.console.RemoteAccess;
import org.clusterarium.app.console.ReplayJob;
import org.clusterarium.app.console.ResumeJob;
import org.clusterarium.app.console.ResumeRequest;
import org.clusterarium.app.console.SentinelJob;
import org.clusterarium.app.console.SimulationJob;
import org.clusterarium.app.console.SimulationSource;
import org.clusterarium.app.console.SimulationSources;
import org.clusterarium.app.console.WatchJob;
import org.clusterarium.app.console.WatchRequest;
import org.clusterarium.app.storage.Settings;
import org.clusterarium.app.storage.SettingsLocation;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabTransport;
import org.clusterarium.simulator.scenario.SimulationOptions;
import org.clusterarium.simulator.sentinel.SentinelGroupOptions;

/**
 * Wires the modules together, the only place that does. Each job is made when it is asked for, so that a command line never loads
 * JavaFX.
 */
final class Composition implements Jobs {
    /** System property naming the folder of the demo; set by {@code mvn -Prun}. */
    static final String DEMO_PROPERTY = "clusterarium.demo.dir";

    private static final String DEMO_FOLDER = "clusterarium-demo";

    private final Properties properties;
    private final Map<String, String> environment;
    private final InputStream in;
    private final RemoteAccess access;

    /** @param in what a person types */
    Composition(Properties properties, Map<String, String> environment, InputStream in) {
        this(properties, environment, in, new RemoteAccess(properties, environment));
    }

    /** @param access to servers */
    Composition(Properties properties, Map<String, String> environment, InputStream in, RemoteAccess access) {
        this.properties = properties;
        this.environment = environment;
        this.in = in;
        this.access = access;
    }

    @Override
    public int openWindow(Optional<Path> file, Console console) {
        if (!Display.isPresent(properties, environment)) {
            return file.map(path -> console.failed("There is no display to show " + path + " on."))
                    .orElseGet(() -> withoutDisplay(console));
        }
        return window(
                console, settings -> file.<Opening>map(Opening.OfFile::new).orElse(Opening.last(settings)));
    }

    /** An installed command must not leave files where the user happens to be. */
    private int withoutDisplay(Console console) {
        if (!properties.containsKey(DEMO_PROPERTY) && !environment.containsKey(Display.HEADLESS_VARIABLE)) {
            console.complain("There is no display for the window.");
            console.err().println("Commands need none: clusterarium help. To see a failover: clusterarium lab demo.");
            console.err().flush();
            return 1;
        }
        console.err().println("There is no display: the demo runs without a window.");
        console.err().flush();
        return runDemo(LabOptions.DEFAULT, Optional.empty(), console);
    }

    @Override
    public int openWindowOn(NodeAddress server, Console console) {
        if (!Display.isPresent(properties, environment)) {
            return console.failed(
                    "There is no display for the window. Try: clusterarium cluster check " + server.hostAndPort());
        }
        return window(console, settings -> Opening.on(server, settings));
    }

    private int window(Console console, Function<Settings, Opening> choice) {
        Display.chooseRendering(properties, Path.of("/dev"));
        return new WindowJob(properties, environment, console).run(LabOptions.DEFAULT, choice);
    }

    @Override
    public Map<String, Path> folders() {
        Map<String, Path> folders = new TreeMap<>();
        folders.put("Settings", SettingsLocation.settingsFile(properties, environment));
        folders.put("Audit log, journals and history", SettingsLocation.stateFolder(properties, environment));
        return folders;
    }

    @Override
    public int runLab(LabOptions lab, LabTransport transport, Console console) {
        return new LabJob(console, new Rehearsal(properties, environment)).run(lab, transport);
    }

    @Override
    public int testApplication(LabTestJob.Request request, Console console) {
        return new LabTestJob(request, console).run();
    }

    @Override
    public int runDemo(LabOptions lab, Optional<Path> folder, Console console) {
        Display.useHeadlessPlatform();
        Path place = folder.orElseGet(() -> Path.of(properties.getProperty(DEMO_PROPERTY, DEMO_FOLDER)));
        return new DemoJob(place, console).run(lab);
    }

    @Override
    public int checkCluster(ConnectionRequest request, boolean deep, Set<String> accepted, Console console) {
        return cluster(console).check(request, deep, accepted);
    }

    @Override
    public int infoCluster(ConnectionRequest request, Console console) {
        return cluster(console).info(request);
    }

    @Override
    public int callCluster(ConnectionRequest request, CallRequest call, Console console) {
        return cluster(console).call(request, call);
    }

    @Override
    public int investigate(ConnectionRequest request, Investigation investigation, Console console) {
        return new InvestigationJob(cluster(console), console).run(request, investigation);
    }

    @Override
    public int onKeys(ConnectionRequest request, KeyRequest wanted, Console console) {
        return new KeyJob(cluster(console), console).run(request, wanted);
    }

    @Override
    public int setTimeout(ConnectionRequest request, long millis, String confirmation, Console console) {
        return cluster(console).setTimeout(request, millis, confirmation);
    }

    @Override
    public int operateCluster(ConnectionRequest request, OperationRequest operation, Console console) {
        return operations(console).operate(request, operation);
    }

    @Override
    public int showPlan(Optional<ConnectionRequest> request, Path plan, Console console) {
        return operations(console).show(request, plan);
    }

    @Override
    public int resumeCluster(ConnectionRequest request, ResumeRequest resume, Console console) {
        return new ResumeJob(cluster(console), console, runs(console)).resume(request, resume);
    }

    @Override
    public int infoSentinels(ConnectionRequest request, Console console) {
        return new SentinelJob(cluster(console), console).info(request);
    }

    @Override
    public int checkSentinels(
            ConnectionRequest request, boolean files, String confirmation, Set<String> accepted, Console console) {
        return new SentinelJob(cluster(console), console).check(request, files, confirmation, accepted);
    }

    @Override
    public int reportKeys(KeysRequest request, Console console) {
        return new KeysJob(cluster(console), access, console).report(request);
    }

    @Override
    public int readLogs(LogRequest request, Console console) {
        return new LogJob(console).run(request);
    }

    @Override
    public int tellIncidents(IncidentJob.Request request, Console console) {
        return new IncidentJob(access, console).run(request);
    }

    @Override
    public int watch(WatchRequest request, Console console) {
        return new WatchJob(access, environment, console).run(request);
    }

    @Override
    public int migrate(MigrateRequest request, Console console) {
        return new MigrateJob(access, request, console).run();
    }

    private OperationJob operations(Console console) {
        return new OperationJob(cluster(console), console, runs(console));
    }

    private ConsoleRuns runs(Console console) {
        return new ConsoleRuns(console, in, access.journals());
    }

    private ClusterJob cluster(Console console) {
        return new ClusterJob(access, console);
    }

    @Override
    public int showSimulation(SimulationSource source, Console console) {
        if (!Display.isPresent(properties, environment)) {
            return console.failed("There is no display to show the simulation on; sim replay needs none.");
        }
        return simulations(console)
                .with(source, scenario -> window(console, settings -> new Opening.Simulation(scenario)));
    }

    @Override
    public int savePage(SimulationSource source, PageRequest request, Console console) {
        return new SimulationSources(cluster(console), console, true)
                .with(source, scenario -> new PageJob(console).save(scenario, request));
    }

    @Override
    public int saveLessons(List<Path> files, Path folder, boolean isJavaScript, Console console) {
        return new PageJob(console).saveLessons(files, folder, isJavaScript);
    }

    @Override
    public int replaySimulation(SimulationSource source, int seconds, Console console) {
        return simulations(console).with(source, scenario -> new ReplayJob(console).run(scenario, seconds));
    }

    @Override
    public int forecast(SimulationSource source, ForecastRequest request, Console console) {
        return simulations(console).with(source, scenario -> new ForecastJob(console).run(scenario, request));
    }

    private SimulationSources simulations(Console console) {
        return new SimulationSources(cluster(console), console, false);
    }

    @Override
    public int runSentinels(SentinelGroupOptions group, Console console) {
        return new SimulationJob(console).run(group);
    }

    @Override
    public int runSimulation(SimulationOptions simulation, Console console) {
        return new SimulationJob(console).run(simulation);
    }
}
