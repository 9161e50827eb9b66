/* SPDX-License-Identifier: Apache-2.0 */
/* See node_states.h. */
#include "reports/node_states.h"

#include "config/yaml/inert_text.h"
#include "reports/json_text.h"
#include "sim/hosts/lua/script.h"
#include "sim/os/subprocess.h"
#include "sim/runner/watchdog.h"
#include "sim/secrets/redaction.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define RECORDS_AROUND 20000
#define BYTES_MAX      (32U << 20)

/* Null if the node is down. Valid until the next call. */
static const char *describe(const struct muster_player *player, uint32_t node)
{
    static char room[65536];
    struct muster_text text = muster_text_in(room, sizeof room);
    const struct muster_process *process = muster_player_scenario(player)->process;
    const void *self = muster_player_state(player, node);
    if (self && muster_process_is_script(process)) {
        muster_script_variables(self, &text);
    } else if (self) {
        (void)process->describe(self, room, sizeof room);
        for (char *at = room; (at = strchr(at, ' ')); at++)
            if (at[1 + strcspn(at + 1, " =")] == '=')
                *at = '\n';
    }
    if (self)
        muster_redact_text(muster_player_scenario(player)->redaction, room);
    return self ? room : NULL;
}

/* Write a node's state unless it has this hash already. Returns the length of its text. */
static size_t write_change(FILE *out, const struct muster_player *player, uint32_t node,
                           uint64_t *hash)
{
    const char *text = describe(player, node);
    struct muster_digest d = {.hash = 1};
    if (text)
        muster_digest_bytes(&d, text, strlen(text) + 1);
    if (d.hash == *hash)
        return 0;
    *hash = d.hash;
    fprintf(out, "[%zu,%u,", muster_player_position(player), (unsigned)node);
    if (text)
        muster_json_text(out, text);
    fputs(text ? "]\n" : "null]\n", out);
    fflush(out); /* the next step may crash */
    return text ? strlen(text) : 0;
}

/* False if it diverges. */
static bool replay(FILE *out, const struct muster_trace *t, size_t focus,
                   const struct muster_registry *registry)
{
    static struct muster_diagnostics ignored;
    struct muster_divergence divergence = {0};
    uint64_t hash[MUSTER_PROCESSES_MAX] = {0};
    muster_watchdog_shorten();
    muster_watchdog_load(t->path);
    struct muster_player *player = muster_player_open(t, registry, &ignored);
    muster_watchdog_end();
    if (!player || !muster_player_scenario(player)->process->describe ||
        !(muster_host_of(muster_player_scenario(player))->capabilities & MUSTER_HOST_REPLAY))
        return true;
    muster_player_keep_no_checkpoints(player);
    muster_watchdog_play(player);
    const size_t first = focus > RECORDS_AROUND ? focus - RECORDS_AROUND : 0;
    for (size_t i = 0, bytes = 0; i < t->count && i < focus + RECORDS_AROUND && bytes < BYTES_MAX &&
                                  muster_player_step(player, &divergence) == 0;
         i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        const bool changes = r->kind < MUSTER_EVENT_EFFECT || r->kind >= MUSTER_EVENT_WORLD;
        for (uint32_t p = 0; i >= first && p < t->name_count; p++)
            if (i == first || (changes && p == r->process))
                bytes += write_change(out, player, p, &hash[p]);
    }
    fprintf(out, "[%zu]\n", muster_player_position(player));
    fflush(out);
    return !divergence.found;
}

void muster_node_states_write(FILE *out, const struct muster_trace *t, size_t focus,
                              const struct muster_registry *registry)
{
    char block[16384];
    int ends[2];
    if (!muster_subprocess_pipe(ends))
        return;
    const pid_t pid = muster_subprocess_fork(true);
    if (pid == 0) {
        FILE *lines = fdopen(ends[1], "w");
        const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC); /* for what the nodes print */
        close(ends[0]);
        _exit(lines && nowhere >= 0 && dup2(nowhere, STDOUT_FILENO) >= 0 &&
              !replay(lines, t, focus, registry));
    }
    close(ends[1]);
    for (ssize_t n; (n = read(ends[0], block, sizeof block)) > 0;)
        fwrite(block, 1, (size_t)n, out);
    close(ends[0]);
    const char *release = muster_trace_other_release(t);
    if (muster_subprocess_wait(pid) != 0 && release)
        muster_inert_printf(stderr,
                            "muster: note: the report lacks the later node states of %s; replay "
                            "this trace with muster %s, which recorded it\n",
                            t->path, release);
}
