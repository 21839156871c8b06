package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;

/** The node runs on Java 17, and the rest of the program on a newer one: {@code model} is for both. */
class NodeNeedsTest {
    /** Of class files for Java 17. */
    private static final int VERSION = 61;

    private static final String MODEL = "org.clusterarium.model.";

    @Test
    void theModelClassesThatTheNodeNeedsFitItsJavaVersion() throws IOException {
        JavaClasses classes = new ClassFileImporter()
                .importPaths(List.of(
                        Repository.root().resolve("model/target/classes"),
                        Repository.root().resolve("embedded-node/target/classes")));
        Deque<JavaClass> open = new ArrayDeque<>();
        classes.stream().filter(type -> !type.getName().startsWith(MODEL)).forEach(open::add);
        Set<String> needed = new TreeSet<>();
        Set<String> tooNew = new TreeSet<>();
        while (!open.isEmpty()) {
            for (Dependency dependency : open.remove().getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass();
                if (target.getName().startsWith(MODEL) && !target.isArray() && needed.add(target.getName())) {
                    open.add(target);
                    if (version(target) > VERSION) {
                        tooNew.add(target.getName());
                    }
                }
            }
        }

        assertThat(needed).contains(MODEL + "topology.SlotSet", MODEL + "trace.TraceEvent");
        assertThat(tooNew)
                .describedAs("to be listed in model/pom.xml, which compiles them for Java 17")
                .isEmpty();
    }

    private static int version(JavaClass type) throws IOException {
        try (InputStream file = type.getSource().orElseThrow().getUri().toURL().openStream();
                DataInputStream data = new DataInputStream(file)) {
            data.readInt();
            data.readUnsignedShort();
            return data.readUnsignedShort();
        }
    }
}
