// SPDX-License-Identifier: Apache-2.0
// Sends commands, and counts those that are still pending although a later one has succeeded.
const Redis = require('ioredis');

const report = (error) => console.log(`error: ${error.message}`);
const redis = new Redis(process.env.REDIS_URL).on('error', report);
for (const status of ['connect', 'ready', 'close']) redis.on(status, () => console.log(`status ${status}`));

const pending = new Set();
let sent = 0;
let answered = 0;
setInterval(() => {
  const id = ++sent;
  pending.add(id);
  redis.set('last', id).then(() => { answered = id; }, report).finally(() => pending.delete(id));
}, 200);
setInterval(() => console.log(`${[...pending].filter((id) => id < answered).length} overtaken`), 2000);
