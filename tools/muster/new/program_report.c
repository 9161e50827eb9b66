/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the user what the trials of a draft have shown: see program_draft.h. */
#include "tools/muster/new/program_draft.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define COMMENT_WIDTH 96
#define COSTLY_RUN    (10 * MUSTER_SECOND)      /* of CPU time */
#define SLOW_COMMAND  (40 * MUSTER_MILLISECOND) /* of CPU time; curl takes far less */

void draft_note(const struct program_draft *d, const char *text)
{
    if (text)
        muster_inert_printf(stderr, "%s: note: %s\n", d->path, text);
}

void draft_warn(struct program_draft *d, const char *text)
{
    char *rest = TEXT(d, "Warning: %s", text);
    muster_inert_printf(stderr, "%s: warning: %s\n", d->path, text);
    muster_inert_comment(rest);
    while (*rest) {
        size_t size = strcspn(rest, " \n");
        while (rest[size] == ' ' && size + 1 + strcspn(rest + size + 1, " \n") <= COMMENT_WIDTH)
            size += 1 + strcspn(rest + size + 1, " \n");
        d->comments = TEXT(d, "%s# %.*s\n", d->comments, (int)size, rest);
        rest += size + (rest[size] != 0);
    }
}

const char *draft_describe_stop(struct program_draft *d, const struct trial *t)
{
    return TEXT(d, "the trial run was stopped after %.1f s of CPU time, at %.2f s of virtual time, "
                   "so this file may be incomplete; `muster new --cpu-time T` allows more",
                (double)t->cpu / MUSTER_SECOND, (double)t->reached / MUSTER_SECOND);
}

char *draft_keep_if_valid(const struct program_draft *d, char *text,
                          const struct muster_registry *registry)
{
    struct muster_memory m = {0};
    struct muster_diagnostics *errors = muster_memory_take(&m, sizeof *errors);
    struct muster_sources sources = {0};
    muster_source_add(&sources, d->path, text, strlen(text));
    muster_scenario_free(muster_scenario_load(d->path, &sources, registry, errors));
    if (errors->errors > 0) {
        muster_diagnostics_print(errors, stderr);
        muster_inert_printf(stderr, "%s: error: it would not load, so it is not written; change "
                                    "the arguments that these lines come from\n", d->path);
        free(text);
        text = NULL;
    }
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return text;
}

/* Commands that are most of the programs' work leave a campaign few inputs. */
static void offer_connected_client(struct program_draft *d, const struct trial *t)
{
    if (!d->client.write || !d->listener.port || d->client.consumes || t->operations == 0 ||
        t->commands_cpu <= t->programs_cpu / 2 || t->commands_cpu / t->operations < SLOW_COMMAND)
        return;
    draft_note(
        d, TEXT(d, "starting `write` and `read` is most of a run: %" PRIu64 " ms of CPU time for "
                   "each operation. A client that stays connected starts once. `muster new "
                   "--example client .` writes one to adapt; then run a file beside this one "
                   "that has:\n"
                   "    include: %s\n"
                   "    cluster: {groups: {client: {idle: false, run: [python3, "
                   "client/client.py, '%s:%u']}}}\n"
                   "    workload: {write: null, read: null, %s}",
                t->commands_cpu / t->operations / MUSTER_MILLISECOND,
                strcmp(d->path, "-") == 0 ? "FILE" : muster_path_name(d->path),
                d->client.is_local || d->nodes > 1 ? "localhost" : "app", d->listener.port,
                muster_new_uses_keys(d->client) ? "operations: {read: 1, write: 1}"
                                                : "within: null, overlap: null"));
}

/* The keys of a group that would have the address that a program has missed. */
static const char *keys_for(struct program_draft *d, const struct trial_address *a, bool is_node)
{
    const char *address = strcmp(a->host, "localhost") == 0
                              ? TEXT(d, "aliases: ['localhost:%u']", a->port)
                              : TEXT(d, is_node ? "network: %s" : "aliases: [%s]", a->host);
    return a->port ? TEXT(d, "%s, ready: {port: %u}", address, a->port) : address;
}

