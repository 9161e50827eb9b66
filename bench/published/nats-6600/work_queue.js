// SPDX-License-Identifier: Apache-2.0
// Publishes to a JetStream work queue, and consumes from it.
const { setTimeout: sleep } = require('node:timers/promises');
const { connect } = require('nats');

async function forever(action, pause) {
  for (;; await sleep(pause)) await action().catch((error) => console.log(`error: ${error.message}`));
}

(async () => {
  const link = await connect({ servers: 'nats', maxReconnectAttempts: -1, reconnectTimeWait: 500, pingInterval: 2000 });
  const manager = await link.jetstreamManager({ timeout: 1000 });
  await manager.streams.add({ name: 'jobs', retention: 'workqueue' });
  await manager.consumers.add('jobs', { durable_name: 'worker', ack_policy: 'explicit', ack_wait: 3e9 });
  const stream = manager.jetstream();
  const consumer = await stream.consumers.get('jobs', 'worker');
  forever(async () => console.log(`published ${(await stream.publish('jobs', 'work')).seq}`), 500);
  forever(async () => (await consumer.next({ expires: 2000 }))?.ack(), 100);
})();
