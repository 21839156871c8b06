<?php
// Four processes count in one session. Without the lock they would overwrite each other.
ini_set('session.save_handler', 'redis');
ini_set('session.save_path', "tcp://127.0.0.1:$argv[1]");
ini_set('session.use_cookies', 0);
ini_set('session.cache_limiter', '');
ini_set('redis.session.locking_enabled', 1);
ini_set('redis.session.lock_retries', -1);
ini_set('redis.session.lock_wait_time', 2000);
session_id('alice');

for ($process = 0; $process < 4; $process++) {
    if (pcntl_fork() === 0) {
        for ($request = 0; $request < 50; $request++) {
            session_start();
            $_SESSION['visits'] = ($_SESSION['visits'] ?? 0) + 1;
            usleep(500);
            session_write_close();
        }
        exit;
    }
}
while (pcntl_wait($status) > 0);
session_start(['read_and_close' => true]);
$redis = new Redis();
$redis->connect('127.0.0.1', (int) $argv[1]);
echo "visits={$_SESSION['visits']} locks=", count($redis->keys('*_LOCK')), "\n";
