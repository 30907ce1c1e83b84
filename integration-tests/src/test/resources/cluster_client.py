"""Counts up keys of a sharded server with redis-py, until it is stopped: cluster_client.py PORT KEY..."""
import functools
import sys
import time

import redis


@functools.cache
def client(port: int) -> redis.RedisCluster:
    return redis.RedisCluster("127.0.0.1", port)


def increment(port: int, key: str) -> int:
    while True:
        time.sleep(0.02)
        try:
            return client(port).incr(key)
        except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
            print(error, file=sys.stderr)
            # redis-py 4.3 fails to copy its own options, and then never reads the slot map again.
            if "cannot pickle" in str(error):
                client.cache_clear()


def count(port: int, keys: list[str]) -> None:
    acknowledged = dict.fromkeys(keys, 0)
    while True:
        for key in keys:
            now = increment(port, key)
            assert now > acknowledged[key], f"{key} has lost a write"
            acknowledged[key] = now
        print("written", flush=True)


count(int(sys.argv[1]), sys.argv[2:])
