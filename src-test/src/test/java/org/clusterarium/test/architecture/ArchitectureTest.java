package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ArchitectureTest {
    private static final String ROOT = "org.clusterarium.";
    private static final String SAMPLE = "org.clusterarium.test.architecture.sample.";
    private static final String[] PURE_PACKAGES = Stream.of(
                    "model..",
                    "views.scene..",
                    "embeddednode.data.acl..",
                    "embeddednode.protocol.bus..",
                    "embeddednode.protocol.cluster..",
                    "embeddednode.data.command..",
                    "embeddednode.config..",
                    "embeddednode.core..",
                    "embeddednode.data.keyspace..",
                    "embeddednode.node..",
                    "embeddednode.data.script..",
                    "embeddednode.lua..",
                    "embeddednode.data.rdb..",
                    "embeddednode.protocol.replication..",
                    "embeddednode.resp..",
                    "embeddednode.protocol.sentinel..",
                    "simulator.engine..",
                    "simulator.fault..",
                    "simulator.invariant..",
                    "simulator.network..",
                    "simulator.sentinel..",
                    "simulator.survival..",
                    "simulator.virtual..")
            .map(ROOT::concat)
            .toArray(String[]::new);

    private static final JavaClasses MAIN = new ClassFileImporter().importPaths(classFolders("classes"));
    private static final JavaClasses TESTS = new ClassFileImporter().importPaths(classFolders("test-classes"));
    private static final JavaClasses SAMPLES =
            new ClassFileImporter().importPackages("org.clusterarium.test.architecture.sample");

    static List<ArchRule> houseRules() {
        return List.of(
                PackageRules.pure(PURE_PACKAGES),
                TimeRule.ofMonitor(),
                PackageRules.baseOnly(ROOT + "model.."),
                PackageRules.ignorantOf(
                        ROOT + "embeddednode..", ROOT + "simulator..", ROOT + "views..", ROOT + "app..", "javafx.."),
                PackageRules.ignorantOf(
                        ROOT + "views..", ROOT + "simulator..", ROOT + "embeddednode..", ROOT + "app.."),
                PackageRules.ignorantOf(ROOT + "simulator..", ROOT + "views..", ROOT + "app..", "javafx.."),
                PackageRules.ignorantOf(
                        ROOT + "app.engine..",
                        ROOT + "app.cli..",
                        ROOT + "app.window..",
                        ROOT + "app.collector..",
                        ROOT + "views.."),
                PackageRules.ignorantOf(ROOT + "app.window..", ROOT + "app.cli.."),
                PackageRules.ignorantOf(ROOT + "app.cli..", ROOT + "app.window.."),
                PackageRules.createdOnlyIn(Finding.class, ROOT + "model..", ROOT + "screenshots.."),
                PackageRules.onlyUsedIn("io.lettuce..", ROOT + "app..", ROOT + "simulator.workload.."),
                PackageRules.onlyUsedIn(
                        "io.netty..",
                        ROOT + "embeddednode.driver..",
                        ROOT + "app.engine.connect..",
                        ROOT + "simulator.workload.."),
                PackageRules.onlyUsedIn("javafx..", ROOT + "views..", ROOT + "app..", ROOT + "screenshots.."),
                PackageRules.onlyUsedIn("com.fasterxml..", ROOT + "app.."),
                PackageRules.onlyUsedIn("io.fabric8..", ROOT + "app.engine.kubernetes.."),
                PackageRules.onlyUsedIn("org.luaj..", ROOT + "embeddednode.lua.."),
                PackageRules.namedOnlyIn(
                        Shape.class,
                        ROOT + "model.topology.",
                        ROOT + "model.parse.",
                        ROOT + "model.observe.",
                        ROOT + "model.serverlog.LogReading",
                        ROOT + "app.engine.monitor.remote.ConnectionTester",
                        ROOT + "model.plan.CreatePlanner",
                        ROOT + "screenshots."),
                PackageRules.viewModelsWithoutToolkit(ROOT + "views.."),
                PackageRules.viewModelsAreTested(ROOT + "views..", TESTS),
                PackageRules.freeOfCycles(ROOT + "model.(*).."),
                PackageRules.freeOfCycles(ROOT + "embeddednode.(**)"),
                PackageRules.freeOfCycles(ROOT + "simulator.(*).."),
                PackageRules.freeOfCycles(ROOT + "views.(*).."),
                PackageRules.freeOfCycles(ROOT + "app.(*).."),
                PackageRules.freeOfCycles(ROOT + "(**)"));
    }

    static List<ArchRule> rulesThatSamplesBreak() {
        return List.of(
                PackageRules.pure(SAMPLE + "pure.clock"),
                PackageRules.pure(SAMPLE + "pure.thread"),
                PackageRules.pure(SAMPLE + "pure.socket"),
                PackageRules.pure(SAMPLE + "pure.random"),
                TimeRule.of(SAMPLE + "pure.clock.*"),
                TimeRule.of(SAMPLE + "pure.thread.*"),
                TimeRule.of(SAMPLE + "waiting.*"),
                PackageRules.baseOnly(SAMPLE + "basement.."),
                PackageRules.ignorantOf(SAMPLE + "basement..", "io.netty.."),
                PackageRules.onlyUsedIn("io.netty..", SAMPLE + "pure.."),
                PackageRules.namedOnlyIn(Shape.class, ROOT + "model.topology."),
                PackageRules.viewModelsWithoutToolkit(SAMPLE + "view.."),
                PackageRules.viewModelsAreTested(SAMPLE + "view..", TESTS),
                PackageRules.freeOfCycles(SAMPLE + "cycle.(*).."),
                PackageRules.freeOfCycles(SAMPLE + "nest.(**)"));
    }

    @ParameterizedTest
    @MethodSource("houseRules")
    void theHouseKeepsIts(ArchRule rule) {
        rule.check(MAIN);
    }

    @ParameterizedTest
    @MethodSource("rulesThatSamplesBreak")
    void aSampleIsRejectedBy(ArchRule rule) {
        assertThatThrownBy(() -> rule.check(SAMPLES)).isInstanceOf(AssertionError.class);
    }

    @Test
    void theRulesSeeEveryModule() {
        for (String module : Repository.MODULES) {
            assertThat(MAIN.stream().map(type -> type.getPackageName()))
                    .anyMatch(name ->
                            name.startsWith(ROOT + module.replaceAll(".*/", "").replace("-", "")));
        }
    }

    @Test
    void topLevelFoldersAreThoseOfTheHouse() throws Exception {
        try (Stream<Path> entries = Files.list(Repository.root())) {
            assertThat(entries.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString())
                            .filter(name -> !name.startsWith(".") && !name.equals("target")))
                    .isSubsetOf(
                            "app",
                            "docs",
                            "embedded-node",
                            "installer",
                            "model",
                            "screenshots",
                            "findings",
                            "simulator",
                            "src-test",
                            "views");
        }
    }

    private static List<Path> classFolders(String kind) {
        return Repository.MODULES.stream()
                .map(module ->
                        Repository.root().resolve(module).resolve("target").resolve(kind))
                .filter(Files::isDirectory)
                .toList();
    }

    /** Tests run on the class path. On the module path of the built program, the model can read only the records of packages that are open to it. */
    @Test
    void theModelCanReadEveryRecordThatTheAppSaves() throws IOException {
        String module = Files.readString(Repository.root().resolve("app/src/main/java/module-info.java"));

        assertThat(MAIN.stream()
                        .filter(type -> type.getPackageName().startsWith(ROOT + "app"))
                        .filter(type -> type.getFields().stream()
                                .anyMatch(field -> field.getRawType().isEquivalentTo(RecordFile.class)))
                        .flatMap(type -> type.getReferencedClassObjects().stream())
                        .map(ReferencedClassObject::getValue)
                        .filter(JavaClass::isRecord)
                        .map(JavaClass::getPackageName))
                .isNotEmpty()
                .allMatch(name -> name.startsWith(ROOT + "model")
                        || module.matches("(?s).*(opens|exports) " + Pattern.quote(name)
                                + "\\s+to[^;]*org.clusterarium.model.*"));
    }
}
