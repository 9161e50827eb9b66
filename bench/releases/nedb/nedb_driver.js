// SPDX-License-Identifier: Apache-2.0
const Datastore = require('@seald-io/nedb');
const {payload, serve} = require('../embedded/set_store');

serve(async () => {
  const db = new Datastore({filename: 'items.db'});
  await db.loadDatabaseAsync();
  return {
    async add(item) {
      await db.insertAsync({item, text: payload(item)});
      if (process.env.COMPACT) await db.compactDatafileAsync();
    },
    rows: async () => (await db.findAsync({item: {$gt: 0}})).map(({item, text}) => [item, text]),
  };
});
