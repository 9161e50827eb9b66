// SPDX-License-Identifier: Apache-2.0
// Shows the race that the fixed fork keeps, with three real processes and without muster:
//   eval "$(bench/published-bugs build --env fixed proper-lockfile-121)"; node THIS_FILE
// A slow waiter renames away a lock that was just taken. Before it puts that back, a third process
// takes the lock, too. Only the waiter's renames are delayed. Exits with 1 if there are two holders.
const { fork } = require('child_process');
const { once } = require('events');
const fs = require('fs');
const os = require('os');
const lockfile = require('proper-lockfile');

function contend(resource, speed) {
  const rename = (...args) => {
    process.once('message', () => fs.rename(...args));
    process.send('is about to rename');
  };
  process.on('disconnect', () => process.exit());
  lockfile.lock(resource, { realpath: false, stale: 600000, fs: speed === 'slow' ? { ...fs, rename } : fs })
    .then(() => process.send('holds the lock'), (error) => process.send(error.code));
}

async function holds(name, child) {
  const [message] = await once(child, 'message');
  console.log(name, message);
  return message === 'holds the lock';
}

async function main() {
  const directory = fs.mkdtempSync(`${os.tmpdir()}/lockfile-`);
  const start = (speed) => fork(__filename, [`${directory}/resource`, speed]);
  fs.mkdirSync(`${directory}/resource.lock`); // left by a holder that died long ago
  fs.utimesSync(`${directory}/resource.lock`, 1, 1);
  const waiter = start('slow');
  if (await holds('A', waiter)) throw new Error('this version does not rename stale locks');
  const first = await holds('B', start('fast'));
  await holds('C', start('fast')); // the control: refused while the lock is in place
  waiter.send('continue');
  await holds('A', waiter);
  const second = await holds('C', start('fast'));
  fs.rmSync(directory, { recursive: true });
  process.exit(first && second ? 1 : 0);
}

if (process.send) contend(...process.argv.slice(2));
else main();
