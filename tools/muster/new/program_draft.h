/* SPDX-License-Identifier: Apache-2.0 */
/* What `muster new` has learned about a program, from which it writes the scenario. new_program.c,
 * program_draft.h, program_survey.c, program_databases.c, program_procfile.c,
 * program_declared.c and program_processes.c are one mechanism. Strings live in `memory`. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_PROGRAM_DRAFT_H
#define MUSTER_TOOLS_MUSTER_NEW_PROGRAM_DRAFT_H

#include "sim/os/external_tool.h"
#include "tools/muster/new/new_program.h"
#include "tools/muster/new/procfile.h"
#include "tools/muster/new/trial_run.h"

#define TEXT(d, ...) muster_tool_format(&(d)->memory, __VA_ARGS__)

#define STAND_IN "stand-in-%u" /* the node for one of `unknown` */

enum draft_shape { DRAFT_ALONE /* one copy, for a first look */, DRAFT_WORKER, DRAFT_SERVER };
enum draft_request { DRAFT_HTTP_SUCCESS, DRAFT_HTTP_ANY, DRAFT_EMPTY_LINE };
enum draft_database { DRAFT_POSTGRES, DRAFT_MYSQL, DRAFT_REDIS, DRAFT_DATABASES };
enum draft_choice { DRAFT_BEFORE_APP, DRAFT_STUBS /* that listen */, DRAFT_OWN /* the others */ };

static_assert(MUSTER_PROCFILE_MAX <= TRIAL_NODES_MAX, "a trial observes every process");

struct draft_process {
    const char *group; /* of the first one, which is `app`: an alias, or null */
    char *const *command;
    uint16_t offered_port;           /* in $PORT */
    struct muster_listener listener; /* port 0: none is known. The first has the draft's. */
    bool is_stub;                    /* of a third party */
};

struct program_draft {
    const char *path;
    char *const *command;
    struct muster_new_client client;
    uint32_t nodes; /* 0 or 1: the program is no cluster */
    struct muster_memory memory;
    enum draft_shape shape;
    struct muster_listener listener; /* port 0: none is known */
    muster_time ready;
    muster_time prepared; /* when a trial was; 0: none has been */
    unsigned timeout;     /* of `write` and `read`, in seconds; 0: the default is enough */
    uint32_t client_steps; /* the last so many of `--init` run on the client in any case */
    enum draft_request request; /* of a client without `write` or a load script */
    bool reads_early;           /* for a trial: does `read` take the items away? */
    enum {
        DRAFT_NO_PROXY,
        DRAFT_PROXY_REJECTS_ALL, /* for a trial: does `write` notice? */
        DRAFT_PROXY_IS_IGNORED,  /* it does not */
        DRAFT_PROXIED,
    } proxy;
    struct draft_group {
        const char *host;            /* by which the program knows it; null: it is not needed */
        const char *user, *database; /* null: not known yet */
        const char *server;          /* the path of its program; null: it is not installed */
        uint16_t port;               /* 0: the standard one */
        const char *options;         /* from its line in a Procfile, each after " "; null: none */
    } database[DRAFT_DATABASES];
    bool needs_pghost;
    bool restarts; /* never in a trial, in which an exit must show at once */
    struct trial_address unknown[TRIAL_LIST_MAX]; /* host names that do not resolve */
    uint32_t unknowns;
    bool has_stand_ins; /* idle nodes with those names, to learn which port the program wants */
    const char *comments; /* lines for the top of the file */
    /* Only with a Procfile: */
    struct draft_process process[MUSTER_PROCFILE_MAX];
    uint32_t processes;
    char *const *release;                  /* null: none */
    const char *directory;                 /* of the processes, from the scenario; null: its own */
    const struct muster_doc *env;          /* of all groups; may be null */
    const struct muster_doc *placeholders; /* those of `env` that are not the real values */
    const char *env_path;                  /* of .env, from the client's directory; null: none */
    const struct muster_doc *env_lines;    /* of the template that replaces it, by variable */
    bool shares_network;                   /* because a process listens only on localhost */
};

