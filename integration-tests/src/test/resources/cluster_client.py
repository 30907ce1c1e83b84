"""Counts up keys of a sharded server with redis-py, until it is stopped: cluster_client.py PORT KEY..."""
import sys
import time

import redis


def increment(cluster: redis.RedisCluster, key: str) -> int:
    while True:
        time.sleep(0.02)
        try:
            return cluster.incr(key)
        except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
            print(error, file=sys.stderr)


def count(port: int, keys: list[str]) -> None:
    cluster = redis.RedisCluster("127.0.0.1", port)
    acknowledged = dict.fromkeys(keys, 0)
    while True:
        for key in keys:
            now = increment(cluster, key)
            assert now > acknowledged[key], f"{key} has lost a write"
            acknowledged[key] = now
        print("written", flush=True)


count(int(sys.argv[1]), sys.argv[2:])
