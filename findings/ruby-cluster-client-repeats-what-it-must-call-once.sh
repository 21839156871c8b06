#!/usr/bin/env bash
# redis-cluster-client 0.17.4 for Ruby with a cluster of Redis 8.0.6. A shop books 100 points with call_once, the method that redis-client offers for commands
# that must never be repeated. It also sets reconnect_attempts to 0. The master stands still for three seconds, and the timeout is one second.
# Expected: a timeout error, and at most 100 points. That is what the plain redis-client 0.31.0 does with the same settings.
# Found: the call succeeds, and the account has 200 points. The cluster client has a loop of its own that sends any command again after a timeout.
. "$(dirname "$0")/lib/servers.bash"

whole ruby-redis-cluster-client-0.17.4 bin/ruby3.3 ruby ruby-redis-cluster-client=0.17.4-1 ruby-redis-client=0.31.0-1
node redis-8.0.6 24130
meet 24130
gems=$root/files/usr/share/rubygems-integration/all
RUBYLIB=$(find "$gems"/gems/*/lib "$root"/files/usr/lib/{,*/}ruby/{3.3.0,vendor_ruby} -maxdepth 0 2>/dev/null | paste -sd:); export RUBYLIB GEM_PATH=$gems

cat >"$work/points.rb" <<'END'
require "redis_cluster_client"

master, url, settings = Integer(ARGV[0]), "redis://127.0.0.1:24130", { timeout: 1, reconnect_attempts: 0 }
{ plain: RedisClient.config(url:, **settings), cluster: RedisClient.cluster(nodes: [url], **settings) }.each do |name, config|
  client = config.new_client
  client.call("SET", name, 0)
  Process.kill("STOP", master)
  waking = Thread.new { sleep 3; Process.kill("CONT", master); sleep 0.5 }
  answer = begin client.call_once("INCRBY", name, 100); rescue RedisClient::Error => error; error.class end
  waking.join
  puts "#{name} client: the answer is #{answer}, and the account has #{client.call("GET", name)} points"
end
END
timeout 60 "$root/run" "$work/points.rb" "${pid[24130]}" 2>"$work/errors" || not_tried "$(head -1 "$work/errors")"
[ "$(cli 24130 GET plain)" = 100 ] || not_tried "the plain client did not book the points once"
[ "$(cli 24130 GET cluster)" -gt 100 ] || changed "the cluster client does not repeat the command"
as_found "call_once books the points more than once"
