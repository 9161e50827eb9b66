/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the supervisor's interface that serves debuggers. All pids are virtual. */
#ifndef MUSTER_SIM_SUPERVISOR_DEBUGGER_H
#define MUSTER_SIM_SUPERVISOR_DEBUGGER_H

/* In later runs, it is an error if this process is about to die of a signal other than SIGKILL.
 * The process stays intact. 0: none. */
void muster_supervisor_stop_before_death(int pid);
/* `pid` if that process runs. For 0, the process that has caused an error, or else the largest,
 * which skips wrapper scripts. Returns 0 if there is none. */
int muster_supervisor_choose_process(int node, int pid);
/* Leave a node's processes stopped and untraced, and set the variables of
 * docs/how-to/debuggers.md in our environment, for the process that is chosen as above. Returns a
 * line for each process, valid until muster_supervisor_close. No step may follow. */
const char *muster_supervisor_hand_over(int node, int pid);

#endif
