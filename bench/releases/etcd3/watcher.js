// SPDX-License-Identifier: Apache-2.0
// Usage: watcher.js URL. Keeps writing a key, and reports gaps in the versions that it watches.
const {setTimeout : sleep} = require('node:timers/promises');
const {Etcd3} = require('etcd3');

const client = new Etcd3({hosts : process.argv[2]});
let last;
const watcher = client.watch().key('key').watcher();
watcher.on('connected', () => console.log('watching'));
watcher.on('put', ({version}) => {
    console.log(`version ${version} follows ${last ?? version - 1}`);
    last = version;
});

async function write()
{
    for (;;) {
        await client.put('key').value('').catch((error) => console.log(`error: ${error.message}`));
        await sleep(400);
    }
}
write();
