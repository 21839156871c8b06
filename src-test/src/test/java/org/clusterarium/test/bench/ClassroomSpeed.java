package org.clusterarium.test.bench;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;

/**
 * What a teacher waits for, in milliseconds. The argument is {@code cluster}, {@code future}, {@code film}, {@code frames} or {@code click}. {@code src-test/classroom-speed} runs this file
 * with any build since f3112da4, so it uses no other test class and finds the classes of the window by name.
 */
public final class ClassroomSpeed {
    private static final long SECOND = 1_000_000;
    private static final long TIMEOUT_SECONDS = 600;

    private static final List<String> PANELS =
            List.of("chaos", "nodes", "beliefs", "events", "slotmap", "topology", "whatif", "state");

    private final Object host;
    private final WindowViewModel window;

    private ClassroomSpeed() {
        Supplier<WindowSettings> settings = () -> WindowSettings.DEFAULT;
        Consumer<WindowViewModel> first = any -> {};
        CompletableFuture<Void> painted = new CompletableFuture<>();
        host = call(type("WindowHost"), null, "open", settings, first, (Runnable) () -> painted.complete(null));
        painted.join();
        window = (WindowViewModel) call(host.getClass(), host, "window");
        install(make("OwnLabs", window));
    }

    public static void main(String[] arguments) throws Exception {
        // the window would keep the process alive
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        ClassroomSpeed teacher = new ClassroomSpeed();
        // the window is not empty when a class begins
        Deployment small = teacher.start(3, 3);
        think(3);
        long nanos = switch (arguments[0]) {
            case "cluster" -> time(() -> teacher.start(10, 30));
            case "future" -> teacher.future(teacher.start(10, 30));
            case "frames" -> teacher.frames(teacher.startLarge(arguments));
            case "click" -> teacher.clicks(teacher.startLarge(arguments));
            case "film" -> teacher.film(small);
            default ->
                throw new IllegalArgumentException("cluster, future, film, frames or click, not " + arguments[0]);
        };
        System.out.println(arguments[0] + ", ms: " + nanos / 1_000_000);
        System.exit(0);
    }

    private Deployment startLarge(String[] arguments) {
        int nodes = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 200;
        return start(Math.max(3, nodes / 10), nodes / 2);
    }

    private Deployment start(int hosts, int masters) {
        NewLab wanted = new NewLab(NewLab.Kind.CLUSTER, true, hosts, masters, 1, 0, 5_000, 42);
        return drawn(2 * masters, () -> window.labs().get().orElseThrow().start(wanted));
    }

    /** After a minute the teacher goes back into the failover, and clicks a second later. */
    private long future(Deployment simulation) {
        run(simulation, 45);
        long killed = kill(simulation);
        run(simulation, 15);
        System.out.println("A minute is simulated");
        think(5);
        long moment = killed + 5 * SECOND;
        change(() -> window.moment().seek(moment));
        think(1);
        return time(
                () -> drawn(60, () -> window.simulations().get().orElseThrow().fork(simulation, moment)));
    }

    /** 25 seconds are 120 frames. */
    private long film(Deployment simulation) throws Exception {
        kill(simulation);
        run(simulation, 24);
        System.out.println("The failover is simulated");
        think(1);
        Path file = Files.createTempDirectory("film").resolve("failover.gif");
        Object dialogs = proxy(type("FileDialogs"), asked -> Optional.of(file));
        Class<?> painting = type("FilmFiles$Painter");
        // f3112da4 films its window
        String way = painting.getMethods()[0].getName().equals("at") ? "pictureAt" : "slides";
        Object painter = proxy(painting, arguments -> call(host.getClass(), host, way, arguments));
        install(make("FilmFiles", window, dialogs, painter));
        long nanos = time(() -> {
            change(() -> window.files(FileAction.SAVE_FILM).get().orElseThrow().run());
            await(() -> ask(() -> window.notice()
                    .get()
                    .filter(told -> told.text().contains(file.toString()))
                    .isPresent()));
        });
        System.out.println(Files.size(file) + " bytes in " + file);
        return nanos;
    }

    /** The time between two pulses of the window (p95), while a host dies and the user looks at one node. */
    private long frames(Deployment simulation) {
        List<Long> pulses = new ArrayList<>();
        List<Long> worked = new ArrayList<>();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        AnimationTimer timer = new AnimationTimer() {
            @Override
            public void handle(long ignored) {
                pulses.add(System.nanoTime());
                worked.add(threads.getCurrentThreadCpuTime());
            }
        };
        NodeId observed = ask(window.moment().snapshot()::get)
                .topology()
                .masters()
                .getFirst()
                .id();
        change(() -> window.selection().node().set(Optional.of(observed)));
        System.out.println("The cluster is drawn");
        think(5);
        long killed = kill(simulation);
        long collecting = collectingMillis();
        change(timer::start);
        think(20);
        change(timer::stop);
        System.out.printf(
                "%d virtual ms in 20 s; %d pulses; the garbage collector took %d ms%n",
                (simulation.nowMicros() - killed) / 1_000, pulses.size(), collectingMillis() - collecting);
        gaps("processor time of the window's thread", worked);
        return gaps("time", pulses);
    }

