<?php
// Writes one key after the other with phpredis, as a long-lived worker does, and goes on after an error.
$tuned = getenv('SETTINGS') === 'tuned';
$redis = null;
for ($n = 0; ; $n++) {
    try {
        $redis ??= new RedisCluster(null, explode(',', getenv('REDIS_NODES')), ...($tuned ? [1, 1] : []));
        $redis->set("order:$n", 'paid') or print("set() returned false\n");
    } catch (RedisClusterException | RedisException $error) {
        echo $error->getMessage(), "\n";
        $redis = $tuned ? null : $redis;
    }
    usleep(40000);
}
