package org.clusterarium.test.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The rule that lets the monitor run in simulated time: it reads a clock, starts a thread and blocks only through {@code Time}. */
final class TimeRule {
    private static final String MONITOR = ".*\\.app\\.engine\\.(monitor\\.(poll|survey|remote|fleet)\\..*|.*\\."
            + "(HostResolver|BackgroundTasks|InspectionService|SessionFiles|StoredFactsReader|KnownServers)\\b.*)";

    /** What only a person or a command asks for, the history, and the heap of the process. */
    private static final String BESIDE_THE_WATCH =
            ".*[.$](AddressGuess|ConnectionTester|HotKeyFinder|JoinCandidates|KeyFormat|MappedSurvey"
                    + "|NodeInvestigator|OutsideServer|SessionConsole|Recorder|DeploymentRecorder)\\b.*";

    private static final Pattern REAL_TIME = Pattern.compile(String.join(
            "|",
            "System\\.(nanoTime|currentTimeMillis)",
            "(Instant|Local\\w+|ZonedDateTime)\\.now",
            "(Clock|InstantSource)\\.system\\w*",
            "Thread\\.(?!currentThread|interrupt|isInterrupted).*",
            "(Executors|ForkJoinPool|LockSupport|CountDownLatch|Semaphore|Timer)\\..*",
            "(TimeUnit\\.sleep|Object\\.wait|\\w*BlockingQueue\\.(take|put)|ClusterGateway\\.ask)",
            "(Completable)?Future\\.(join|get|orTimeout|completeOnTimeout|delayedExecutor)"));

    private TimeRule() {}

    static ArchRule ofMonitor() {
        return of(MONITOR);
    }

    /** @param names a pattern for the full names of the classes */
    static ArchRule of(String names) {
        return noClasses()
                .that(DescribedPredicate.<JavaClass>describe(
                        "match " + names,
                        type -> type.getName().matches(names) && !type.getName().matches(BESIDE_THE_WATCH)))
                .should(new ArchCondition<>("read the system clock, start a thread or block outside Time") {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        type.getAccessesFromSelf().stream()
                                .filter(TimeRule::needsRealTime)
                                .forEach(access ->
                                        events.add(SimpleConditionEvent.satisfied(access, access.getDescription())));
                    }
                })
                .because("simulations prove what the monitor says, and replay it from a seed");
    }

    private static boolean needsRealTime(JavaAccess<?> access) {
        String name = access.getTargetOwner().getSimpleName() + "." + access.getName();
        if (name.equals("Time.REAL")) {
            // as the default of a shorter constructor
            return !access.getOrigin().isConstructor();
        }
        return REAL_TIME.matcher(name).matches()
                || takes(access, TimeUnit.class) && name.matches("\\w*BlockingQueue\\..*")
                || name.matches("Complet\\w+\\.\\w+Async") && !takes(access, Executor.class);
    }

    private static boolean takes(JavaAccess<?> access, Class<?> parameter) {
        return access.getTarget() instanceof CodeUnitAccessTarget code
                && code.getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(parameter));
    }
}
