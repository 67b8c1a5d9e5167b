// The stock cluster clients of Node.js, with the arguments and output of moving_clients.py.

import { deepStrictEqual } from "node:assert";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

import { createCluster } from "@redis/client";
import Redis from "ioredis";

const SWAP = "redis.call('SET', KEYS[2], redis.call('INCR', KEYS[1])) return redis.call('GET', KEYS[2])";
const [seed, ...tags] = process.argv.slice(2);
const ioredis = new Redis.Cluster([`redis://${seed}`]);
const nodeRedis = await createCluster({ rootNodes: [{ url: `redis://${seed}` }] }).connect();
const clients = {
  ioredis: (key, words) => ioredis.call(...words),
  nodeRedis: (key, words) => nodeRedis.sendCommand(key, false, words),
};
const wrong = [];
let done = false;

async function write(name, tag, number) {
  const [a, b, none, count, queue, work] = ["a", "b", "none", "count", "queue", "work"].map((key) => `{${tag}}${name}:${key}`);
  const send = (...words) => clients[name](a, words);
  await send("mset", a, number, b, number);
  deepStrictEqual(await send("mget", a, b, none), [number, number, null]);
  deepStrictEqual(await send("eval", SWAP, "2", count, b), number);
  await send("rpush", queue, number);
  deepStrictEqual(await send("lmove", queue, work, "LEFT", "RIGHT"), number);
  deepStrictEqual(await send("blpop", work, "1"), [work, number]);
  await send("del", a, b);
}

async function repeat(name) {
  let rounds = 0;
  try {
    while (!done) {
      rounds += 1;
      for (const tag of tags) await write(name, tag, String(rounds));
      await sleep(10);
    }
  } catch (error) {
    wrong.push(`${name}: ${error}`);
  }
  return rounds;
}

const working = Object.keys(clients).map(repeat);
console.log("ready");
await once(process.stdin.resume(), "end");
done = true;
console.log(JSON.stringify({ rounds: Math.min(...(await Promise.all(working))), wrong }));
ioredis.disconnect();
nodeRedis.destroy();
