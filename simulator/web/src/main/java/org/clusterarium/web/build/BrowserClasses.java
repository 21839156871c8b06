package org.clusterarium.web.build;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.web.jdk.Tables;

/** The project's classes as TeaVM can compile them, with the tables that stand in for reflection. */
final class BrowserClasses {
    private static final List<Class<?>> READ_AS_TEXT = List.of(Fault.class, Scenario.class, TraceEvent.class);
    private static final List<String> TEXTS = List.of(
            "org.clusterarium.views.words.Fault",
            "org.clusterarium.views.words.Finding",
            "org.clusterarium.views.chaos.Chaos",
            "org.clusterarium.views.sentinel.Sentinel",
            "org.clusterarium.views.lesson.Lesson",
            "org.clusterarium.views.scene.Scene",
            "org.clusterarium.views.timeline.Timeline",
            "org.clusterarium.views.topology.Topology",
            "org.clusterarium.web.browser.Page");

    private BrowserClasses() {}

    /** The files with texts that are in the pages. */
    static List<String> textFiles() {
        return TEXTS.stream()
                .map(bundle -> bundle.replace('.', '/'))
                .flatMap(file -> Stream.of(file + ".properties", file + "_zh_CN.properties"))
                .toList();
    }

    static void write(SortedMap<String, byte[]> own, Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : own.entrySet()) {
            if (file.getKey().endsWith(".class") && !file.getKey().startsWith("org/clusterarium/web/build/")) {
                Path target = folder.resolve(file.getKey());
                Files.createDirectories(target.getParent());
                Files.write(target, ClassRewriter.rewrite(file.getValue()));
            }
        }
        compileTables(folder);
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(Tables.Source.class.getName()), "org.clusterarium.web.jdk.WrittenTables\n");
    }

    private static void compileTables(Path folder) {
        String source = TableWriter.source(READ_AS_TEXT, TEXTS);
        JavaFileObject file =
                new SimpleJavaFileObject(URI.create("string:///WrittenTables.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                };
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter compilerOutput = new StringWriter();
        List<String> options =
                List.of("-nowarn", "-proc:none", "-classpath", folder.toString(), "-d", folder.toString());
        if (!compiler.getTask(compilerOutput, null, null, options, null, List.of(file))
                .call()) {
            throw new IllegalStateException("The tables do not compile:\n" + compilerOutput);
        }
    }
}
