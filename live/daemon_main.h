/* SPDX-License-Identifier: Apache-2.0 */
/* The entry point of musterd, for a daemon with its own recovery policy. It is in libmusterd
 * (`pkg-config musterd`), which a program links instead of libmuster. */
#ifndef MUSTER_LIVE_DAEMON_MAIN_H
#define MUSTER_LIVE_DAEMON_MAIN_H

#ifdef __cplusplus
extern "C" {
#endif

/* Run the command line of musterd with the arguments of main, until the daemon stops. Returns the
 * exit code, as in musterd(8). Call it once, after registering your policies. It takes over the
 * process's signals and descriptors, so open no file and start no thread before it. */
int muster_daemon_main(int argc, char **argv);

#ifdef __cplusplus
}
#endif

#endif
