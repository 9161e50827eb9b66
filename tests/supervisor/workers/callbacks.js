// SPDX-License-Identifier: Apache-2.0
for (let i = 0; i < 3; i++) {
    const ask = () => store.write('INCR jobs\r\n');
    const store = require('net').connect(6379, 'store', ask);
    store.on('data', (reply) => require('crypto').randomBytes(8, (_, bytes) => {
        console.log(`job ${parseInt(reply.subarray(1))} done`, performance.now(), bytes);
        setTimeout(ask, Math.random() * 500, new Array(20000).fill(0));
    }));
}
