package org.clusterarium.web.build;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.web.browser.BrowserPage;
import org.jspecify.annotations.Nullable;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.diagnostics.DefaultProblemTextConsumer;
import org.teavm.diagnostics.Problem;
import org.teavm.model.CallLocation;
import org.teavm.tooling.EmptyTeaVMToolLog;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Runs TeaVM. */
final class PageCompiler {
    private final Path classes;
    private final Path target;

    PageCompiler(Path classes, Path target) {
        this.classes = classes;
        this.target = target;
    }

    /** Returns the names of all classes that are in the file. */
    Collection<String> wasm(String fileName) {
        return compile(new TeaVMTool(), TeaVMTargetType.WEBASSEMBLY_GC, fileName);
    }

    /** Compiles the simulator to a module of JavaScript. */
    Collection<String> javaScript(String fileName) {
        TeaVMTool tool = new TeaVMTool();
        tool.setJsModuleType(JSModuleType.ES2015);
        return compile(tool, TeaVMTargetType.JAVASCRIPT, fileName);
    }

    private Collection<String> compile(TeaVMTool tool, TeaVMTargetType type, String fileName) {
        List<File> path = Stream.concat(
                        Stream.of(classes.toFile()),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(File::new)
                                .filter(file -> file.getName().startsWith("teavm-")))
                .toList();
        tool.setTargetType(type);
        tool.setTargetDirectory(target.toFile());
        tool.setTargetFileName(fileName);
        tool.setMainClass(BrowserPage.class.getName());
        tool.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        tool.setObfuscated(true);
        tool.setLog(new EmptyTeaVMToolLog());
        tool.setClassPath(path);
        try (URLClassLoader loader = new RewrittenFirst(classes.toUri().toURL())) {
            tool.setClassLoader(loader);
            tool.generate();
        } catch (TeaVMToolException | IOException e) {
            throw new IllegalStateException("TeaVM cannot compile the simulator", e);
        }
        List<Problem> problems = tool.getProblemProvider().getSevereProblems();
        if (!problems.isEmpty()) {
            throw new IllegalStateException(
                    "TeaVM cannot compile the simulator:\n" + String.join("\n", words(problems)));
        }
        return List.copyOf(tool.getClasses());
    }

    /** TeaVM reads class files as resources: those that were rewritten hide their originals. */
    private static final class RewrittenFirst extends URLClassLoader {
        RewrittenFirst(URL folder) {
            super(new URL[] {folder}, PageCompiler.class.getClassLoader());
        }

        @Override
        public @Nullable URL getResource(String name) {
            URL rewritten = findResource(name);
            return rewritten == null ? super.getResource(name) : rewritten;
        }
    }

    private static List<String> words(List<Problem> problems) {
        List<String> words = new ArrayList<>();
        for (Problem problem : problems) {
            DefaultProblemTextConsumer text = new DefaultProblemTextConsumer();
            problem.render(text);
            CallLocation location = problem.getLocation();
            words.add(text.getText()
                    + (location == null ? "" : " at " + location.getMethod() + " " + location.getSourceLocation()));
        }
        return words.stream().distinct().toList();
    }
}
