// SPDX-License-Identifier: Apache-2.0
// Builds each item from inserts, an update and a removal, while compaction runs on a timer.
const Datastore = require('@seald-io/nedb');
const {payload, serve} = require('../embedded/set_store');

serve(async () => {
  const db = new Datastore({filename: 'items.db'});
  await db.loadDatabaseAsync();
  await db.ensureIndexAsync({fieldName: 'item', unique: true, sparse: true});
  const compact = () => db.compactDatafileAsync().catch(error => console.error(error.message));
  const timer = setInterval(compact, 700);
  return {
    async add(item) {
      const [first] = await db.insertAsync([{draft: item}, {draft: item}]);
      await db.removeAsync({_id: first._id});
      await db.updateAsync({draft: item}, {item, text: payload(item)});
      if (process.env.COMPACT) await db.compactDatafileAsync();
    },
    async rows() {
      const all = await db.findAsync({}), drafts = new Set(all.map(({draft}) => draft));
      return all.filter(({item}) => item).map(({item, text}) => [item, drafts.has(item) ? '' : text]);
    },
    async close() {
      clearInterval(timer);
      await db.countAsync({});  // waits for a running compaction
    },
  };
});
