/* SPDX-License-Identifier: Apache-2.0 */
/* Notices a program that writes a line that `never` forbids to a log file: one that has the name of
 * a log, or any if the program prints nothing. Patterns read only standard output and error, so
 * that check could not have failed. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_LOG_FILES_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_LOG_FILES_H

#include "sim/hosts/native/native_run.h"

/* Takes any event. */
void native_log_files_see(struct native_run *run, const struct muster_supervisor_event *e);
/* Read the files at the end of the run, and add what they show to run->symptoms. */
void native_log_files_report(struct native_run *run);

#endif
