/* SPDX-License-Identifier: Apache-2.0 */
/* Lets a node's `setup` run once for all runs and commands.
 *
 * A run must not depend on what is cached. So it never executes such a setup itself: it loads the
 * files of a *recording*, and replays its events. If there is none, the run waits, in real time
 * only, while a child makes it in a simulation of its own, with its own seed and no other program.
 * A recording can also say that the setup needs the real run, as one that uses the network does.
 *
 * setup_replay.c, setup_cache.c, setup_recorder.c and native_run.h are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_SETUP_CACHED_SETUP_H
#define MUSTER_SIM_HOSTS_NATIVE_SETUP_CACHED_SETUP_H

#include "sim/hosts/native/native_run.h"

#define SETUP_SEED_VARIABLE "MUSTER_SEED" /* which a recording lacks */

/* ---- setup_replay.c ---- */

/* In place of muster_supervisor_start, for the node's `setup`, once its files are written. */
int native_setup_start(struct native_node *n, const struct muster_supervisor_program *p);
/* Replay the events that are due. The last one ends the setup. */
void native_setup_tick(struct native_node *n);

/* ---- setup_cache.c: $XDG_CACHE_HOME/muster/setups ---- */

/* A file has a line for `muster cache`, this header, the three parts, and a hash of all that. */
struct setup_header {
    int64_t made; /* real time, in ns */
    uint64_t reads, events, image; /* sizes in bytes */
};

struct setup_recording {
    struct muster_bytes file; /* its mapping; empty: there is none */
    /* Each is a struct muster_supervisor_event, its data and a NUL. Times count from the start.
     * Empty: the setup needs the real run. */
    struct muster_bytes events;
    struct muster_bytes image; /* see machine_image.h */
};

/* The wall clock at the start of a recording, in ns, and a hash of all that the setup is given. */
int64_t setup_date(const struct native_node *n);
uint64_t setup_key(const struct native_node *n, const struct muster_supervisor_program *p);
/* The recording for a program that the node is about to start. It is made unless the cache has one
 * for which nothing has changed. An error of the host fails the run, and gives none. */
struct setup_recording setup_cache_get(struct native_node *n,
                                       const struct muster_supervisor_program *p);
void setup_cache_release(struct setup_recording *r);
/* Write a file. False, with errno, on an error. */
bool setup_cache_write(const char *path, const char *label, const struct muster_bytes parts[3]);

/* ---- setup_recorder.c ---- */

/* Make the file of a recording. Returns null, or an error. */
const char *setup_record(struct native_node *n, const char *path, uint64_t key,
                         struct muster_memory *m);
/* Whether this process is the child that does so. */
bool setup_is_recording(void);
/* There, in place of muster_supervisor_start. Returns 0 if the node lacks what it has been given in
 * the parent's run, such as a new address. */
int setup_record_start(const struct native_node *n, const struct muster_supervisor_program *p);

#endif
