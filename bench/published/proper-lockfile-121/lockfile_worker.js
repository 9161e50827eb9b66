// SPDX-License-Identifier: Apache-2.0
// Takes a lock on a shared volume, works for a second and releases it.
const lockfile = require('proper-lockfile');

const lockfilePath = '/shared/resource.lock';
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

(async () => {
  for (;;) {
    let release;
    let lost = false;
    const onCompromised = () => { lost = true; console.log('leaving: compromised'); };
    try {
      release = await lockfile.lock('resource', { lockfilePath, realpath: false, stale: 5000, update: 1000, onCompromised });
    } catch {
      await sleep(100);
      continue;
    }
    console.log('entered');
    await sleep(1000);
    if (!lost) {
      console.log('leaving');
      await release().catch(() => {});
    }
    await sleep(200);
  }
})();
