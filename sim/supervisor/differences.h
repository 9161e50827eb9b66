/* SPDX-License-Identifier: Apache-2.0 */
/* Known differences from Linux that do not make a call fail. Each has a row in
 * docs/reference/limits.md. For calls that do fail, see sv_unsupported. */
#ifndef MUSTER_SIM_SUPERVISOR_DIFFERENCES_H
#define MUSTER_SIM_SUPERVISOR_DIFFERENCES_H

enum sv_difference {
    DIFFERS_TERMINAL,
    DIFFERS_DEEP_PATH,
    DIFFERS_EARLY_SHUTDOWN,
    DIFFERS_CPU_TIMER,
    DIFFERS_LOADED_LIBRARY,
    DIFFERS_LINKED_READER,
    DIFFERS_STALE_READER,
    DIFFERS_OWNER,
    DIFFERS_SETUID,
    DIFFERS_HARD_LINK,
    DIFFERS_WATCHED_READS,
    DIFFERS_WATCHED_CLOSES,
    DIFFERS_AFFINITY,
    DIFFERS_CORK,
};

/* The running thread, if any, has met this difference. */
void sv_report_difference(enum sv_difference which);

#endif
