-- One script a line. Each runs with the keys a and b and the arguments 1 and two, after the ones before it.
-- numbers
return {tostring(0.1+0.2), 1e15 .. '', 1e14 .. '', 2^53 .. '', 1/3 .. '', 1e100 .. '', 1e-5 .. '', 1/0 .. '', 1700000000123 .. '', 1700000000123.5 .. ''}
return {3.99, -3.99, 2^63, 7 % -3, -7 % 3, 5.5 % 2 .. '', 2^0.5 .. '', 2^31, 2147483647 + 1, -2147483648 - 1, 65536 * 65536, 0x7fffffffff}
return {tonumber('0x1F'), tonumber(' 12 '), tostring(tonumber('1e')), tonumber('1e2'), tostring(tonumber('')), tostring(tonumber('-')), tonumber('z', 36), tonumber('777', 8), tostring(tonumber('inf')), tonumber('007'), tonumber('+5'), '10' + '5', tostring(tonumber('1d'))}
return {math.floor(-1.5), math.ceil(1.2), math.max(1, 5, 3), math.min(4, '2'), math.fmod(-7, 3), math.sqrt(2) .. '', math.log(10) .. '', math.pow(2, 10), math.huge .. '', math.modf(3.7), math.ldexp(1, 4), math.frexp(8)}
math.randomseed(42) return {math.random(100), math.random(10, 20), math.random() .. ''}
return math.random(0)
redis.call('set', KEYS[1], 0.1) redis.call('set', KEYS[2], 1700000000123 * 4096) return redis.call('mget', KEYS[1], KEYS[2])
return {bit.band(0xff, 0x0f, 7), bit.bor(1, 2), bit.bxor(5, 1), bit.bnot(0), bit.lshift(1, 31), bit.rshift(-1, 28), bit.arshift(-16, 2), bit.rol(1, 33), bit.tohex(255), bit.tohex(255, -4), bit.bswap(1), bit.tobit(2^40 + 5), bit.band(1700000000123 * 4096 + 7, 0xfff)}
-- strings
return string.format('%5d|%-5d|%05d|%+d|%x|%X|%#x|%o|%c|%5s|%-5s|%.2s|%%|%i|%u|%.3d', 1, 2, 3, 4, 255, 255, 255, 8, 65, 'a', 'b', 'xyz', 7.9, 9, 5)
return string.format('%f|%.2f|%10.3f|%.0f|%.0f|%e|%.3E|%g|%g|%g|%.17g|%g|%08.2f|%G|%#g|%e|%g', 1.5, 2.675, math.pi, 0.5, 1.5, 12345.678, 0.00012, 100000, 1000000, 0.0001, 0.1, 1e-5, -1.5, 1e-10, 1, 0, 999999.5)
return string.format('%q', 'a\nb"\\\0\r')
return string.format('%d', 'x')
return string.format('%y', 1)
return string.format('%s')
return {('abc'):upper(), ('ABC'):lower(), ('abc'):reverse(), ('ab'):rep(3), ('hello'):sub(2, -2), ('hello'):sub(-3), ('hello'):sub(0), ('hello'):sub(9), ('é'):len(), string.char(0, 255, 65), ('abc'):byte(1, -1)}
return {{string.find('a.b', '.', 1, true)}, {string.find('hello', 'l+')}, {string.find('hello', '(h)(e)')}, {string.find('abc', 'b', -1)}, {string.find('abc', '', 10)}, {string.find('abc', '()b()')}}
return {{string.match('k:12:x', '^(%a+):(%d+)')}, string.match(' a b ', '^%s*(.-)%s*$'), string.match('f(a(b))c', '%b()'), string.match('THE (quick)', '%f[%a]%l+'), string.match('abab', '(ab)%1'), string.match('a-]', '[]%-]+'), string.match('x1_', '[^%d]+$'), string.match('ab', 'a?c?b'), string.match('\200a', '%A'), string.match('B-', '%B%-')}
return {{string.gsub('hello', 'l', '%0%0')}, {string.gsub('abc', '', '-')}, {string.gsub('a b', '(%w) (%w)', '%2 %1')}, {string.gsub('abc', '%w', {a = 1, b = false})}, {string.gsub('abc', '.', function(c) return c:byte() end, 2)}, {string.gsub('aaa', '^a', 'b')}, {string.gsub('a', 'a', '%%')}, {string.gsub('abc', 'b*', 'x')}}
local t = {} for k, v in string.gmatch('a=1, b=2', '(%w+)=(%w+)') do t[#t + 1] = k .. v end for w in ('a,,b'):gmatch('[^,]*') do t[#t + 1] = w end return t
return string.find('a', '[a')
return string.find('a', '(a')
return string.gsub('a', 'a', '%2')
return {'\200' > 'a', 'a' < 'B', 'a' <= 'a', [[x]] .. [==[]]]==] .. '\65\t', 'é'}
-- tables
local t = {5, 2, 8, 1, 9, 3} table.sort(t) table.insert(t, 7) table.insert(t, 1, 0) table.remove(t, 2) table.remove(t) return {table.concat(t, ','), #t, table.getn(t), table.maxn({[7] = 1}), table.concat(t, '', 2, 3)}
local t = {} for i = 1, 200 do t[i] = {i * 7919 % 13, i} end table.sort(t, function(x, y) return x[1] > y[1] end) return t
local t = {} for i = 1, 20 do t[i] = 1 end table.sort(t, function() return true end)
return {#{1, nil, 3}, #{nil}, select('#', unpack({1, nil, 3})), select('#', nil, nil), select(-1, 1, 2), #{[1] = 1, [2] = 2, 'x'}}
return table.concat({1, {}, 3})
return unpack({}, 1, 8001)
local t = {} for i = 1, 7000 do t[i] = i end return redis.call('rpush', 'list', unpack(t))
math.randomseed(1) local t, sums = {}, {} for round = 1, 60 do for i = 1, 300 do local k = math.random(round * 5) k = ({k, k, k, 'k' .. k, k + 0.5, -k, ('x'):rep(40) .. k})[math.random(7)] t[k] = math.random(3) > 1 and i or nil end local sum = 0 for k, v in pairs(t) do sum = sum + t[k] + v if v % 5 == 0 then t[k] = nil end end sums[round] = sum end return sums
local t = {} t[nil] = 1
local q, sum = {}, 0 for i = 1, 999 do q[i] = i if i > 5 then sum = sum + q[i - 5] q[i - 5] = nil end end for k, v in pairs(q) do sum = sum + k * v end q[1] = 1 return {sum, q[999], q[1]}
local t = {} for i = 10, 1, -1 do t[i] = i end local n = 0 for _ in ipairs(t) do n = n + 1 end t[10] = nil return {n, #t, tostring(next({}))}
-- the language
local fs = {} for i = 1, 3 do local j = i * 2 fs[i] = function() j = j + 1 return i + j end end return {fs[1](), fs[1](), fs[2](), fs[3]()}
local function f(...) local a, b = ... return select('#', ...), a, b, ... end return {f(1, 2, 3)}
local function loop(n) if n == 0 then return 'done' end return loop(n - 1) end return loop(100000)
local function deep(n) if n == 0 then return 0 end return 1 + deep(n - 1) end return deep(10000)
local n = 0 repeat local x = n n = n + 1 until x > 3 while true do n = n + 1 if n > 9 then break end end for i = 1, 0 do n = 0 end for i = 1, 2, 0.5 do n = n + i end return n
return {nil or 1, false and 1 or 2, 1 and 3, not nil, 1 == 1.0, '1' == 1, 1 < 2}
local mt = {__add = function(a, b) return 1 end, __concat = function(a, b) return 'c' end, __call = function(self, x) return x end, __eq = function() return true end, __lt = function() return true end, __unm = function() return 4 end, __len = function() return 9 end, __tostring = function() return 't' end, __index = function(t, k) return k end, __newindex = function(t, k, v) rawset(t, k, v + 1) end} local a, b = setmetatable({}, mt), setmetatable({}, mt) a.n = 1 return {a + 1, 'x' .. 'y' .. a, a(5), a == b, a < b, a <= b, -a, #a, tostring(a), a.key, a.n}
local co = coroutine.create(function(a) local b = coroutine.yield(a + 1) local function inner() return coroutine.yield(b * 2) end return inner(), 'end' end) return {{coroutine.resume(co, 1)}, {coroutine.resume(co, 5)}, coroutine.status(co), {coroutine.resume(co, 7)}, {coroutine.resume(co)}, coroutine.status(co)}
local t = {} for v in coroutine.wrap(function() for i = 1, 3 do coroutine.yield(i) end end) do t[v] = v end return {t, {coroutine.resume(coroutine.create(function() return pcall(coroutine.yield) end))}, {coroutine.resume(coroutine.create(function() error('x') end))}}
return {loadstring('return ...')(2), type(loadstring('x x')), _VERSION, select(2, pcall(loadstring('error("e")')))}
-- errors
local job; return job.id
local t = {a = {}} return t.a.b.c
local t = {} return t.x + 1
local t = {} return 'a' .. t.x
local t = {} t:run()
local f; (function() f() end)()
return 1 < 'a'
return {} < {}
return #nil
return ARGV[2] * 2
return nosuch
x = 1
redis.call = nil
rawset(_G, 'x', 1)
setmetatable(_G, {})
for i = 1, 'x' do end
error('plain')
error('bare', 0)
error({err = 'MY error'})
local function f() error('up', 2) end return {pcall(f)}
return {{pcall(error, 'x')}, {pcall(error, {err = 'E t'})}, {xpcall(function() error('a') end, function(e) return e .. '!' end)}, {pcall(string.rep)}}
assert(false, 'why')
assert(nil)
return ipairs()
return os
return io
return require
return debug
return print
return loadfile
-- redis
return {redis.call('set', KEYS[1], ARGV[2]), redis.call('get', KEYS[1]), redis.call('get', 'none'), redis.call('del', KEYS[2]), redis.call('lrange', 'list', 0, 1), redis.call('type', 'list').ok}
return redis.call('incr', KEYS[1])
return redis.pcall('incr', KEYS[1])
return {pcall(redis.call, 'incr', KEYS[1])}
return redis.call('nosuch')
return redis.call('get')
return redis.call()
return redis.pcall('get', {})
return redis.call('multi')
return redis.call('eval', 'return 1', 0)
return redis.call('xread', 'block', 0, 'streams', 's', '$')
redis.call('select', 3) redis.call('set', 'in3', 1) return redis.call('dbsize')
return redis.call('exists', 'in3')
return {redis.error_reply('CODE text'), redis.error_reply('word'), redis.error_reply('-X y\r\n'), redis.status_reply('FINE'), redis.status_reply(1), redis.sha1hex('abc'), redis.REDIS_VERSION_NUM > 0x70000, redis.replicate_commands(), redis.acl_check_cmd('get', 'a'), redis.LOG_WARNING, redis.REPL_ALL}
return {1, true, false, 'x', {double = 1.5}, {big_number = '123'}, {map = {a = 1}}, {set = {a = true}}, {verbatim_string = {format = 'txt', string = 'v'}}, {ok = 'a\nb'}, nil, 2}
redis.setresp(3) redis.call('hset', 'h', 'f', 'v') redis.call('zadd', 'z', 1.5, 'm') redis.call('sadd', 's1', 'm') return {true, false, redis.call('hgetall', 'h'), redis.call('zscore', 'z', 'm'), redis.call('smembers', 's1'), type(redis.call('get', 'none'))}
redis.setresp(4)
redis.set_repl(9)
redis.log(9, 'x')
#!lua flags=no-writes¶return redis.call('set', 'a', 1)
#!lua flags=no-writes,allow-oom¶¶return redis.call('publish', 'a', 1)
#!lua flags=odd¶return 1
#!lua odd¶return 1
#!python¶return 1
#!lua
-- cjson
return {cjson.encode({1, 'a/"\n\1\127é', true, {}, {x = cjson.null}, 0.1, 1700000000123456, {[2] = 1}, {[1.5] = 1}}), cjson.encode('x'), cjson.encode(nil), tostring(cjson.null)}
local v = cjson.decode(' {"a": [1, -2.5e1, "\\u00e9\\ud83d\\ude00\\n", null, true, {}], "b": {"c": 0x10}} ') return {v.a[1], v.a[2], v.a[3], v.a[4] == cjson.null, v.a[5], #v.a, v.b.c}
local t = {} for i, text in ipairs({'', '{', '[1,]', '{"a" 1}', '{1:2}', '"a', '"\\x"', '"\\ud83d"', 'nul', '1 2', '[1 2]', '-'}) do t[i] = select(2, pcall(cjson.decode, text)) end return t
return cjson.encode({[20] = 1})
return cjson.encode(1/0)
return cjson.encode({f = type})
cjson.encode_max_depth(9) local t = {} t[1] = t return cjson.encode(t)
-- cmsgpack and struct
return cmsgpack.pack(0, 127, 128, 255, 256, 65535, 65536, 2^32, -1, -32, -33, -128, -129, -32768, -32769, -2^31, -2^31 - 1, 1.5, 0.1, 1/0, true, false, nil, '', ('x'):rep(32), ('x'):rep(256), {}, {1, 2}, {a = 1}, {[2] = 1})
local t = {cmsgpack.unpack(cmsgpack.pack(200, -200, 70000, -70000, 2^40, -2^40, 1.5, ('x'):rep(40), ('y'):rep(300), {1, {2}}, true))} t[#t + 1] = cmsgpack.unpack('\129\161a\1').a return t
return {{cmsgpack.unpack_one('\1\2\3', 1)}, {cmsgpack.unpack_limit('\1\2\3', 5)}, {pcall(cmsgpack.unpack, '\220\0')}, {pcall(cmsgpack.unpack, '\193')}}
local t = {} t[1] = t return cmsgpack.pack(t)
return {struct.pack('>I2<i4bBhHlLc3sxdf', 258, -2, -1, 255, 3, 4, 5, 6, 'abcd', 'z', 1.5, 2.5), struct.pack('!4bi', 1, 2), struct.size('!8bdh')}
return {{struct.unpack('dLc0', struct.pack('dLc0', 12, 3, 'abc'))}, {struct.unpack('>hs', 'x\255\254ab\0', 2)}, {struct.unpack('Bc0i3', '\2ab\255\255\255')}}
return struct.unpack('i', 'a')
return struct.pack('?', 1)
