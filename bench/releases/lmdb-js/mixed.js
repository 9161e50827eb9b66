// SPDX-License-Identifier: Apache-2.0
// Adds items synchronously. After every third, two asynchronous commits overlap if a sync is slow.
const {setTimeout: sleep} = require('timers/promises');
const lmdb = require('lmdb');
const {payload, serve} = require('../embedded/set_store');

serve(async () => {
  const db = lmdb.open('items', {});
  await db.put(0, '');
  await db.flushed;
  let background = [];
  return {
    async add(item) {
      await Promise.all(background);
      db.transactionSync(() => { db.put(item, payload(item)); });
      await db.flushed;
      if (item % 3 === 0) background = [10, 13].map(ms => sleep(ms).then(() => db.put(0, ms)));
    },
    rows: async () => [...db.getRange({start: 1})].map(({key, value}) => [key, value]),
    close: () => Promise.all(background).then(() => db.close()),
  };
});
