package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.clusterarium.embeddednode.lua.LuaEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script of a stranger cannot take the memory, the stack or the thread of the process. */
class HostileScriptsTest {
    private final TestNode node = new TestNode();

    @BeforeEach
    void limit() {
        node.config.set(Directives.CLUSTERARIUM_SCRIPT_MEMORY, 2L << 20);
        node.host = new HostFacts() {
            @Override
            public ScriptHost scripts() {
                return new ScriptHost() {
                    @Override
                    public ScriptEngine newEngine(NodeConfig config) {
                        return LuaEngine.create(config);
                    }

                    @Override
                    public long maxSteps() {
                        return 3_000_000;
                    }
                };
            }
        };
        node.connect();
    }

    @AfterEach
    void theNextScriptRuns() {
        assertThat(eval("return #('x'):rep(1000000)")).isEqualTo(":1000000");
    }

    private String eval(String script) {
        return node.reply("EVAL", script, "0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return ('x'):rep(2^31 - 1)",
                "local s = 'x' while true do s = s .. s end",
                "local t = {} while true do pcall(function() t[#t + 1] = {} end) end",
                "local t while true do local u = t t = function() return u end end",
                "local t = {} for i = 1, 1e9 do t[i] = coroutine.wrap(function() local s = ('x'):rep(9999) coroutine.yield() end) t[i]() end",
                "local t = {} for i = 1, 1e9 do t[i] = ('x'):rep(9999):gmatch('.') end",
                "local t = {} for i = 1, 1e9 do t[i] = loadstring('return [[' .. ('x'):rep(9999) .. ']]') end",
                "local function f(...) return 1 + f(1, ...) end f()",
                "local s = ('x'):rep(9999) return s:gsub('.', s)",
                "local s, t = ('x'):rep(9999), {} for i = 1, 999 do t[i] = s end return table.concat(t)",
                "local t = {} for i = 1, 60 do t = {t, t} end return t",
                "local t = {} for i = 1, 60 do t = {t, t} end return cjson.encode(t)",
                "local t = {} for i = 1, 9 do t[i] = t end return cmsgpack.pack(t)",
                "return cjson.decode('[' .. ('{},'):rep(99999) .. '1]')",
                "for i = 1, 1e9 do redis.call('set', i, ('x'):rep(9999)) end",
                "while true do redis.log(redis.LOG_WARNING, ('x'):rep(9999)) end"
            })
    void memoryIsLimited(String script) {
        assertThat(eval(script)).startsWith("-ERR Script used more than 2097152 bytes of memory");
    }

    @Test
    void garbageDoesNotCount() {
        assertThat(eval("local n = 0 for i = 1, 200 do n = n + #('x'):rep(100000) end return n"))
                .isEqualTo(":20000000");
    }

    @Test
    void memoryThatALibraryKeepsBetweenCallsCounts() {
        node.reply(
                "FUNCTION",
                "LOAD",
                "#!lua name=l\nlocal t = {} redis.register_function('f', function() t[#t + 1] = ('x'):rep(500000) end)");
        assertThat(IntStream.range(0, 9).mapToObj(i -> node.reply("FCALL", "f", "0")))
                .startsWith("$nil", "$nil")
                .last()
                .asString()
                .startsWith("-ERR Script used more than");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do pcall(function() while true do end end) end",
                "return ('a'):rep(99):find(('a*'):rep(30) .. 'b')",
                "table.insert({}, -2^31, 1)",
                "return load(function() return ' ' end)"
            })
    void endlessWorkIsEndedInVirtualTime(String script) {
        assertThat(eval(script)).matches("-ERR Script (ran for more than 3000000 steps|used more than).*");
    }

    @Test
    void recursionIsAnError() {
        assertThat(eval("local function f() return pcall(f) end return select(-1, f())"))
                .isEqualTo("$C stack overflow");
        assertThat(eval("return ('a'):rep(5000):find(('a?'):rep(5000))")).contains("pattern too complex");
        assertThat(eval("return cmsgpack.unpack(('\\145'):rep(99999))")).contains("stack overflow");
        assertThat(eval("return cjson.decode(('['):rep(99999))")).contains("too many nested");
        assertThat(eval("return " + "(".repeat(99_999))).startsWith("-ERR Error compiling script");
        assertThat(eval("local t = {} t[1] = t return t")).contains("-ERR reached lua stack limit");
    }

    @Test
    void nothingLeadsOutOrToTheNextScript() {
        assertThat(
                        eval(
                                "local t = {} for name in pairs(_G) do t[#t + 1] = name end table.sort(t) return table.concat(t, ' ')"))
                .isEqualTo(
                        "$ARGV KEYS _G _VERSION assert bit cjson cmsgpack collectgarbage coroutine error gcinfo getmetatable ipairs "
                                + "load loadstring math next pairs pcall rawequal rawget rawset redis select setmetatable string struct table "
                                + "tonumber tostring type unpack xpcall");
        assertThat(eval("return type(loadstring('\\27LuaR'))")).isEqualTo("$nil");
        for (String change :
                List.of("getmetatable('').__index = {}", "table.insert(string, 1)", "getmetatable(_G).__index = nil")) {
            assertThat(eval(change)).contains("Attempt to modify a readonly table");
        }
        assertThat(eval("return redis.call('migrate', 'h', 1, 'k', 0, 9)")).contains("not allowed from script");
        assertThat(node.reply("CONFIG", "SET", "clusterarium-script-memory", "1gb"))
                .startsWith("-ERR");
    }

    @Test
    void twoNodesGiveTheSameAnswersWhereRealLuaShowsAddresses() {
        String script =
                "local t, r = {}, {tostring({}), math.random(1e9), gcinfo()} for i = 1, 50 do t[{}] = i t[function() end] = i end "
                        + "for _, i in pairs(t) do r[#r + 1] = i end return r";
        TestNode other = new TestNode();
        other.connect();
        assertThat(eval(script)).startsWith("*[$table: 0x").isEqualTo(other.reply("EVAL", script, "0"));
    }
}
