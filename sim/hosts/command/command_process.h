/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are real programs: `cluster: {process: command}`. Here are their config, their
 * events and their properties; sim/hosts/real/ and sim/hosts/native/ run them. */
#ifndef MUSTER_SIM_COMMAND_COMMAND_PROCESS_H
#define MUSTER_SIM_COMMAND_COMMAND_PROCESS_H

#include "core/base/field.h"
#include "sim/hosts/command/config/command_mounts.h"
#include "sim/hosts/lua/script.h"

#define MUSTER_SERVICE_CONFIGS_MAX   ((1 + MUSTER_CONFIGS_MAX) * (1 + MUSTER_MEMBERS_MAX))
#define MUSTER_SERVICE_NOTES_MAX     256 /* that the trace format can name */
#define MUSTER_SERVICE_COMMAND_EVERY (500 * MUSTER_MILLISECOND) /* the default of a probe */

enum muster_service_note {
    MUSTER_SERVICE_FAILED = MUSTER_NOTE_CUSTOM, /* text: what the member did wrong */
    MUSTER_SERVICE_PRINTED,                     /* text: a line of its output */
    MUSTER_SERVICE_JOB_DONE,                    /* text: the job's name; may be empty */
    MUSTER_SERVICE_READY,
    MUSTER_SERVICE_EXECUTABLE,     /* text: the name and hash of a file that it runs */
    MUSTER_SERVICE_WARNING,        /* text: an unsupported call, a slow stop or a busy loop */
    MUSTER_SERVICE_CALLS,          /* text: the hash of all system calls of the run */
    MUSTER_SERVICE_ASSERTION_HELD, /* text: its message and location */
    MUSTER_SERVICE_ASSERTION_FAILED,
    MUSTER_SERVICE_EVENT, /* the first of `events`; text: its captures, separated by tabs */
};

/* A command line. The texts live as long as the scenario. */
struct muster_service_command {
    const char *const *word; /* ends with null; empty: none is given */
    const char *file; /* that names it; the command runs in the folder of this file */
    uint32_t literal; /* so many of the first words come from an image, and have no variables */
};

enum muster_service_protocol : uint32_t { MUSTER_SERVICE_PLAIN, MUSTER_SERVICE_MAELSTROM };
enum muster_service_timing : uint32_t { MUSTER_SERVICE_REAL_TIME, MUSTER_SERVICE_VIRTUAL_TIME };
enum muster_service_redis : uint32_t { MUSTER_SERVICE_FAKE_REDIS, MUSTER_SERVICE_REAL_REDIS };

/* One config of a group; `cluster.config` is that of the group without a name. A text
 * that was not given is null. */
struct muster_service_config {
    struct muster_service_command run, setup, check;
    bool is_idle;                  /* the node only hosts commands */
    const struct muster_doc *keys; /* the whole config */
    const struct muster_doc *directory, *events, *after, *ignored_tests;
    struct {
        bool is_given;
        const char *output;
        uint32_t port;    /* 0: none, or with `path` the node's PORT */
        const char *path; /* of `url` */
        bool is_loopback; /* `url` names localhost, not the node's address */
        struct muster_service_command command;
        bool exits, at_once;
        bool listens; /* on any port; inferred from an image */
        muster_dur every, timeout;
    } ready;
    const struct muster_doc *files; /* {PATH: {text: TEMPLATE}} */
    bool sets_port;                 /* the program gets PORT */
    bool is_test;                   /* `test`, which implies `ready.exits` */
    uint32_t port;                  /* its value; 0: the host gives each node another */
    uint32_t stop_signal;           /* an index for muster_service_stop_signal */
    struct muster_service_variable {
        const char *name;
        const struct muster_doc *value; /* a scalar, or scalars by node name and `default` */
    } *env;
    uint32_t env_count;
    struct {
        const char *output, *until; /* patterns */
        const char *url;            /* a path at the member's PORT */
        uint32_t status;
        const char *key;
        const char *election; /* empty: the default one */
        uint32_t term; /* a capture group of `output`; 0: none */
        muster_dur grace; /* 0: each property has its own default */
        muster_dur overlap; /* 0: none is allowed */
    } leads;
    struct muster_service_root root;
    struct {
        const struct muster_doc *name, *id, *user, *workdir, *domain;
        const struct muster_doc *added_groups, *unset; /* the first item of each list */
        bool has_durable_start, recreates, is_like_docker, is_read_only;
        /* Set before the first run, when the image also completes `run`, `ready` and `root`. */
        const struct muster_image *loaded;
        bool has_own_command;
    } image;
    const char *acts; /* a pattern */
    enum muster_service_redis redis;
    uint32_t speed;
    uint32_t realistic_tcp, has_dns;
    const struct muster_doc *aliases;
    muster_dur stop_timeout, check_timeout;
    uint32_t allows_slow_stop;
    muster_dur restart_after; /* 0: a member that exits by itself fails the run */
    struct {
        enum { RESTART_UNSTATED, RESTART_NO, RESTART_ON_FAILURE, RESTART_ALWAYS } policy;
        uint32_t attempts; /* 0: no limit */
        bool is_server;
        bool follows_unit; /* only after the exits for which the systemd unit restarts musterd */
    } restart;
    const struct muster_doc *post_start, *network;
    bool keeps_stdin_open;
    enum muster_service_timing timing;
    enum muster_service_protocol protocol;
    uint32_t group, variant; /* the indexes of its group and of its name */
    /* Only in a scenario's first config: */
    struct muster_service_config **all; /* see muster_service_config_at */
    const struct muster_property *const *properties; /* ends with null */
};