    /** The time from a click until it is drawn (p95), while a host dies. The teacher looks at nodes and opens each panel, three times over. */
    private long clicks(Deployment simulation) throws ReflectiveOperationException {
        Field shown = host.getClass().getDeclaredField("view");
        shown.setAccessible(true);
        Object view = shown.get(host);
        think(5);
        kill(simulation);
        List<Long> waits = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            for (String panel : PANELS) {
                NodeId node = ask(window.moment().snapshot()::get)
                        .topology()
                        .nodes()
                        .get(waits.size() % 6)
                        .id();
                waits.add(click("a node", () -> window.selection().node().set(Optional.of(node))));
                waits.add(click(
                        panel, () -> call(view.getClass(), view, "run", (Object) new String[] {"show." + panel})));
            }
        }
        waits.sort(null);
        System.out.printf(
                "clicks: median %.1f ms, longest %.1f ms%n", waits.get(waits.size() / 2) / 1e6, waits.getLast() / 1e6);
        return waits.get(waits.size() * 95 / 100);
    }

    private long click(String name, Runnable effect) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = ask(threads::getCurrentThreadCpuTime);
        long nanos = time(() -> {
            change(effect);
            call(host.getClass(), host, "awaitPaint");
        });
        long worked = ask(threads::getCurrentThreadCpuTime) - before;
        System.out.printf("%s: %.0f ms, of which the window's thread worked %.0f%n", name, nanos / 1e6, worked / 1e6);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(400));
        return nanos;
    }

    private static long collectingMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** Prints the steps of a clock that was read at each pulse, and returns their 95th percentile. In nanoseconds. */
    private static long gaps(String clock, List<Long> readings) {
        long[] gaps = IntStream.range(1, readings.size())
                .mapToLong(i -> readings.get(i) - readings.get(i - 1))
                .sorted()
                .toArray();
        long p95 = gaps[gaps.length * 95 / 100];
        System.out.printf(
                "%s between pulses: median %.1f ms, p95 %.1f ms, longest %.1f ms%n",
                clock, gaps[gaps.length / 2] / 1e6, p95 / 1e6, gaps[gaps.length - 1] / 1e6);
        return p95;
    }

    /** Returns when the window has painted another deployment with so many nodes. */
    private Deployment drawn(int nodes, Runnable request) {
        Optional<Deployment> before = ask(window.moment().deployment()::get);
        change(request);
        await(() -> ask(() -> !window.moment().deployment().get().equals(before)
                && window.moment().snapshot().get().topology().nodes().size() == nodes));
        call(host.getClass(), host, "picture");
        return ask(window.moment().deployment()::get).orElseThrow();
    }

    private static long kill(Deployment simulation) {
        simulation
                .lab()
                .orElseThrow()
                .inject(new Fault.KillHost("host02"))
                .toCompletableFuture()
                .join();
        return simulation.nowMicros();
    }

    private static void run(Deployment simulation, int seconds) {
        SimulationClock clock = simulation.clock().orElseThrow();
        long end = simulation.nowMicros() + seconds * SECOND;
        clock.runTo(end);
        await(() -> simulation.nowMicros() >= end && clock.speed() == 0);
    }

    private static long time(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return System.nanoTime() - start;
    }

    private static void think(int seconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        await(() -> System.nanoTime() - end >= 0);
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("Not done after " + TIMEOUT_SECONDS + " s");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    private static <T> T ask(Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, Platform::runLater).join();
    }

    private static void change(Runnable change) {
        CompletableFuture.runAsync(change, Platform::runLater).join();
    }

    private static void install(Object part) {
        change(() -> call(part.getClass(), part, "install"));
    }

    private static Class<?> type(String name) {
        ClassLoader loader = WindowViewModel.class.getClassLoader();
        boolean isEarlier = loader.getResource("org/clusterarium/app/window/OwnLabs.class") == null;
        try {
            return loader.loadClass("org.clusterarium.app." + (isEarlier ? "launch." : "window.") + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object proxy(Class<?> type, Function<Object[], Object> answer) {
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> answer.apply(arguments));
    }

    private static Object make(String name, Object... arguments) {
        try {
            Constructor<?> constructor = type(name).getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object call(Class<?> type, Object target, String name, Object... arguments) {
        try {
            Method method = Arrays.stream(type.getDeclaredMethods())
                    .filter(one -> one.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