static void report_dependencies(struct program_draft *d, const struct trial *t)
{
    draft_report_servers(d, t);
    for (uint32_t i = 0; i < t->misses; i++) {
        if (t->is_slow && t->missed[i].port) /* that server may just not have started yet */
            continue;
        const struct trial_address *name = draft_find_unknown(d, t->missed[i].host);
        const struct trial_address *a = name ? name : &t->missed[i];
        const struct draft_server *g = draft_server_at(d, a->port);
        const char *attempt = TEXT(d, "%s tries to reach %s%s",
                                   d->processes > 1 ? "a process" : "app", a->host,
                                   a->port ? TEXT(d, ":%u", a->port) : "");
        if (g && (strcmp(g->host, a->host) == 0 || strcmp(g->group, a->host) == 0))
            continue;
        if (draft_process_at(d, a) < d->processes)
            draft_warn(d, TEXT(d, "%s while no process listens there", attempt));
        else
            draft_warn(d, TEXT(d, "%s, which is not in the simulation. If it needs that server, "
                                  "add the group `other: {run: [PROGRAM], %s}`, and list it under "
                                  "app's `after` and under `fuzz.nodes`", attempt,
                               keys_for(d, a, t->missed[i].port != 0)));
    }
}

void draft_report(struct program_draft *d, const struct trial *t)
{
    if (d->ready > 0 && !d->listener.port)
        draft_note(d, "the commands do not use the network, so they run on app's own node");
    else if (d->ready > 0)
        draft_note(
            d, TEXT(d, "app listens on port %u after %" PRIu64 " ms", d->listener.port,
                    d->ready / MUSTER_MILLISECOND));
    else if (t->is_slow && !d->listener.port)
        draft_warn(d, "app had not opened a TCP port when the trial run was stopped. If it is a "
                      "server, name its port in '--write', as in app:8000, or allow more time");
    else if (!t->failure[0] && !t->is_slow)
        draft_note(
            d, d->shape == DRAFT_WORKER
                   ? "app opens no TCP port, so the scenario runs three copies as workers"
               : d->client.write ? "app opens no TCP port, so the commands run on its own node"
                                 : "app opens no TCP port, so it gets no requests");
    if (t->prepared)
        draft_note(
            d, TEXT(d, "it is prepared after %.1f s: %s", (double)t->prepared / MUSTER_SECOND,
                    t->waited_for));
    if (d->client.consumes)
        draft_note(d, "`read` takes the ids away, so the model is `queue`");
    if (d->listener.is_ipv6_only)
        draft_warn(d,
                   "app listens only on IPv6, which `ready.port` cannot probe; make it listen on "
                   "0.0.0.0");
    else if (d->client.is_local && d->listener.port)
        draft_note(
            d, "the client connects over localhost, where there are no network faults. For those, "
               "make app serve other hosts on 0.0.0.0, and address it as 'app'");
    if (d->shares_network)
        draft_note(d, "a process listens only on localhost, so all share one address, and there "
                      "are no network faults between them. For those, make it listen on 0.0.0.0");
    report_dependencies(d, t);
    if (d->proxy == DRAFT_PROXY_IS_IGNORED)
        draft_warn(d,
                   "`write` exits with 0 even if it gets HTTP status 503, so an error would look "
                   "like lost data; make it fail, as `curl -f` does");
    if (t->is_slow)
        draft_warn(d, draft_describe_stop(d, t));
    else if (t->cpu >= COSTLY_RUN)
        draft_note(
            d, TEXT(d, "a run takes %" PRIu64 " s of CPU time, so a campaign of a minute tries "
                       "few faults; give `muster fuzz` more --cpu-time", t->cpu / MUSTER_SECOND));
    offer_connected_client(d, t);
    if (t->failure[0])
        draft_warn(d, TEXT(d, "the scenario does not pass yet: %s", t->failure));
    if (t->failure[0] && !t->ready)
        draft_note(
            d, "the program must stay in the foreground, and gets your shell's variables only if "
               "you set them under `env`");
    if (d->shape == DRAFT_SERVER && !d->client.write)
        draft_note(d, "to check that acknowledged data survives faults, add --write and --read");
}
