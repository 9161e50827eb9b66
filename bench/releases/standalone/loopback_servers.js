// SPDX-License-Identifier: Apache-2.0
// Redis, etcd and a faulty TCP proxy on loopback. Each function resolves to the port.
const {once} = require('events');
const net = require('net');
const {pipeline} = require('stream');
const {start, until} = require('./reproduction');

const host = '127.0.0.1';

async function listen(server) {
  await once(server.listen(0, host), 'listening');
  return server.address().port;
}

async function freePorts(count) {
  const servers = Array.from({length: count}, () => net.createServer());
  const ports = await Promise.all(servers.map(listen));
  await Promise.all(servers.map(server => once(server.close(), 'close')));
  return ports;
}

async function startRedis() {
  const [port] = await freePorts(1);
  const server = start('redis-server', '--bind', host, '--port', port, '--save', '');
  await until(() => server.output.includes('Ready to accept connections'));
  return port;
}

async function startEtcd() {
  const ports = await freePorts(2);
  const [client, peer] = ports.map(port => `http://${host}:${port}`);
  const server = start('etcd', '--listen-client-urls', client, '--advertise-client-urls', client,
    '--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer,
    '--initial-cluster', `default=${peer}`);
  await until(() => server.output.includes('ready to serve client requests'));
  return ports[0];
}

// Awaits inspect(data, isReply) before it forwards data. 'close' closes the connection instead.
function startProxy(port, inspect) {
  const relay = isReply => async function* (source) {
    for await (const data of source) {
      if (await inspect(data, isReply) === 'close') throw new Error('closed by the proxy');
      yield data;
    }
  };
  return listen(net.createServer(client => {
    const server = net.connect(port, host);
    const close = () => [client, server].forEach(socket => socket.destroy());
    pipeline(client, relay(false), server, close);
    pipeline(server, relay(true), client, close);
  }));
}

module.exports = {host, startEtcd, startProxy, startRedis};
