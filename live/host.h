/* SPDX-License-Identifier: Apache-2.0 */
/* Runs one process on a real machine, with its clocks and ports, on one loop and one thread.
 *
 * The counterpart of sim/world/processes.c. It can host any process table of config/process.h;
 * musterd hosts a member. Every input, effect and note becomes a record, in the order and form of a
 * simulated run. So a recording is the trace of one process, and can be replayed.
 *
 * Members cannot send each other datagrams here: a SEND effect is lost, which its contract allows.
 * Our members meet in Redis.
 */
#ifndef MUSTER_LIVE_HOST_H
#define MUSTER_LIVE_HOST_H

#include "config/process.h"
#include "live/actions/action.h"
#include "live/disk/disk.h"
#include "live/duty_port.h"
#include "live/os/clock.h"
#include "live/redis/store.h"
#include "trace/record.h"

struct muster_live_host;

struct muster_live_host_options {
    const struct muster_process *process;
    const void *config; /* the process's config; outlives the host */
    struct muster_place place;
    bool bootstrap;
    /* The ports. Without a port, requests end as REFUSED, disk operations as IOERROR and actions as
     * FAILED. The configs are copied. */
    const struct muster_live_store_config *store;
    const char *state; /* the disk's folder */
    const char *health;
    const struct muster_live_health_config *health_options; /* null: a file of any age */
    muster_dur anomalies; /* 0: the process handles none; else active_for of health_file.h */
    const struct muster_live_executor_config *actions;
    const struct muster_live_duty_config *duty; /* needed if the process runs programs */
    /* Called for each record, before its effects are carried out; may be null. */
    void (*record)(void *cookie, const struct muster_record *r);
    /* Called with the ports' messages for the log; may be null. */
    void (*say)(void *cookie, enum muster_live_level level, const char *event, const char *text);
    /* Called when the process has noted STOPPED, its last output. */
    void (*stopped)(void *cookie);
    /* Called when the process has handled an input, before its effects' records; may be null. */
    void (*stepped)(void *cookie);
    /* For an application's health and actions: see muster_live_health_on_ask and
     * muster_live_executor_on_task. */
    void (*ask_health)(void *cookie);
    void (*tell_task)(void *cookie, struct muster_task *task, bool cancels);
    void *cookie;
    const char *fixed_health; /* without `health`: a constant sample, under 64 bytes; or null */
};

/* Create the process and its ports; nothing runs yet. Null, with an explanation in `text`, if the
 * disk's folder cannot be used, or there is no descriptor. The loop must outlive the host. */
struct muster_live_host *muster_live_host_new(uv_loop_t *loop,
                                              const struct muster_live_host_options *options,
                                              char *text, size_t size);
/* Start the process with a random incarnation and seed. Call it once. */
void muster_live_host_start(struct muster_live_host *h);
/* See muster_live_executor_on_claim. */
void muster_live_host_on_claim(struct muster_live_host *h,
                               bool (*grant)(void *cookie, uint64_t intent), void *cookie);
/* Give the process an operator's command. verb: enum muster_verb. */
void muster_live_host_command(struct muster_live_host *h, uint64_t verb, const char *text);

/* Answer `ask_health`. */
void muster_live_host_answer_health(struct muster_live_host *h, const char *json);

/* Give the process a TIMER input now, whatever its deadline is. */
void muster_live_host_wake(struct muster_live_host *h);

/* Replace the process by one with another config, which goes on from the state of the old one
 * (config/process.h) once `adapt` (may be null) has been called with it and `before`. Call it
 * between two inputs, then muster_live_host_wake. False: the process has stopped or cannot hand its
 * state on, and stays as it is. */
bool muster_live_host_reconfigure(struct muster_live_host *h, const void *config,
                                  void (*adapt)(void *self, const void *before),
                                  const void *before);
/* Give the ports that the host has other configs: store (the same server), health, anomalies and
 * actions of *ports. Effects under way go on. */
void muster_live_host_configure_ports(struct muster_live_host *h,
                                      const struct muster_live_host_options *ports);
/* The memory of the process, to be read between two inputs. A reconfiguration moves it. */
const void *muster_live_host_self(const struct muster_live_host *h);

/* The disk, for additional lines in the history; null if the host has none. */
struct muster_live_disk *muster_live_host_disk(struct muster_live_host *h);
/* Append the state of the process (config/process.h). Call it between two inputs, or when `record`
 * is told of one: the process has not seen it yet. */
void muster_live_host_state(struct muster_live_host *h, struct muster_text *t);

/* Close every port and kill running commands. The loop calls `closed` when the host has been freed.
 */
void muster_live_host_close(struct muster_live_host *h, void (*closed)(void *cookie), void *cookie);

#endif
