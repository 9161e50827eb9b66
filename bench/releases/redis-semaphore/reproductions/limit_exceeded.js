// SPDX-License-Identifier: Apache-2.0
// A RedlockSemaphore for two admits three clients if each reaches a different server late.
const Redis = require('ioredis');
const {RedlockSemaphore} = require('redis-semaphore');
const {host, startProxy, startRedis} = require('loopback_servers');
const {reproduce, until} = require('reproduction');

reproduce(async fault => {
  const ports = [await startRedis(), await startRedis(), await startRedis()];
  const attempts = [];
  for (const far of ports) {
    const server = new Redis(far, host);
    const isFull = async () => await server.zcard('semaphore:key') === 2;
    const slow = await startProxy(far, data => fault && data.includes(':key') && until(isFull));
    const clients = ports.map(port => new Redis(port === far ? slow : port, host));
    const options = {acquireAttemptsLimit: 1, lockTimeout: 600000};
    attempts.push(new RedlockSemaphore(clients, 'key', 2, options).tryAcquire());
    if (!fault) await attempts.at(-1);  // all servers see the same order
  }
  return `${(await Promise.all(attempts)).filter(Boolean).length} holders`;
}, {bug: /^3 holders$/, correct: /^2 holders$/});
