// SPDX-License-Identifier: Apache-2.0
const fs = require('fs');
const writeFileAtomic = require('write-file-atomic');
const {payload, serve} = require('../embedded/set_store');

serve(async () => {
  const directory = fs.openSync('.');
  const rows = async () => fs.existsSync('items') ? JSON.parse(fs.readFileSync('items')) : [];
  return {
    async add(item) {
      const write = item % 2 ? writeFileAtomic : writeFileAtomic.sync;
      const text = JSON.stringify([...await rows(), [item, payload(item)]]);
      await write('items', text, {fsync: !process.env.NO_SYNC});
      fs.fsyncSync(directory);  // the library does not promise that its rename is durable
    },
    rows,
    close: () => fs.closeSync(directory),
  };
});
