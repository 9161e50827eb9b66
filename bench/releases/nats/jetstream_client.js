// SPDX-License-Identifier: Apache-2.0
// Performs a `set` workload on a JetStream stream, and prints what a durable consumer receives.
const {createInterface} = require('node:readline');
const {setTimeout : sleep} = require('node:timers/promises');
const {jetstreamManager} = require('@nats-io/jetstream');
const {connect} = require('@nats-io/transport-node');

const SERVERS = [ 'nats1', 'nats2', 'nats3', 'nats4' ];

async function retry(action, attempts = Infinity)
{
    for (;; await sleep(300)) {
        try {
            return await action();
        } catch (error) {
            console.log(`error: ${error.message}`);
            if (--attempts === 0)
                throw error;
        }
    }
}

// Moves the leaders, and moves replicas to the server without one, which catches up by snapshot.
async function maintain(nc)
{
    const steps = [
        'STREAM.LEADER.STEPDOWN.items', 'STREAM.PEER.EVACUATE.items',
        'CONSUMER.LEADER.STEPDOWN.items.c'
    ];
    for (const peer of SERVERS) {
        for (const step of steps) {
            await sleep(3000);
            const body = step.includes('PEER') ? JSON.stringify({peer}) : '';
            const error = await nc.request(`$JS.API.${step}`, body)
                              .then((reply) => reply.json().error?.description, String);
            console.log(error ? `${step}: ${error}` : `done: ${step}`);
        }
    }
}

async function main()
{
    const nc = await retry(() => connect({
                               servers : SERVERS,
                               resolve : false,
                               maxReconnectAttempts : -1,
                               pingInterval : 2000,
                               timeout : 2000,
                           }));
    const manager = await jetstreamManager(nc, {checkAPI : false, timeout : 1000});
    const js = manager.jetstream();
    const {STORAGE, REPLICAS} = process.env;
    await retry(() => manager.streams.add(
                    {name : 'items', storage : STORAGE, num_replicas : Number(REPLICAS)}));
    await retry(
        () => manager.consumers.add('items',
                                    {durable_name : 'c', ack_policy : 'explicit', ack_wait : 3e9}));
    const consumer = await retry(() => js.consumers.get('items', 'c'));
    retry(async () => {
        for (;;) {
            for await (const message of await consumer.fetch({expires : 2000})) {
                console.log(`consumed ${message.string()}`);
                message.ack();
            }
        }
    });
    const operations = {
        async add(value) {
            await retry(() => js.publish('items', `${value}`, {msgID : `${value}`}), 3);
            console.log(`published ${value}`);
        },
        async read() {
            const {state} = await manager.streams.info('items');
            const messages = await Promise.all(
                Array.from({length : state.last_seq},
                           (_, i) => manager.streams.getMessage('items', {seq : i + 1})));
            return messages.filter(Boolean).map((message) => message.json());
        },
    };
    maintain(nc);
    console.log('ready');
    for await (const line of createInterface({input : process.stdin})) {
        const {id, f, value} = JSON.parse(line);
        console.log(JSON.stringify(
            await operations[f](value).then((result) => ({id, type : 'ok', value : result}),
                                            (error) =>
                                                ({id, type : 'info', error : error.message}))));
    }
}

main();
