// SPDX-License-Identifier: Apache-2.0
// A power failure during a slow sync undoes an earlier synchronous transaction.
// In the control, the power fails after the sync.
const assert = require('assert');
const {list, open, reboot} = require('lmdb_steps');
const {crash, fork, inject, reproduce, until} = require('reproduction');

async function writeAndCrash(fault) {
  const db = open();
  await db.put('a', '');
  await db.flushed;
  db.transactionSync(() => { db.put('b', ''); });
  await db.flushed;
  const isHeld = fault && inject('hold', 'fdatasync', '*/data.mdb');
  for (const key of ['c', 'd']) {  // two commits replace both meta pages
    db.put(key, '');
    await until(() => db.doesExist(key));
    await (fault ? until(isHeld) : db.flushed);
  }
  crash();
}

reproduce(async fault => {
  assert.equal(await fork(writeAndCrash, fault).result, 'SIGKILL');
  reboot();
  return list();
}, {children: [writeAndCrash], bug: /^keys: \[a]$/, correct: /^keys: \[a,b/});
