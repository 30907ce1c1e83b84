// Counts up keys of a sharded server with ioredis, until it is stopped: cluster-client.js PORT KEY...
const assert = require('assert');
const {setTimeout: pause} = require('timers/promises');
const {Cluster} = require('ioredis');

/**
 * @param {number} port
 * @param {string[]} keys
 */
async function count(port, keys) {
  const cluster = new Cluster([{host: '127.0.0.1', port}]);
  cluster.on('error', error => console.error(error.message));
  /** @type {Map<string, number>} */
  const acknowledged = new Map();
  for (;;) {
    for (const key of keys) {
      let now;
      while (now === undefined) {
        await pause(20);
        now = await cluster.incr(key).catch(error => console.error(error.message));
      }
      assert(now > (acknowledged.get(key) ?? 0), `${key} has lost a write`);
      acknowledged.set(key, now);
    }
    console.log('written');
  }
}

count(Number(process.argv[2]), process.argv.slice(3));
