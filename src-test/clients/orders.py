"""Writes one key after the other with redis-py, and goes on after an error."""
import itertools
import os
import time

from redis.backoff import NoBackoff
from redis.cluster import ClusterNode, RedisCluster
from redis.retry import Retry
from redis.sentinel import Sentinel

nodes = [(node.split(":")[0], int(node.split(":")[1])) for node in os.environ["REDIS_NODES"].split(",")]
settings = {"socket_timeout": 1, "socket_connect_timeout": 1} if os.environ.get("SETTINGS") == "tuned" else {}
if "REDIS_MASTER" in os.environ:
    to_sentinels = {**settings, "retry": Retry(NoBackoff(), 0)} if settings else None
    redis = Sentinel(nodes, sentinel_kwargs=to_sentinels, **settings).master_for(os.environ["REDIS_MASTER"])
else:
    redis = RedisCluster(startup_nodes=[ClusterNode(*node) for node in nodes], **settings)

for n in itertools.count():
    try:
        redis.set(f"order:{n}", "paid")
    except Exception as error:
        print(repr(error))
    time.sleep(0.04)
