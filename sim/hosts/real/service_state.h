/* SPDX-License-Identifier: Apache-2.0 */
/* What the files about programs of the user's share. Each calls only those above it here; service.c
 * calls all. */
#ifndef MUSTER_REAL_SERVICE_STATE_H
#define MUSTER_REAL_SERVICE_STATE_H

#include "sim/hosts/command/command_verdicts.h"
#include "sim/hosts/command/leader_tracker.h"
#include "sim/hosts/command/output/command_exit_quote.h"
#include "sim/hosts/command/output/command_output.h"
#include "sim/hosts/real/real_run.h"
#include "sim/redis/server/resp.h"

#define SERVICE_POLL_EVERY (50 * MUSTER_MILLISECOND) /* real time: of `url` and `key` */

/* The question to a member's `url`. */
struct probe {
    struct watch *socket; /* null: none is under way */
    char answer[16];      /* its beginning: "HTTP/1.1 200" */
    size_t used;
    muster_time asked, next;
};

/* One life of a member. */
struct life {
    const struct muster_service_config *config;
    muster_time awake_by;            /* by then it has had its chance to notice a pause */
    muster_time kill_at, restart_at; /* MUSTER_NEVER: not due */
    muster_time output_until; /* real time: so long its output so far takes at the allowed rate */
    int64_t clock_offset;     /* ns: what libfaketime adds at its start */
    muster_time stalled_at;   /* its unfinished line is matched then; 0: it has none */
    struct probe probe;
    struct service_exit_quote quote;
};

struct service_member {
    struct service *service;
    uint32_t index;
    uint16_t port;
    struct life life;
    struct service_matcher matcher;
    struct service_incarnations incarnations;
    int64_t clock_steps;              /* ns: all that the timeline has added to its clock */
    struct muster_buffer key_commands; /* flat: its recent commands that named `key` */
    size_t last_key_command;           /* its offset there */
};

struct service {
    struct real_run *run;
    struct service_member member[MUSTER_MEMBERS_MAX];
    const char *faketime; /* path of the library; null: no member needs it */
    struct {
        struct muster_buffer value; /* as it was last read */
        muster_time next;           /* when it is read again */
    } key;
    struct leader_tracker leaders;
};

/* --- service_clocks.c --- */

#define CLOCK_VARIABLES_MAX 4
/* Look for libfaketime if the scenario needs it. May give up the run. */
void service_clocks_open(struct service *s);
/* Set the clock of a member that starts. Adds its variables; returns their number. */
uint32_t service_clock_start(struct service_member *m, const char *variables[CLOCK_VARIABLES_MAX]);
void service_clock_step(struct service_member *m, int64_t step);

/* --- service_probe.c --- */

/* Ask a running member's `url` if it is time. Returns when to call again. */
muster_time service_probe_tend(struct service_member *m);

/* --- service_key.c --- */

void service_key_on_command(struct service_member *m, struct muster_bytes command);
/* Read `key` if it is time. Returns when to call again. */
muster_time service_key_tend(struct service *s);

#endif
