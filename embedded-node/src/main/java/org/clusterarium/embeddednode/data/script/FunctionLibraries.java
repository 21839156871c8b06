package org.clusterarium.embeddednode.data.script;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.embeddednode.core.FunctionStore;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.jspecify.annotations.Nullable;

/** A node's function libraries and their functions (functions.c). Each change is atomic. */
public final class FunctionLibraries implements FunctionStore {
    record Library(String name, byte[] code, List<ScriptEngine.Registered> functions) {}

    /** How added libraries treat the existing ones, as in FUNCTION RESTORE. */
    enum Policy {
        APPEND,
        REPLACE,
        FLUSH
    }

    private final Scripting scripting;
    private Map<String, Library> libraries = new TreeMap<>();

    /** The functions by lower-case name. */
    private Map<String, Script> functions = new HashMap<>();

    public FunctionLibraries(Scripting scripting) {
        this.scripting = scripting;
    }

    @Override
    public List<byte[]> code() {
        return libraries.values().stream().map(Library::code).toList();
    }

    @Override
    public void replace(List<byte[]> code) {
        try {
            add(code.stream().map(library -> compile(library, false)).toList(), Policy.FLUSH);
        } catch (CommandError e) {
            throw new ScriptException(e.text());
        }
    }

    /** The function of that name in any case; null if there is none. */
    public @Nullable Script function(byte[] name) {
        return functions.get(Arguments.lowerCase(name));
    }

    public int functionCount() {
        return functions.size();
    }

    /** The estimated bytes of all functions' compiled code and variables, as of loading. */
    public long compiledBytes() {
        return functions.values().stream()
                .mapToLong(function -> function.program().memoryBytes())
                .sum();
    }

    Collection<Library> all() {
        return libraries.values();
    }

    boolean has(String library) {
        return libraries.containsKey(library);
    }

    static Shebang shebang(byte[] code) {
        if (!Shebang.begins(code)) {
            throw new CommandError("ERR Missing library metadata");
        }
        Shebang shebang = Shebang.of(code);
        if (shebang == null || shebang.words().isEmpty()) {
            throw new CommandError("ERR Invalid library metadata");
        }
        return shebang;
    }

    /** Runs a library's code to collect its functions, without installing the library. */
    Library compile(byte[] code, boolean fromClient) {
        Shebang shebang = shebang(code);
        String name = shebang.libraryName();
        try {
            List<ScriptEngine.Registered> registered =
                    scripting.engine().load(shebang.code(), scripting.loading(fromClient));
            if (registered.isEmpty()) {
                throw new CommandError("ERR No functions registered");
            }
            return new Library(name, code, registered);
        } catch (ScriptException e) {
            throw new CommandError(e.text());
        }
    }

    void add(List<Library> added, Policy policy) {
        Map<String, Library> all = policy == Policy.FLUSH ? new TreeMap<>() : new TreeMap<>(libraries);
        for (Library library : added) {
            if (all.put(library.name(), library) != null && policy != Policy.REPLACE) {
                throw new CommandError("ERR Library " + library.name() + " already exists");
            }
        }
        install(all);
    }

    void remove(String library) {
        Map<String, Library> rest = new TreeMap<>(libraries);
        if (rest.remove(library) == null) {
            throw new CommandError("ERR Library not found");
        }
        install(rest);
    }

    private void install(Map<String, Library> all) {
        Map<String, Script> byName = new HashMap<>();
        for (Library library : all.values()) {
            for (ScriptEngine.Registered function : library.functions()) {
                Script script = new Script(function.name(), Script.Kind.FUNCTION, function.flags(), function.program());
                if (byName.put(function.name().toLowerCase(Locale.ROOT), script) != null) {
                    throw new CommandError("ERR Function " + function.name() + " already exists");
                }
            }
        }
        libraries = all;
        functions = byName;
    }
}
