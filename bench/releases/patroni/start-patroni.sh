#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Start Patroni with the shortest TTL that it accepts.
cat >"$MUSTER_STATE/patroni.yaml" <<END
scope: test
name: $MUSTER_NODE
restapi: {listen: "0.0.0.0:8008", connect_address: "$MUSTER_NODE:8008"}
etcd3: {hosts: "etcd1:2379"}
watchdog: {mode: "off"}
bootstrap:
  initdb: [no-sync, no-locale, {encoding: UTF8}]
  dcs:
    ttl: 20
    loop_wait: 5
    retry_timeout: 5
    synchronous_mode: $SYNCHRONOUS
    synchronous_mode_strict: $SYNCHRONOUS
    postgresql: {use_pg_rewind: true}
postgresql:
  listen: 0.0.0.0:5432
  connect_address: $MUSTER_NODE:5432
  data_dir: $MUSTER_STATE/data
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
  basebackup: [no-sync, {checkpoint: fast}]
  pg_hba: [host all all all trust, host replication all all trust]
  parameters: {unix_socket_directories: "", shared_buffers: 16MB, fsync: "off", io_method: sync}
END
exec patroni "$MUSTER_STATE/patroni.yaml"