/* ---- new_program.c ---- */

/* The scenario, which the caller frees. */
char *draft_text(struct program_draft *d);
/* A null-terminated command as a list. */
const struct muster_doc *draft_word_list(struct program_draft *d, char *const *command);
/* Write a group's `ready`, if the listener has a port. */
void draft_write_ready(FILE *out, struct muster_listener listener);

/* ---- program_survey.c ---- */

/* Set `listener` and `ready` from the port that clients most likely use, if the trial saw any. */
void draft_choose_listener(struct program_draft *d, const struct trial *t);
/* The number in "--port 80", "--port=80" or "0.0.0.0:80"; 0: there is none. */
long draft_find_port(char *const *command);
/* text: null for none. */
void draft_note(const struct program_draft *d, const char *text);
/* Print a warning, and add it to `comments`, because the user has something to do in the file. */
void draft_warn(struct program_draft *d, const char *text);
/* A sentence about a trial that has run out of CPU time. */
const char *draft_describe_stop(struct program_draft *d, const struct trial *t);
/* Return a scenario's text if it loads. Otherwise print why, free it, and return null. */
char *draft_keep_if_valid(const struct program_draft *d, char *text,
                          const struct muster_registry *registry);

/* ---- program_databases.c ---- */

/* Add the database that has this port, unless the draft has it. Returns whether it will run. */
bool draft_add_database(struct program_draft *d, const char *host, uint16_t port);
uint16_t draft_database_port(const struct program_draft *d, enum draft_database which);
/* Whether that has added this address, even if only as a comment. */
bool draft_has_database(const struct program_draft *d, const char *host, uint16_t port);
/* Take the names of users and databases. Returns whether any is new. */
bool draft_learn_logins(struct program_draft *d, const struct trial *t);
/* The groups that run, each after ", ". */
const char *draft_database_list(struct program_draft *d);
/* A sentence for the user, or null if it is not needed. */
const char *draft_describe_database(struct program_draft *d, enum draft_database which);
/* Write their groups. */
void draft_write_databases(FILE *out, struct program_draft *d);
/* The path of an installed program, or null. */
const char *draft_find_program(struct program_draft *d, const char *name);

/* ---- program_procfile.c ---- */

/* Set `command` and the fields for a Procfile. stubs: names of its processes; ends with null.
 * Returns 0, or an exit code after a message. */
int draft_read_procfile(struct program_draft *d, const char *path, const char *const *stubs);

/* ---- program_declared.c ---- */

/* The database that a command line starts, or DRAFT_DATABASES. */
enum draft_database draft_declared_database(struct program_draft *d, const char *command);
/* Add that database with the line's port and durability, which may refer to `env`. directory: of
 * the Procfile. */
void draft_declare_database(struct program_draft *d, const struct muster_procfile_line *line,
                            const char *directory);

/* ---- program_processes.c ---- */

/* The null-terminated command that runs a command line, through a shell only if it needs one. */
char *const *draft_words(struct program_draft *d, const char *line);
/* Point REDIS_URL and the like at the real Redis, if the draft runs one and .env lacks them. */
void draft_offer_redis(struct program_draft *d);
/* Take their ports, and the servers that a platform would give them. Returns whether any is new. */
bool draft_learn_processes(struct program_draft *d, const struct trial *t);
/* Some of the groups after the first, each after ", ". */
const char *draft_process_list(struct program_draft *d, enum draft_choice which);
/* Write the scenario's `env`, and the cluster's `config`, if they have any variables. */
void draft_write_placeholders(FILE *out, const struct program_draft *d);
void draft_write_shared_env(FILE *out, const struct program_draft *d);
/* Write those keys of a process that a single program lacks. With `env_path`, `files` is last. */
void draft_write_process_keys(FILE *out, struct program_draft *d, uint32_t index);
/* Write the groups after the first. */
void draft_write_processes(FILE *out, struct program_draft *d);

#endif
