-- Returns OK if this user may send all commands of a relay. Without WATCH a change would be lost, and without DEL copies would stay behind.
-- redis.acl_check_cmd exists since 7.0, and needs no right of its own. Hardly any pattern has the key ~, except that of all keys.
for _, words in ipairs({
  {'WATCH', '~'}, {'UNWATCH'}, {'MULTI'}, {'EXEC'}, {'INFO'}, {'MGET', '~'}, {'DUMP', '~'}, {'PTTL', '~'},
  {'EXISTS', '~'}, {'DEL', '~'}, {'ASKING'}, {'RESTORE-ASKING', '~', '0', 'value'},
  {'CLUSTER', 'SETSLOT', '0', 'STABLE'}, {'CLUSTER', 'GETKEYSINSLOT', '0', '1'}, {'CLUSTER', 'COUNTKEYSINSLOT', '0'}}) do
  if not redis.acl_check_cmd(unpack(words)) then return 'NO' end
end
return 'OK'