extern const struct muster_process muster_process_command;
extern const struct muster_host muster_host_command;
extern const struct muster_field_tables muster_service_config_keys, muster_service_group_keys;
extern const struct muster_field muster_service_template_fields[];
/* The built-in properties of that process; ends with null. */
extern const struct muster_property *const muster_service_properties[];
/* The one among them that stands for the program in `check`. */
extern const struct muster_property muster_service_check;
extern const struct muster_property muster_service_no_stale_holder, muster_service_brief_overlap;
extern const struct muster_property muster_service_no_fatal_signal, muster_services_recover;
extern const struct muster_property muster_service_runs, muster_service_commands_succeed;
/* Bits in the arg[0] of a test's MUSTER_SERVICE_PRINTED note. */
#define SERVICE_LINE_IS_STDERR 1
#define SERVICE_LINE_CONTINUES 2 /* in the next note */
#define SERVICE_LINE_IS_STACK  4 /* part of the report of a test that hangs */

/* Whether a scenario has that process, with `time: virtual`. */
bool muster_service_is_virtual(const struct muster_scenario *s);

static inline bool muster_service_can_lead(const struct muster_service_config *c)
{
    return c->leads.output || c->leads.url || c->leads.key;
}

/* As config_load in struct muster_process. It only sets `keys`, for muster_service_configure. */
int muster_service_config_load(void *config, const struct muster_doc *mapping,
                               struct muster_diagnostics *d);

/* The number and the name ("SIGTERM") of the signal that `stop` sends. */
int muster_service_stop_signal(const struct muster_service_config *c);
const char *muster_service_stop_signal_name(const struct muster_service_config *c);
/* Accepts "SIGINT", "int" and "2". Returns false for a signal that `stop` cannot send. */
bool muster_service_set_stop_signal(struct muster_service_config *c, const char *name);
/* Whether it is a list of a program and its arguments. Null is not, but is no error. */
bool muster_service_command_check(const struct muster_doc *list, struct muster_diagnostics *d);
/* The command of such a list, in *m; empty for null. */
struct muster_service_command muster_service_command_of(const struct muster_doc *list,
                                                        struct muster_memory *m);
/* Load c->keys. The group without a name also holds the settings of the whole cluster. */
void muster_service_group_load(struct muster_service_config *c, bool has_name,
                               struct muster_memory *m, struct muster_diagnostics *d);

/* ---- command_cluster.c ---- */

/* As `configure` in struct muster_host. */
void muster_service_configure(struct muster_scenario *s, const struct muster_doc *cluster,
                              struct muster_memory *memory, struct muster_diagnostics *d);
/* Append a null-terminated list to c->properties. */
void muster_service_add_properties(struct muster_service_config *c,
                                   const struct muster_property *const *more,
                                   struct muster_memory *memory);
/* The config that a group starts with. */
const struct muster_service_config *muster_service_group_config(const struct muster_scenario *s,
                                                                uint32_t group);
/* The config that a node has now. */
const struct muster_service_config *muster_service_config_of(const struct muster_world *w,
                                                             uint32_t node);
/* The scenario's configs, then one for each group, then the groups' `configs`, then null. */
const struct muster_service_config *muster_service_config_at(const struct muster_scenario *s,
                                                             uint32_t i);

/* ---- command_elections.c ---- */

/* Check that the `leads` of each election agree, and add the property for terms. */
void service_elections_load(struct muster_scenario *s, struct muster_memory *memory,
                            struct muster_diagnostics *d);
/* As in struct muster_host. */
bool service_implies_one_leader(const struct muster_scenario *s);
uint32_t service_election_of(const struct muster_world *w, uint32_t node, bool by_term);
/* Whether two nodes take part in the same election. */
bool service_are_rivals(const struct muster_world *w, uint32_t a, uint32_t b);

/* ---- command_expectations.c ---- */

/* Reject expectations of an event that their nodes have no key for. */
void service_check_expectations(const struct muster_scenario *s, struct muster_diagnostics *d);

/* Whether a node without `ready` is to emit node_ready now. It does if something waits for that
 * event which names the node or its group, or which no node with `ready` could satisfy. */
bool service_awaits_ready(const struct muster_world *w, uint32_t node, muster_time now);

/* ---- command_files.c ---- */

struct muster_service_permissions {
    uint32_t uid, gid, mode;
};
/* Those of an inline template that has been loaded. Returns whether it states any. */
bool muster_service_template_permissions(const struct muster_doc *value,
                                         struct muster_service_permissions *ret);

/* As `embed_files` in struct muster_host: turns each template's name into {text: …}. */
const struct muster_doc *muster_service_embed_files(const struct muster_doc *root,
                                                    struct muster_sources *sources,
                                                    struct muster_memory *m,
                                                    struct muster_diagnostics *d);

/* ---- command_directory.c ---- */

/* The file in which a value stands; empty for the command line. */
const char *muster_service_file_of(const struct muster_doc *node);
/* The working directory of one of a config's commands. It may be relative. */
const char *muster_service_directory(const struct muster_service_config *c,
                                     const struct muster_service_command *command,
                                     struct muster_memory *memory);
/* As `pin_paths` in struct muster_host. */
const struct muster_doc *muster_service_pin_paths(const struct muster_doc *root,
                                                  struct muster_memory *m);

#endif
