// SPDX-License-Identifier: Apache-2.0
// Adds items in each kind of transaction, while other commits free and reuse pages.
const {setTimeout: sleep} = require('timers/promises');
const lmdb = require('lmdb');
const {payload, serve} = require('../embedded/set_store');

/** @param {number} limit */
const below = limit => Math.floor(Math.random() * limit);

serve(async () => {
  const root = lmdb.open('items', {});
  const [items, scratch] = ['items', 'scratch'].map(name => root.openDB(name));
  let running = true;
  async function churn() {
    while (running) {
      const key = below(20);
      await (below(3) ? scratch.put(key, payload(key)) : scratch.remove(key));
      if (!below(5)) await sleep(below(600));
    }
  }
  const background = churn();
  return {
    async add(item) {
      const put = () => { items.put(item, payload(item)); };
      await root[['batch', 'transaction', 'childTransaction', 'transactionSync'][below(4)]](put);
      await root.flushed;
    },
    async rows() {
      const damaged = [...scratch.getRange()].filter(({key, value}) => value !== payload(key));
      return [...items.getRange(), ...damaged].map(({key, value}) => [key, value]);
    },
    async close() {
      running = false;
      await background;
      await root.close();
    },
  };
});
