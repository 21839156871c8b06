-- Releases slots at the source: marks each one as migrating, and deletes its keys. Each slot is all or nothing.
-- A plain transaction would delete the keys even if the target were no master any more.
-- ARGV: the id of the target, then for each slot its number, the number of its keys, and the keys.
-- The keys are not in KEYS, because a server refuses keys of several slots there (CROSSSLOT).
-- Returns for each slot the number of keys that are left, or -1 if the slot was not released.
local at, left = 2, {}
while ARGV[at] do
  local slot, last = ARGV[at], at + 1 + ARGV[at + 1]
  local done = redis.pcall('CLUSTER', 'SETSLOT', slot, 'MIGRATING', ARGV[1])
  if not done.err then
    done = redis.pcall('DEL', unpack(ARGV, at + 2, last))
    if type(done) == 'table' then redis.call('CLUSTER', 'SETSLOT', slot, 'STABLE')
    else done = redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot) end
  end
  left[#left + 1] = type(done) == 'table' and -1 or done
  at = last + 1
end
return left
