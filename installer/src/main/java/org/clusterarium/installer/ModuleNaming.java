package org.clusterarium.installer;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ModuleDesc;
import java.lang.constant.PackageDesc;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Adds a module descriptor to each automatic module, because jlink accepts only explicit modules.
 * The descriptor opens and exports all packages, requires what jdeps finds, provides the services in {@code META-INF}, and names those that the jar loads.
 * This makes the whole program part of a relocatable runtime. An AOT cache for a module path is valid only where it was created (AOTClassLocationConfig::validate).
 */
final class ModuleNaming {
    private static final String DESCRIPTOR = "module-info.class";
    private static final String MULTI_RELEASE = "25";

    private final Path modules;

    /** @param modules folder with the program's jars, which are changed in place */
    ModuleNaming(Path modules) {
        this.modules = modules;
    }

    /** Adds the missing descriptors and returns the names of all modules in the folder, in alphabetical order. */
    Set<String> complete() throws IOException {
        for (ModuleReference module : ModuleFinder.of(modules).findAll()) {
            if (module.descriptor().isAutomatic()) {
                addDescriptor(module.descriptor(), Path.of(module.location().orElseThrow()));
            }
        }
        return ModuleFinder.of(modules).findAll().stream()
                .map(module -> module.descriptor().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void addDescriptor(ModuleDescriptor automatic, Path jar) throws IOException {
        Set<String> required = required(jar);
        Set<ClassDesc> used = usedServices(jar, automatic.packages());
        byte[] descriptor = ClassFile.of().buildModule(ModuleAttribute.of(ModuleDesc.of(automatic.name()), module -> {
            module.moduleFlags(ClassFile.ACC_OPEN);
            required.forEach(name ->
                    module.requires(ModuleDesc.of(name), name.equals("java.base") ? ClassFile.ACC_MANDATED : 0, null));
            automatic.packages().forEach(name -> module.exports(PackageDesc.of(name), 0));
            used.forEach(module::uses);
            automatic.provides().stream()
                    .filter(this::isServiceAvailable)
                    .forEach(service -> module.provides(
                            ClassDesc.of(service.service()),
                            service.providers().stream().map(ClassDesc::of).toArray(ClassDesc[]::new)));
        }));
        try (FileSystem zip = FileSystems.newFileSystem(URI.create("jar:" + jar.toUri()), Map.of())) {
            Files.write(zip.getPath(DESCRIPTOR), descriptor);
        }
    }

    /**
     * The services that a jar may load. An automatic module may load any service, but an explicit one only those that it declares.
     * They are its own types that appear as class literals in a class that calls {@link ServiceLoader}.
     */
    private static Set<ClassDesc> usedServices(Path jar, Set<String> packages) throws IOException {
        Set<ClassDesc> services = new LinkedHashSet<>();
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                if (entry.getName().endsWith(".class")) {
                    ClassModel type =
                            ClassFile.of().parse(file.getInputStream(entry).readAllBytes());
                    if (callsServiceLoader(type)) {
                        classLiterals(type)
                                .filter(literal -> packages.contains(literal.packageName()))
                                .forEach(services::add);
                    }
                }
            }
        }
        return services;
    }

    private static boolean callsServiceLoader(ClassModel type) {
        return StreamSupport.stream(type.constantPool().spliterator(), false)
                .anyMatch(entry -> entry instanceof ClassEntry named
                        && named.asInternalName().equals("java/util/ServiceLoader"));
    }

    private static Stream<ClassDesc> classLiterals(ClassModel type) {
        return type.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .flatMap(element ->
                        element instanceof ConstantInstruction load && load.constantValue() instanceof ClassDesc literal
                                ? Stream.of(literal)
                                : Stream.empty());
    }

    /** The modules that a jar requires, parsed from {@code jdeps -s}: {@code file.jar -> other.jar} or {@code file.jar -> module.of.the.jdk}. */
    private Set<String> required(Path jar) throws IOException {
        Map<String, String> names = new TreeMap<>();
        for (ModuleReference module : ModuleFinder.of(modules).findAll()) {
            names.put(fileName(module), module.descriptor().name());
        }
        String classPath = names.keySet().stream()
                .filter(file -> !file.equals(lastPart(jar.toString())))
                .map(file -> modules.resolve(file).toString())
                .collect(Collectors.joining(File.pathSeparator));
        String summary = new Tool("jdeps")
                .run(List.of(
                        "--multi-release",
                        MULTI_RELEASE,
                        "--ignore-missing-deps",
                        "-s",
                        "-cp",
                        classPath,
                        jar.toString()));
        Set<String> required = Arrays.stream(summary.split("\\R"))
                .map(line -> line.split(" -> "))
                .filter(sides -> sides.length == 2)
                .map(sides -> lastPart(sides[1].strip()))
                .map(other -> names.getOrDefault(other, other))
                .filter(other -> other.matches("[\\w.]+"))
                .collect(Collectors.toCollection(TreeSet::new));
        required.add("java.base");
        return required;
    }

    /** The file name of a path; jdeps names jars by their paths. */
    private static String lastPart(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    private static String fileName(ModuleReference module) {
        return Path.of(module.location().orElseThrow()).getFileName().toString();
    }

    /** Whether the service's package is in one of our jars or in the JDK. Other services are left out. */
    private boolean isServiceAvailable(ModuleDescriptor.Provides service) {
        String type = service.service();
        String packageName = type.substring(0, type.lastIndexOf('.'));
        return Stream.of(ModuleFinder.of(modules), ModuleFinder.ofSystem())
                .flatMap(finder -> finder.findAll().stream())
                .anyMatch(module -> module.descriptor().packages().contains(packageName));
    }
}
