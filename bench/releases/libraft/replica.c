/* SPDX-License-Identifier: Apache-2.0 */
/* Usage: raft-replica DIRECTORY ID ADDRESS...
 * Replicates a checksum with libraft's own disk and network backend.
 * With $RECONFIGURE, the leader also changes roles and members, and transfers its leadership. */
#include <raft.h>
#include <raft/uv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NODES = 3, COMMANDS_WITH_CHANGES = 50 };

static struct raft node;
static struct raft_io io;
static char **addresses;
static bool changing, closing;
static struct {
    unsigned long count, value;
} checksum;

static void require(int status)
{
    if (status == 0)
        return;
    printf("cannot start: %s: %s\n", raft_strerror(status), io.errmsg);
    exit(1);
}

static unsigned long setting(const char *name, unsigned long fallback)
{
    return getenv(name) ? strtoul(getenv(name), NULL, 10) : fallback;
}

static struct raft_buffer copy_of(const void *data, size_t size)
{
    return (struct raft_buffer){.base = memcpy(raft_malloc(size), data, size), .len = size};
}

static int apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result)
{
    checksum.value = (checksum.value * 31 + *(uint64_t *)command->base) % 1000003;
    printf("applied %lu %lu\n", ++checksum.count, checksum.value);
    *result = NULL;
    return 0;
}

static int snapshot(struct raft_fsm *fsm, struct raft_buffer **buffers, unsigned *count)
{
    *count = 1;
    *buffers = raft_malloc(sizeof **buffers);
    **buffers = copy_of(&checksum, sizeof checksum);
    return 0;
}

static int restore(struct raft_fsm *fsm, struct raft_buffer *buffer)
{
    memcpy(&checksum, buffer->base, sizeof checksum);
    raft_free(buffer->base);
    return 0;
}

static void free_request(struct raft_apply *request, int status, void *result)
{
    free(request);
}

static void propose(uv_timer_t *timer)
{
    if (closing || raft_state(&node) != RAFT_LEADER)
        return;
    uint64_t padded[1024] = {uv_hrtime()}; /* so that entries cross sectors and fill segments */
    struct raft_buffer command = copy_of(padded, setting("COMMAND_BYTES", 320));
    struct raft_apply *request = calloc(1, sizeof *request);
    if (raft_apply(&node, request, &command, 1, free_request) != 0)
        free(request);
}

static void changed(struct raft_change *request, int status)
{
    printf("change: %s\n", status ? raft_strerror(status) : "done");
    changing = false;
}

static void transferred(struct raft_transfer *request)
{
    changing = false;
}

static const struct raft_server *find_server(raft_id id)
{
    for (unsigned i = 0; i < node.configuration.n; i++)
        if (node.configuration.servers[i].id == id)
            return &node.configuration.servers[i];
    return NULL;
}

/* Makes another node a voter or, early in the run, disturbs one that is. Returns the action. */
static const char *start_change(raft_id id)
{
    static struct raft_change change;
    static struct raft_transfer transfer;
    const struct raft_server *server = find_server(id);
    if (!server)
        return raft_add(&node, &change, id, addresses[id - 1], changed) ? NULL : "add";
    if (server->role != RAFT_VOTER)
        return raft_assign(&node, &change, id, RAFT_VOTER, changed) ? NULL : "promote";
    if (checksum.count > COMMANDS_WITH_CHANGES)
        return NULL;
    switch (arc4random_uniform(4)) {
    case 0:
        return raft_remove(&node, &change, id, changed) ? NULL : "remove";
    case 1:
        return raft_assign(&node, &change, id, RAFT_STANDBY, changed) ? NULL : "demote";
    default:
        return raft_transfer(&node, &transfer, id, transferred) ? NULL : "transfer to";
    }
}

static void reconfigure(uv_timer_t *timer)
{
    static raft_id id;
    id = id % NODES + 1;
    if (closing || changing || id == node.id || raft_state(&node) != RAFT_LEADER)
        return;
    changing = true;
    const char *action = start_change(id);
    if (action)
        printf("%s n%llu\n", action, id);
    else
        changing = false;
}

static void closed(struct raft *raft)
{
    exit(0);
}

static void terminate(uv_signal_t *watcher, int number)
{
    if (!closing)
        raft_close(&node, closed);
    closing = true;
}

static void report_role(uv_check_t *check)
{
    static raft_term reported;
    raft_term term = raft_state(&node) == RAFT_LEADER ? node.current_term : 0;
    if (term != reported)
        printf(term ? "leader in term %llu\n" : "stepped down\n", term);
    reported = term;
    if (!closing && raft_state(&node) == RAFT_UNAVAILABLE) {
        printf("shut down: %s\n", raft_errmsg(&node));
        exit(1);
    }
}

static void bootstrap(void)
{
    struct raft_configuration members;
    raft_configuration_init(&members);
    for (unsigned i = 0; addresses[i]; i++) {
        int role = i < setting("VOTERS", NODES) ? RAFT_VOTER : RAFT_STANDBY;
        require(raft_configuration_add(&members, i + 1, addresses[i], role));
    }
    int status = raft_bootstrap(&node, &members);
    require(status == RAFT_CANTBOOTSTRAP ? 0 : status);
    raft_configuration_close(&members);
}

int main(int argc, char **argv)
{
    struct raft_fsm fsm = {.version = 1, .apply = apply, .snapshot = snapshot, .restore = restore};
    struct raft_uv_transport transport = {.version = 1};
    uv_loop_t *loop = uv_default_loop();
    raft_id id = strtoul(argv[2], NULL, 10);
    setvbuf(stdout, NULL, _IOLBF, 0);
    signal(SIGPIPE, SIG_IGN);

    require(raft_uv_tcp_init(&transport, loop));
    require(raft_uv_init(&io, loop, argv[1], &transport));
    raft_uv_set_segment_size(&io, 8192);
    require(raft_init(&node, &io, &fsm, id, argv[2 + id]));
    raft_seed(&node, arc4random()); /* by default, nodes that start together time out together */
    addresses = argv + 3;
    bootstrap();
    raft_set_snapshot_threshold(&node, 16);
    raft_set_snapshot_trailing(&node, 8);
    raft_set_install_snapshot_timeout(&node, 3000);
    raft_set_heartbeat_timeout(&node, 250);
    raft_set_capacity_threshold(&node, 0); /* the default exceeds these small segments */
    raft_set_pre_vote(&node, true);
    require(raft_start(&node));

    uv_timer_t timer;
    uv_timer_init(loop, &timer);
    uv_timer_start(&timer, propose, 0, 250);
    uv_timer_t changes;
    uv_timer_init(loop, &changes);
    if (getenv("RECONFIGURE"))
        uv_timer_start(&changes, reconfigure, 0, 530);
    uv_signal_t watcher;
    uv_signal_init(loop, &watcher);
    uv_signal_start(&watcher, terminate, SIGTERM);
    uv_check_t check;
    uv_check_init(loop, &check);
    uv_check_start(&check, report_role);
    return uv_run(loop, UV_RUN_DEFAULT);
}
