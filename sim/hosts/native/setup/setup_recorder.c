/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a node's setup alone, in a child process, and records it: see cached_setup.h. */
#include "sim/hosts/native/setup/cached_setup.h"

#include "sim/hosts/native/nodes/native_lifecycle.h"
#include "sim/hosts/native/watch/native_coverage.h"
#include "sim/os/external_tool.h"
#include "sim/os/subprocess.h"
#include "sim/supervisor/fs/host_reads.h"
#include "sim/supervisor/fs/machine_image.h"
#include "sim/supervisor/host_limits.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* A setup that exceeds one of these may be waiting for another node. */
#define TIME_LIMIT      ((int64_t)(60 * MUSTER_SECOND))
#define EVENT_BYTES_MAX (64 << 20)
#define HOST_LACKS      255 /* an exit code that is no errno */

enum { READS, EVENTS, IMAGE, PARTS };

struct recorder {
    struct native_node *node;
    int program;
    bool has_ended, needs_real_run;
    struct {
        FILE *out;
        char *at;
        size_t size;
    } part[PARTS];
};

static bool is_recording;
static uint64_t wanted_key;

bool setup_is_recording(void)
{
    return is_recording;
}

int setup_record_start(const struct native_node *n, const struct muster_supervisor_program *p)
{
    return setup_key(n, p) == wanted_key ? muster_supervisor_start((int)n->index, p) : 0;
}

/* Any other event involves the network, a warning or a failure, which the real run must show. */
static bool can_replay(const struct muster_supervisor_event *e)
{
    if (e->kind != MUSTER_SV_EXITED)
        return e->kind == MUSTER_SV_PRINTED || e->kind == MUSTER_SV_STARTED ||
               e->kind == MUSTER_SV_EXECUTED ||
               (e->kind >= MUSTER_SV_CREATED && e->kind <= MUSTER_SV_REMOVED);
    const int status = e->process.status;
    return e->process.id == e->process.program ? status == 0
                                               : !WIFSIGNALED(status) || !service_is_fatal(status);
}

static void on_event(void *self, const struct muster_supervisor_event *e)
{
    struct recorder *x = self;
    struct muster_supervisor_event copy = *e;
    if (e->kind == MUSTER_SV_UNFINISHED || x->has_ended)
        return;
    if (e->kind == MUSTER_SV_EXECUTED)
        native_coverage_executed(x->node, e);
    copy.data = copy.stack = NULL;
    (void)fwrite(&copy, sizeof copy, 1, x->part[EVENTS].out);
    (void)fwrite(e->data, 1, e->size + 1, x->part[EVENTS].out);
    x->needs_real_run |= !can_replay(e) || ftell(x->part[EVENTS].out) > EVENT_BYTES_MAX;
    x->has_ended = e->kind == MUSTER_SV_EXITED && e->process.id == e->process.program;
}

static bool is_cut(void *, int, int)
{
    return true;
}

/* The run and its world are this process's own copies. */
static void start(struct recorder *x, const char *directory)
{
    const int64_t date = setup_date(x->node);
    struct native_run *run = x->node->run;
    const struct muster_service_config *config = run->scenario->config;
    muster_world_sink(run->world, NULL, NULL);
    muster_supervisor_disown();
    (void)muster_supervisor_open(&(struct muster_supervisor_options){
        .callbacks = {.event = on_event,
                      .is_cut = is_cut,
                      .dns_fault = config->has_dns ? native_no_dns_fault : NULL},
        .cookie = x,
        .seed = x->node->incarnations.faults, /* a lost disk gives another identity */
        .directory = directory,
        .epoch = date});
    muster_supervisor_list_reads();
    native_add_machines(run);
    run->node[x->node->index].incarnations = x->node->incarnations;
    x->node = &run->node[x->node->index];
    native_dns_set_running(x->node, true);
    x->program = native_launch(x->node, &x->node->config->setup);
    x->needs_real_run = x->program == 0;
}

static void simulate(struct recorder *x)
{
    const int node = (int)x->node->index;
    while (!x->has_ended && !x->needs_real_run && !muster_supervisor_has_used_network(node) &&
           muster_supervisor_now() < TIME_LIMIT && muster_supervisor_step(TIME_LIMIT))
        continue;
    x->needs_real_run |= !x->has_ended || muster_supervisor_has_used_network(node) ||
                         !muster_supervisor_is_self_contained(node) ||
                         muster_supervisor_has_read(SETUP_SEED_VARIABLE);
    if (!x->needs_real_run)
        muster_supervisor_save_machine(node, x->program, x->part[IMAGE].out);
    x->needs_real_run |= muster_supervisor_error() != NULL;
    muster_supervisor_write_reads(x->part[READS].out);
}

static const char *label_of(const struct recorder *x, struct muster_memory *m)
{
    const struct muster_service_config *c = x->node->config;
    const char *real = realpath(muster_service_directory(c, &c->setup, m), NULL);
    char *label = muster_tool_format(m, "%s in %s%s", x->node->name, real ? real : "?",
                                     x->needs_real_run ? ", which must run each time" : "");
    for (char *at = label; (at = strchr(at, '\n'));)
        *at = ' ';
    return label;
}

/* Returns the exit code. A lack of the host must not be remembered as a property of the setup. */
static int record(struct native_node *n, const char *directory, const char *path,
                  struct muster_memory *m)
{
    struct recorder x = {.node = n};
    struct muster_bytes parts[PARTS];
    for (size_t i = 0; i < PARTS; i++)
        if (!(x.part[i].out = open_memstream(&x.part[i].at, &x.part[i].size)))
            return ENOMEM;
    if (mkdir(directory, 0700) != 0)
        return errno;
    start(&x, directory);
    simulate(&x);
    const bool has_lacked = muster_supervisor_host_error();
    (void)muster_supervisor_close();
    for (size_t i = 0; i < PARTS; i++) {
        if (ferror(x.part[i].out) || fclose(x.part[i].out) != 0)
            return ENOMEM;
        parts[i] = (struct muster_bytes){(const uint8_t *)x.part[i].at,
                                         i != READS && x.needs_real_run ? 0 : x.part[i].size};
    }
    if (has_lacked)
        return HOST_LACKS;
    return setup_cache_write(path, label_of(&x, m), parts) ? 0 : errno;
}

const char *setup_record(struct native_node *n, const char *path, uint64_t key,
                         struct muster_memory *m)
{
    char real[PATH_MAX];
    if (!realpath(n->run->folder.path, real))
        return strerror(errno);
    const char *directory = muster_tool_format(m, "%s/.setup", real);
    const pid_t child = fork();
    if (child == 0) {
        (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
        is_recording = true;
        wanted_key = key;
        _exit(record(n, directory, path, m));
    }
    if (child < 0)
        return strerror(errno);
    const int status = muster_subprocess_wait(child);
    muster_supervisor_remove(directory);
    if (!WIFEXITED(status))
        return "its process died";
    if (WEXITSTATUS(status) == HOST_LACKS)
        return "the host lacks space in $TMPDIR or /tmp, memory, processes or descriptors";
    return status == 0 ? NULL : strerror(WEXITSTATUS(status));
}
