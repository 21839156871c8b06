-- Reads the keys of one slot at the source: the value of each key, and behind it the time to live if it has one.
-- Strings come as they are, and without a PTTL where nothing expires. That is half the work of DUMP and PTTL.
-- All other values come as DUMP has them, in an array of one. The reply is nil if the values exceed one mebibyte.
-- Comments need lines of their own: the program drops such lines, and joins the others.
local most_bytes, at_once = 1048576, 16
local all, bytes, values = {}, 0, nil
local forever = string.find(redis.call('INFO', 'keyspace'), 'db0:keys=%d+,expires=0,')
for i, key in ipairs(KEYS) do
  local at = (i - 1) % at_once + 1
  if at == 1 then values = redis.call('MGET', unpack(KEYS, i, math.min(#KEYS, i + at_once - 1))) end
  local value = values[at]
  local dump = not value and redis.call('DUMP', key)
  bytes = bytes + #(value or dump or '')
  if bytes > most_bytes then return false end
  all[#all + 1] = dump and {dump} or value
  local life = forever and -1 or redis.call('PTTL', key)
  if life >= 0 then all[#all + 1] = life end
end
return all
