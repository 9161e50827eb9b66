// SPDX-License-Identifier: Apache-2.0
// Steps that the reproductions for lmdb-js share. The database is in the directory "db".
const fs = require('fs');

const BOOT_ID_OFFSETS = [160, 2208, 4256];

const open = () => require('lmdb').open('db', {});

// Commits and flushes each key on its own.
async function write(...keys) {
  const db = open();
  for (const key of keys) {
    await db.put(key, key);
    await db.flushed;
  }
  await db.close();
  return 'written';
}

const list = () => `keys: [${[...open().getKeys()]}]`;

// Makes the stored boot ids differ from the kernel's, as a reboot does. After SIGKILL, this
// imitates a power failure in which every write had reached the disk.
function reboot() {
  const data = fs.readFileSync('db/data.mdb');
  for (const offset of BOOT_ID_OFFSETS) {
    if (data.readBigInt64LE(offset)) data[offset] ^= 1;
  }
  fs.writeFileSync('db/data.mdb', data);
}

module.exports = {list, open, reboot, write};
