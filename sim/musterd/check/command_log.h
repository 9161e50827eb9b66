/* SPDX-License-Identifier: Apache-2.0 */
/* What operators have commanded of one kind, the phase or the dry run, and which of those commands
 * still stand. Properties share it, so that they agree on what "a newer command" means. */
#ifndef MUSTER_SIM_CHECK_COMMAND_LOG_H
#define MUSTER_SIM_CHECK_COMMAND_LOG_H

#include "sim/musterd/check/orders.h"

struct muster_command {
    char value[MUSTER_NAME_MAX + 1]; /* a phase, "on" or "off"; empty: no command */
    muster_time at;                  /* true time at which its member got it */
};

struct muster_command_log {
    struct muster_command last;      /* at any member */
    struct muster_command other;     /* the last one whose value differs from that of `last` */
    struct muster_command confirmed; /* the last one that was confirmed … */
    muster_time confirmed_at;        /* … at this time */
};

/* What a property knows of the commands to one process. */
struct muster_member_commands {
    struct muster_command own; /* the last one that it got */
    bool is_kept;              /* its disk has that */
    muster_time campaign;      /* when it last began a campaign */
    struct muster_command_log cluster; /* see muster_check_cluster */
};

/* Whether the member, with its present config, exchanges commands with the others. */
bool muster_check_shares_commands(const struct muster_world *w, uint32_t process);

/* The process of the record gets a command. */
void muster_command_given(struct muster_command_log *log, struct muster_member_commands *m,
                          const struct muster_record *r, struct muster_bytes value);
/* Its last command is confirmed. */
void muster_command_confirmed(struct muster_command_log *log,
                              const struct muster_member_commands *m,
                              const struct muster_record *r);
/* It starts again, and may have lost its last command. */
void muster_command_restarted(struct muster_member_commands *m, const struct muster_world *w);

/* Whether no command with another value was given after this one. One that was given at most
 * request_timeout before it counts as concurrent, and may come after it. */
bool muster_command_stands(const struct muster_command_log *log, const struct muster_command *c,
                           const struct muster_world *w);
/* The confirmed command that this process must obey as a leader, because it began its campaign
 * later; null: there is none. */
const struct muster_command *muster_command_for_leader(const struct muster_command_log *log,
                                                       const struct muster_member_commands *m,
                                                       const struct muster_world *w);

/* The phase that a note PHASE or PHASE_REFUSED shows to have been commanded, if the note answers
 * the input with this record number; else empty. The present phase can be commanded, too. */
struct muster_bytes muster_commanded_phase(const struct muster_record *r, uint64_t input);
/* Take the next name off the text of a note PHASE. Empty: there is none. */
struct muster_bytes muster_next_phase(struct muster_bytes *text);

#endif
