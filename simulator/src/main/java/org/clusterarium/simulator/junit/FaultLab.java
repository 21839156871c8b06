package org.clusterarium.simulator.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.clusterarium.simulator.labtest.Endpoints;
import org.clusterarium.simulator.labtest.LabTest;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.simulator.labtest.RepeatedWork;
import org.clusterarium.simulator.survival.Limits;
import org.clusterarium.simulator.survival.Outcome;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * {@code lab test} for JUnit. Put it into a static field with {@code @RegisterExtension}. The lab runs during all tests of the class, and system
 * properties tell Spring Boot its addresses.
 */
public final class FaultLab implements BeforeAllCallback, AfterAllCallback {
    private final LabTestOptions options;
    private final Map<String, @Nullable String> replacedProperties = new HashMap<>();
    private @Nullable LabTest lab;
    /** The class that started the lab. JUnit also calls for each class that is nested in it. */
    private String owner = "";

    /** @param options such as {@link LabTestOptions#DEFAULT} */
    public FaultLab(LabTestOptions options) {
        this.options = options;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (lab == null) {
            owner = context.getUniqueId();
            lab = LabTest.start(options);
            endpoints()
                    .springProperties()
                    .forEach((name, value) -> replacedProperties.put(name, System.setProperty(name, value)));
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getUniqueId().equals(owner) && lab != null) {
            lab.close();
            lab = null;
            replacedProperties.forEach((name, value) -> System.getProperties().compute(name, (same, ours) -> value));
        }
    }

    /** Where your client connects. */
    public Endpoints endpoints() {
        return lab().endpoints();
    }

    /**
     * Plays the faults while a thread repeats the work, about 50 times per second. The work may throw exceptions.
     *
     * @throws org.clusterarium.simulator.labtest.LabTestException if the work does not read or write keys of the lab
     */
    public List<Outcome> play(RepeatedWork.Work work) {
        return lab().run(new RepeatedWork(work), outcome -> {});
    }

    /**
     * Plays the faults as {@link #play} does, and checks the result.
     *
     * @throws AssertionError with the reasons, if the work does not recover from a fault or exceeds a limit
     */
    public void assertSurvives(Limits limits, RepeatedWork.Work work) {
        String failures = play(work).stream()
                .filter(outcome -> !limits.violations(outcome).isEmpty())
                .map(outcome -> outcome.summary() + ". " + String.join(" ", limits.violations(outcome)) + "\n  "
                        + String.join("\n  ", outcome.why())
                        + outcome.errors().stream()
                                .map(error -> "\n  " + error.count() + " × " + error.text())
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
        if (!failures.isEmpty()) {
            throw new AssertionError(failures);
        }
    }

    private LabTest lab() {
        return Objects.requireNonNull(
                lab, "The lab does not run. Put FaultLab into a static field with @RegisterExtension.");
    }
}
