/* SPDX-License-Identifier: Apache-2.0 */
/* The key `store` of musterd's config file: the address of Redis, and the login.
 *
 *   {url: "rediss://user:password@redis.internal:6380/0"}   # store_url.h
 *   {host: redis.internal, port: 6379}
 *   {path: /run/redis.sock}
 *   {addresses: [redis-1:6379, redis-2, "[::1]:7000"]}      # one of them is the primary
 *   {sentinel: {master: mymaster, addresses: [s1, s2, s3], user: u, password: p}}
 * Exactly one of the five; user, password or password_file, tls and database of Redis itself stand
 * beside it. The Sentinels have the same `tls` unless they have their own.
 */
#ifndef MUSTER_CONFIG_DAEMON_STORE_FIELDS_H
#define MUSTER_CONFIG_DAEMON_STORE_FIELDS_H

#include "config/daemon/port_configs.h"
#include "config/document.h"

/* Read the mapping `store`. folder: where relative paths start (config_path.h). Reports every
 * error; *s is then only partly filled. */
void muster_store_fields_load(struct muster_live_store_config *s, const struct muster_doc *store,
                              const char *folder, struct muster_diagnostics *d);

/* Read the mapping `redis` of the AstraGuard package in place of `store`: host, port, password, db,
 * and a url that says the same. */
void muster_store_fields_load_legacy(struct muster_live_store_config *s,
                                     const struct muster_doc *redis, struct muster_diagnostics *d);

#endif
