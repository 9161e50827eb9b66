/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are real programs: `cluster: {process: command}`. Here are their config, their
 * events and their properties; sim/hosts/real/ runs them. */
#ifndef MUSTER_SIM_COMMAND_COMMAND_PROCESS_H
#define MUSTER_SIM_COMMAND_COMMAND_PROCESS_H

#include "core/base/field.h"
#include "sim/hosts.h"

#include <regex.h>

#define MUSTER_SERVICE_WORDS_MAX     64 /* of a command line */
#define MUSTER_SERVICE_VARIABLES_MAX 64

enum muster_service_note {
    MUSTER_SERVICE_FAILED = MUSTER_NOTE_CUSTOM, /* text: what the member did wrong */
    MUSTER_SERVICE_PRINTED,                     /* text: a line of its output */
    MUSTER_SERVICE_JOB_DONE,                    /* text: the job's name; may be empty */
};

/* A command line. The texts live as long as the scenario. */
struct muster_service_command {
    const char *word[MUSTER_SERVICE_WORDS_MAX + 1]; /* ends with null; empty: none is given */
    const char *file; /* that names it; the command runs in the folder of this file */
};

/* What `process: command` makes of `cluster.config`. A text that was not given is null. */
struct muster_service_config {
    struct muster_service_command run, check;
    struct {
        const char *name, *value;
    } env[MUSTER_SERVICE_VARIABLES_MAX];
    uint32_t env_count;
    struct {
        const char *output, *until; /* patterns */
        const char *url;            /* a path at the member's PORT */
        uint32_t status;
        const char *key;
    } leads;
    const char *acts; /* a pattern */
    uint32_t redis;   /* enum muster_service_redis */
    uint32_t speed;
    muster_dur stop_timeout;
    muster_dur restart_after; /* 0: a member that exits by itself fails the run */
};

enum muster_service_redis { MUSTER_SERVICE_FAKE_REDIS, MUSTER_SERVICE_REAL_REDIS };

extern const struct muster_process muster_process_command;
extern const struct muster_host muster_host_command;
/* Judged in every run of that process; ends with null. */
extern const struct muster_property *const muster_service_properties[];
/* The one among them that stands for the program in `check`. */
extern const struct muster_property muster_service_check;

/* As config_load in struct muster_process. */
int muster_service_config_load(void *config, const struct muster_doc *mapping,
                               struct muster_diagnostics *d);

/* Compile a pattern of the config: a POSIX extended regular expression, in which \d is a digit.
 * Returns 0, and the caller calls regfree; or an error of regcomp. */
int muster_service_pattern(regex_t *compiled, const char *pattern);

#endif
