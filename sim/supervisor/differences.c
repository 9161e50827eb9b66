/* SPDX-License-Identifier: Apache-2.0 */
/* See differences.h. */
#include "sim/supervisor/differences.h"

#include "sim/supervisor/supervisor_state.h"

/* One with a remedy is a warning. Healthy servers meet the others, so those must not fail --strict,
 * and are shown only if the node fails. */
static const struct {
    const char *text, *remedy;
} differences[] = {
    [DIFFERS_TERMINAL] = {"a pseudo-terminal is always ready, and waiting for it ends the run",
                          "use a pipe or 'time: real'"},
    [DIFFERS_DEEP_PATH] = {"files whose full path has about 4,000 bytes are out of reach",
                           "nest directories less deeply"},
    [DIFFERS_EARLY_SHUTDOWN] = {"connect and listen undo an earlier shutdown of a TCP socket",
                                "use a new socket"},
    [DIFFERS_CPU_TIMER] = {"a POSIX timer on a CPU clock counts elapsed time",
                           "turn off the profiler or CPU limit that uses it"},
    [DIFFERS_LOADED_LIBRARY] = {"a loaded library keeps its content if its host file is changed",
                                "write a new file and rename it"},
    [DIFFERS_LINKED_READER] = {"an open host file does not show writes through another hard link",
                               "create the links in 'setup'"},
    [DIFFERS_STALE_READER] = {"a process with no free descriptor misses changes to a host file",
                              "raise its limit, or copy the file in 'setup'"},
    [DIFFERS_OWNER] = {"chown to another user has no effect outside an image"},
    [DIFFERS_SETUID] = {"setuid and setgid programs keep the caller's ids"},
    [DIFFERS_HARD_LINK] = {"changing a host file separates it from its hard links"},
    [DIFFERS_WATCHED_READS] = {"inotify does not report pread and execve"},
    [DIFFERS_WATCHED_CLOSES] = {"inotify may miss a close, or report it early"},
    [DIFFERS_AFFINITY] = {"setting the CPU affinity has no effect"},
    [DIFFERS_CORK] = {"TCP_CORK and TCP_DEFER_ACCEPT delay nothing"},
};

void sv_report_difference(enum sv_difference which)
{
    if (!sv.current)
        return;
    const char *text = sv_format("unlike on Linux, %s", differences[which].text);
    sv_note_obstacle(sv.current->node, text);
    if (differences[which].remedy)
        sv_warn(sv.current->node, sv_format("%s; %s", text, differences[which].remedy));
}
