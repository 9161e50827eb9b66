// SPDX-License-Identifier: Apache-2.0
// Usage: campaigner.js URL. Campaigns and observes as in the example of `Election`, and resigns
// after four seconds in office.
const {setTimeout : sleep} = require('node:timers/promises');
const {Etcd3} = require('etcd3');

const client = new Etcd3({
    hosts : process.argv[2],
    grpcOptions : {
        'grpc.max_reconnect_backoff_ms' : 1000,
        'grpc.keepalive_time_ms' : 6000,
        'grpc.keepalive_timeout_ms' : 2000
    },
});
const election = client.election(process.env.ELECTION ?? 'job', 3);
const report = (error) => console.log(`error: ${error.message}`);

async function serveTerm()
{
    let failed = false;
    const campaign = election.campaign(process.env.MUSTER_NODE).on('error', (error) => {
        failed = true;
        report(error);
    });
    await campaign.wait();
    console.log('got Election 1 of 1');
    for (let step = 0; step < 8 && !failed; step++) {
        await client.get('work').then(() => failed || console.log('holds Election'), report);
        await sleep(500);
    }
    await campaign.resign();
}

function observe()
{
    const retry = (error) => {
        report(error);
        setTimeout(observe, 1000);
    };
    const changed = (leader) => console.log(`alive Observer sees ${leader}`);
    election.observe().then((observer) => observer.on('change', changed).on('error', retry), retry);
}

async function main()
{
    console.log('uses Election\nuses Observer');
    observe();
    for (;;) {
        await serveTerm().catch(report);
        await sleep(1000);
    }
}
main();
