/* SPDX-License-Identifier: Apache-2.0 */
/* What `muster new` has learned about a program, from which it writes the scenario. new_program.c,
 * program_draft.h, program_survey.c, program_servers.c, program_procfile.c, program_report.c,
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
enum draft_choice { DRAFT_STUBS /* that listen */, DRAFT_OWN /* the others */ };

static_assert(MUSTER_PROCFILE_MAX <= TRIAL_NODES_MAX, "a trial observes every process");

struct draft_process {
    const char *group; /* of the first one, which is `app`: an alias, or null */
    char *const *command;
    uint16_t offered_port;           /* in $PORT */
    const struct known_server *kind; /* that it runs as its line says; null: none */
    uint32_t needs;                  /* a bit for each process that it calls while it starts */
    struct muster_listener listener; /* port 0: none is known. The first has the draft's. */
    bool is_stub;                    /* of a third party */
};

struct draft_server {
    const struct known_server *kind;
    const char *group, *host; /* the program knows it by the latter */
    uint16_t port;
    const char *bin;                 /* as from draft_find_bin */
    const char *options;             /* for its command line, each after " " */
    const char *login[KNOWN_LOGINS]; /* null: its default */
    bool has_seen[KNOWN_LOGINS];     /* in a trial, and not only in a URL */
    bool is_found;                   /* the program has tried its address without being told */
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
    struct known_servers known;
    struct draft_server server[TRIAL_SERVERS_MAX];
    uint32_t servers;
    const struct muster_doc *env; /* of all groups; may be null */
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
    const struct muster_doc *placeholders; /* those of `env` that are not the real values */
    const char *env_path;                  /* of .env, from the client's directory; null: none */
    const struct muster_doc *env_lines;    /* of the template that replaces it, by variable */
    bool shares_network;                   /* because a process listens only on localhost */
    bool omits_ports;                      /* only processes that use $PORT get it */
    bool omits_app;                        /* for a trial: where do the others listen? */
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
/* The entry of `unknown` for this host name, or null. */
const struct trial_address *draft_find_unknown(const struct program_draft *d, const char *host);

/* ---- program_report.c ---- */

/* Print what the draft has, and what is wrong with its last trial. */
void draft_report(struct program_draft *d, const struct trial *t);
/* text: null for none. */
void draft_note(const struct program_draft *d, const char *text);
/* Print a warning, and add it to `comments`, because the user has something to do in the file. */
void draft_warn(struct program_draft *d, const char *text);
/* A sentence about a trial that has run out of CPU time. */
const char *draft_describe_stop(struct program_draft *d, const struct trial *t);
/* Return a scenario's text if it loads. Otherwise print why, free it, and return null. */
char *draft_keep_if_valid(const struct program_draft *d, char *text,
                          const struct muster_registry *registry);

/* ---- program_servers.c ---- */

/* The path of a command, or null if it is not installed. */
const char *draft_path_of(struct program_draft *d, const char *name);
/* What precedes the name of a server's program: a directory with its '/', or "" if it is on the
 * PATH. Null if it is not installed. */
const char *draft_find_bin(struct program_draft *d, const struct known_server *kind);
/* That kind, unless it is not installed and another with the same `group` is. */
const struct known_server *draft_installed_kind(struct program_draft *d,
                                                const struct known_server *wanted);
/* The kind that a URL of the program has at this port, or whose standard port it is; or null. */
const struct known_server *draft_kind_at(struct program_draft *d, uint16_t port);
/* Add a server, as a comment if it is not installed. host: null for the name of its group. Returns
 * null if the draft has one at that port, or has too many. */
struct draft_server *draft_add_server(struct program_draft *d, const struct known_server *kind,
                                      const char *host, uint16_t port);
/* The same for an address that the program has tried. Returns whether a new server will run. */
bool draft_add_server_at(struct program_draft *d, const char *host, uint16_t port);
/* The draft's server at this port, or null. */
struct draft_server *draft_server_at(struct program_draft *d, uint16_t port);
/* Add a variable to `env`, unless that has it. */
void draft_offer_variable(struct program_draft *d, const char *name, const char *value);
/* Take logins, and the servers and variables that the output asks for. Returns whether the next
 * trial will differ. */
bool draft_learn_servers(struct program_draft *d, const struct trial *t);
/* The groups that run, each after ", ". */
const char *draft_server_list(struct program_draft *d);
/* Tell the user what the program uses, and what to install. */
void draft_report_servers(struct program_draft *d, const struct trial *t);
void draft_write_servers(FILE *out, struct program_draft *d);

/* ---- program_procfile.c ---- */

/* Set `command` and the fields for a Procfile. stubs: names of its processes; ends with null.
 * Returns 0, or an exit code after a message. */
int draft_read_procfile(struct program_draft *d, const char *path, const char *const *stubs);
/* Whether a new group cannot have this name. */
bool draft_is_taken(const struct program_draft *d, const char *name);

/* ---- program_declared.c ---- */

/* The known server that replaces a command line, or null. */
const struct known_server *draft_declared_kind(struct program_draft *d, const char *command);
/* Add that server with the line's port and durability, which may refer to `env`. directory: of the
 * Procfile. */
void draft_declare_server(struct program_draft *d, const struct muster_procfile_line *line,
                          const char *directory);
/* The known server that a line runs as it is written, or null. Warns if it is not installed. */
const struct known_server *draft_own_server(struct program_draft *d,
                                            const struct muster_procfile_line *line);

/* ---- program_processes.c ---- */

/* The null-terminated command that runs a command line, through a shell only if it needs one. */
char *const *draft_words(struct program_draft *d, const char *line);
/* Take their ports. Returns whether any is new. */
bool draft_learn_listeners(struct program_draft *d, const struct trial *t);
/* Take which of them must start before which. Returns whether any of that is new. */
bool draft_learn_order(struct program_draft *d, const struct trial *t);
/* The index of the process that has this address, or `processes` if none is known to. */
uint32_t draft_process_at(const struct program_draft *d, const struct trial_address *a);
/* Write the `after` of a process, or with index 0, of a single program. */
void draft_write_after(FILE *out, struct program_draft *d, uint32_t index);
/* Some of the groups after the first, each after ", ". */
const char *draft_process_list(struct program_draft *d, enum draft_choice which);
/* Write the scenario's `env`, and the cluster's `config`, if they have any variables or files. */
void draft_write_placeholders(FILE *out, const struct program_draft *d);
void draft_write_shared_keys(FILE *out, const struct program_draft *d);
/* Whether the Procfile's .env is not in the client's directory, and so has the anchor `dotenv`. */
bool draft_has_distant_env(const struct program_draft *d);
/* Write those keys of a process that a single program lacks. */
void draft_write_process_keys(FILE *out, struct program_draft *d, uint32_t index);
/* Write the groups after the first. */
void draft_write_processes(FILE *out, struct program_draft *d);

#endif
