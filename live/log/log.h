/* SPDX-License-Identifier: Apache-2.0 */
/* The daemon's log: one line of JSON for each event.
 *
 *   {"time":"2026-11-25T10:20:31.123Z","level":"info","node":"n1","event":"leader_elected",
 *    "epoch":3,"attempt":"0x1f","until":"4512.3s","until_in":"14.8s","text":…}
 * A note of the process is logged under its name in core/notes.h. Numbers that have a name are
 * printed as words, or have the word beside them (live/log/log_words.h). A line that was held has
 * `repeated`: how often it came since it was last written.
 * Times are on the lease clock; `until_in` counts from now.
 */
#ifndef MUSTER_LIVE_LOG_LOG_H
#define MUSTER_LIVE_LOG_LOG_H

#include "core/config.h"
#include "live/log/log_repeats.h"
#include "live/os/clock.h"
#include "live/os/ports.h"
#include "trace/words.h"

/* Do not move it: it points into itself. */
struct muster_live_log {
    int fd;                       /* the log file, else `standard` */
    int standard;                 /* for the log without a file */
    bool owns_standard;           /* the log has opened it, as a copy that never blocks */
    bool is_journal;              /* `standard` goes to the systemd journal */
    bool cut;                     /* only the beginning of the last line could be written */
    enum muster_live_level level; /* events below this level are not written */
    const char *node;
    const char *actions[MUSTER_ACTIONS_MAX];
    struct muster_words words;
    const struct muster_config *config; /* for the names of phases; may be null */
    bool limits;                        /* repeated lines are held, and `timer` writes them later */
    struct muster_log_repeats repeats;
    uv_timer_t timer;
};

/* Whether systemd has connected a descriptor to the journal, which takes a line's priority from a
 * prefix such as "<3>". */
bool muster_live_is_journal(int fd);

/* Begin a log on a descriptor, which stays open. A write to a pipe or a terminal never blocks.
 * place outlives the log. */
void muster_live_log_init(struct muster_live_log *log, int fd, enum muster_live_level level,
                          const struct muster_place *place);
/* Close the descriptors that the log has opened. Later lines are lost. */
void muster_live_log_close(struct muster_live_log *log);
/* Take the names of actions and phases from this config, which stays valid until the next call. */
void muster_live_log_name_things(struct muster_live_log *log, const struct muster_config *config);

/* From now on write a lasting trouble once a minute at most (live/log/log_repeats.h) … */
void muster_live_log_limit_repeats(struct muster_live_log *log, uv_loop_t *loop);
/* … until this call, which writes what is held. The loop must run once more afterwards. */
void muster_live_log_stop_limiting(struct muster_live_log *log);

/* Change the level by its name: "debug", "info", "warning" or "error". It lasts until the next
 * reload, and the log says so (log_level) at any level. False: there is no such level. */
bool muster_live_log_set_level(struct muster_live_log *log, const char *name);
/* The name of the present level. */
const char *muster_live_log_level(const struct muster_live_log *log);

/* Open a file to append to, and create it if it is missing. Returns the descriptor, or -1 with a
 * sentence in `why`. */
int muster_live_log_open_file(const char *path, char *why, size_t size);
/* Close the log file, if there is one, and go on in this one, which the log owns then. -1: go on
 * without a file. */
void muster_live_log_use_file(struct muster_live_log *log, int fd);

/* Log a message of a port or of the daemon itself. text may be empty. */
void muster_live_log_say(struct muster_live_log *log, enum muster_live_level level,
                         const char *event, const char *text);
/* The same with fields for programs to read: short keys and values in turn, up to a null. */
void muster_live_log_fields(struct muster_live_log *log, enum muster_live_level level,
                            const char *event, const char *text, const char *const *fields);
/* Log a record. Notes have a level of their own; other records are debug messages. */
void muster_live_log_record(struct muster_live_log *log, const struct muster_record *r);

#endif
