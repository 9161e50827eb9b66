/* SPDX-License-Identifier: Apache-2.0 */
/* The stack of a program that has crashed; see replay_inspect.h. */
#include "config/yaml/inert_text.h"
#include "sim/hosts.h"
#include "sim/runner/subprocess.h"
#include "sim/runner/temporary_file.h"
#include "tools/muster/replay/replay_inspect.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#define FRAMES_MAX    "30"
#define NOT_INSTALLED 127

/* Without DEBUGINFOD_URLS, neither tool uses the network. gdb shows the values of arguments. */
#define COMMAND(arguments)                                                                         \
    "unset DEBUGINFOD_URLS; exec </dev/null; command -v eu-stack >&2 && "                          \
    "exec timeout 60 eu-stack -1 -s -i -n " FRAMES_MAX " -p $TID; "                                \
    "exec timeout 60 " MUSTER_REPLAY_GDB " -nx -batch -ex 'set print frame-arguments " arguments   \
    "' -ex 'echo TID\\n' -ex 'bt " FRAMES_MAX "'"

/* The frames follow a line that starts with "TID". Returns whether there were any. */
static bool print_frames(FILE *out, const char *path)
{
    FILE *in = fopen(path, "re");
    char *line = NULL;
    size_t size = 0;
    bool has_begun = false, has_frames = false;
    while (in && getline(&line, &size, in) > 0) {
        if (has_begun && (line[0] == '#' || line[0] == ' ')) {
            muster_inert_printf(out, "      %.*s\n", (int)strcspn(line, "\n"), line);
            has_frames = true;
        }
        has_begun |= strncmp(line, "TID", 3) == 0;
    }
    free(line);
    if (in)
        (void)fclose(in);
    return has_frames;
}

void muster_replay_print_backtrace(FILE *out, const struct muster_trace *t,
                                   const struct muster_scenario *s)
{
    const char *command = s->redaction ? COMMAND("none") : COMMAND("scalars");
    const struct muster_inspect_options options = {.at = "crash", .command = command};
    struct muster_temporary_file file;
    if (!t->property || !muster_host_of(s)->inspect)
        return;
    const struct muster_record crash = muster_replay_last_crash(t, MUSTER_NOBODY, 0);
    if (!crash.number || !muster_temporary_file_open(&file))
        return;
    (void)fflush(NULL);
    const pid_t child = muster_subprocess_fork(true);
    if (child == 0)
        _Exit(freopen(file.path, "w", stdout) ? muster_replay_inspect(&options, t, s) : 1);
    const int status = muster_subprocess_wait(child);
    muster_inert_printf(out,
                        "\n    Backtrace of process %d on %s (%s at %" PRIu64 ".%03" PRIu64
                        " s), up to " FRAMES_MAX " frames:\n",
                        (int)crash.process_exited.pid, t->names[crash.process],
                        strsignal((int)crash.process_exited.signal), crash.time / MUSTER_SECOND,
                        crash.time / MUSTER_MILLISECOND % 1000);
    if (!print_frames(out, file.path))
        fprintf(out, "      not available; %s\n",
                WEXITSTATUS(status) == NOT_INSTALLED
                    ? "install elfutils or gdb"
                    : "try `muster replay TRACE --at crash --gdb`");
    muster_temporary_file_close(&file);
}
