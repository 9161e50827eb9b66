/* SPDX-License-Identifier: Apache-2.0 */
/* The config file of musterd: this member's name, its Redis, disk, health file and actions, and the
 * core's config in the same mapping (config/node/core_config.h).
 *
 *   node: n1                       # this member; must be among the members
 *   members: [n1, n2, n3]
 *   voters: 3                      # the first N members; default all, at most 15
 *   electorate: {generation: 2, previous: [n1, n2, n4]}   # while the voters change
 *                                  # (core/lease/electorate.h), one voter at a time
 *   authority: voters              # or store; default voters from three voters on
 *   bootstrap: all                 # may found the cluster: once all voters are there, or, with
 *                                  # true, a majority; default false
 *   state: /var/lib/muster/n1      # folder of the voter state and the history; one for each daemon
 *   store: {host: 127.0.0.1, port: 6379, user: muster, password: "${REDIS_PASSWORD}", database: 0}
 *          # or a path, several addresses, Sentinels: config/daemon/store_fields.h
 *   health: {file: /run/muster/health.json}   # or a url, tcp or command: docs/musterd/health.md
 *   actions: {safe_mode: [/usr/local/bin/valve, close], default: [/usr/local/bin/act]}
 *   recovery_actions: {safe_mode: {runs_on: leader}}   # config/daemon/action_places.h
 *   while_leading: [/usr/local/bin/scheduler]   # and on_change: docs/musterd/singleton-services.md
 *   recording: {path: /var/lib/muster/n1.jsonl, max_size: 256MiB}   # the trace of this process, or
 *                                  # only its path; default none
 *   log: {level: info, file: /var/log/muster/n1.log}   # default: standard output
 *   api: {listen: 127.0.0.1:8008}  # config/daemon/admin_config.h
 *   lease_ttl: 15s                 # and every other key of a scenario's cluster.config
 *   include: [policies.yaml]       # merged beneath this file (config/node/include.h)
 *
 * ${NAME} and ${NAME:default} read the environment. Relative paths start at the folder of the file.
 * A command without a slash is looked up in PATH. `coordinator: {type: local}` needs exactly one
 * member and no Redis.
 */
#ifndef MUSTER_CONFIG_DAEMON_DAEMON_CONFIG_H
#define MUSTER_CONFIG_DAEMON_DAEMON_CONFIG_H

#include "config/daemon/admin_config.h"
#include "config/daemon/port_configs.h"
#include "config/node/node_config.h"

#define MUSTER_LIVE_PATH_MAX 1023

/* The size of a recording, in bytes: what a file may ask for, and the default. */
#define MUSTER_RECORDING_LEAST (UINT64_C(1) << 20)
#define MUSTER_RECORDING_MOST  (UINT64_C(64) << 30)
#define MUSTER_RECORDING_USUAL (UINT64_C(256) << 20)

/* A key at the top of the file, with a digest by which a reload sees that its value differs. */
struct muster_live_key {
    const struct muster_live_key *next;
    const char *name;
    uint64_t digest; /* never 0 */
};

/* The callbacks of a program that embeds the member. Keys of the file replace them. */
struct muster_live_application {
    const char *const *actions; /* ends with null */
    bool has_health, seals;
};

/* Do not move or copy it once it is loaded: it contains pointers to itself. */
struct muster_live_config {
    union {
        struct muster_config core; /* the first part of node */
        struct muster_node_config node;
    };
    struct muster_place place;
    bool bootstrap;
    struct muster_live_store_config store;
    struct muster_live_executor_config actions;
    struct muster_live_duty_config duty;
    struct muster_live_health_config health_options;
    struct muster_admin_config api;
    enum muster_live_level log_level;
    char log_file[MUSTER_LIVE_PATH_MAX + 1]; /* empty: none */
    char state[MUSTER_LIVE_PATH_MAX + 1];
    char health[MUSTER_LIVE_PATH_MAX + 1];    /* a path, or a probe's name; empty: none */
    char recording[MUSTER_LIVE_PATH_MAX + 1]; /* empty: none */
    uint64_t recording_max;                   /* bytes of all its parts */
    const char *names[MUSTER_MEMBERS_MAX];
    const char *path;          /* of the file, and … */
    bool forced_local;         /* … the argument `local` that it was loaded with */
    char *const *lead_program; /* of the command line of muster-lead; else null */
    const struct muster_live_application *application; /* null: the program is a daemon */
    const struct muster_live_key *keys;
    struct muster_memory *memory; /* owns the strings above */
};

/* Read a config file. local: as if the file said `coordinator: {type: local}`. Reports every error
 * in one run. Returns 0 or MUSTER_E_INVALID; d->io tells whether the file could not be read. Free
 * *c in either case. */
int muster_live_config_load(struct muster_live_config *c, const char *path, bool local,
                            struct muster_sources *sources, struct muster_diagnostics *d);
/* The same for muster-lead (duty_commands.h). program: ends with null, and outlives *c; null:
 * as for musterd. */
int muster_live_config_load_lead(struct muster_live_config *c, const char *path, bool local,
                                 char *const *program, struct muster_sources *sources,
                                 struct muster_diagnostics *d);
/* The same for a program that embeds the member. *application outlives *c. */
int muster_live_config_load_embedded(struct muster_live_config *c, const char *path,
                                     const struct muster_live_application *application,
                                     struct muster_sources *sources, struct muster_diagnostics *d);
/* The same for a reload: read the file of `first`, in the way that it was loaded. */
int muster_live_config_load_again(struct muster_live_config *c,
                                  const struct muster_live_config *first,
                                  struct muster_sources *sources, struct muster_diagnostics *d);
/* The same for `muster lint`. A missing top-level key is only a warning, because the file may be
 * meant for `include`, `--local` or muster-lead. */
int muster_live_config_lint(struct muster_live_config *c, const char *path,
                            struct muster_sources *sources, struct muster_diagnostics *d);
void muster_live_config_free(struct muster_live_config *c);

#endif
