// SPDX-License-Identifier: Apache-2.0
// Increments a counter in a Redis Cluster that it finds by name.
const dns = require('node:dns');
const { Cluster } = require('ioredis');

const report = (error) => console.log(`error: ${error.message}`);

function dnsLookup(name, done) {
  console.log('lookup began');
  dns.lookup(name, (error, address) => {
    console.log(`lookup ${error ? 'failed' : 'succeeded'}`);
    done(error, address);
  });
}

const cluster = new Cluster([{ host: process.env.REDIS_HOST, port: 6379 }], { dnsLookup }).on('error', report);
for (const status of ['connecting', 'connect', 'ready', 'close', 'reconnecting', 'end']) {
  cluster.on(status, () => console.log(`status ${status}`));
}
setInterval(() => cluster.incr('counter').then((value) => console.log(`counter ${value}`), report), 1000);
