// SPDX-License-Identifier: Apache-2.0
const lmdb = require('lmdb');
const {payload, serve} = require('../embedded/set_store');

serve(async () => {
  const db = lmdb.open('items', JSON.parse(process.env.OPTIONS ?? '{}'));
  return {
    async add(item) {
      await db.put(item, payload(item));
      await db.put(0, payload(item));  // a second commit, which overlaps the sync of the first
      await db.flushed;
    },
    rows: async () => [...db.getRange({start: 1})].map(({key, value}) => [key, value]),
    close: () => db.close(),
  };
});
