// SPDX-License-Identifier: Apache-2.0
// After the write that marks a transaction as flushed fails, the next put never settles.
const {EIO} = require('os').constants.errno;
const {open} = require('lmdb_steps');
const {fork, inject, reproduce, unlessStuck, until} = require('reproduction');

async function putTwice() {
  const db = open();
  await db.put('a', 'a');
  await db.flushed;
  const put = db.put('b', 'b').then(() => 'resolved', () => 'rejected');
  return `the next put is ${await unlessStuck(put, 'pending')}`;
}

reproduce(async fault => {
  if (fault) inject(EIO, 'pwrite', '*/data.mdb@2088');
  const child = fork(putTwice);
  await until(() => child.output.includes('the next put'));
  return child.output.match(/MDB_PANIC|the next put.*/g).join('; ');
}, {children: [putTwice], bug: /^MDB_PANIC; .* pending$/, correct: /^the next put is resolved$/});
