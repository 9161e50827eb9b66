/* SPDX-License-Identifier: Apache-2.0 */
/* Usage: scripted-node ID BIND_ADDRESS VOTERS ADDRESS...
 * Replicates a string with libraft's own disk and network backend, in the directory "data".
 * Prints its status after each change, and reads commands from standard input:
 *
 *   apply LETTER BYTES     submit a command of that size, which appends the letter
 *   voter ID, standby ID   assign a role
 *   snapshot               take one snapshot
 *   timeout                use the default election timeout until leadership is won or lost
 *   close                  shut down gracefully */
#include <execinfo.h>
#include <raft.h>
#include <raft/uv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { NEVER = 3600000, DEFAULT_ELECTION_MS = 1000, LINE_BYTES = 256 };

static struct raft node;
static char applied[64];

static void require(int status)
{
    if (status == 0)
        return;
    printf("%s: %s\n", raft_strerror(status), raft_errmsg(&node));
    exit(1);
}

static unsigned long number(const char *text)
{
    return strtoul(text, NULL, 10);
}

static int apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result)
{
    strncat(applied, command->base, sizeof applied - strlen(applied) - 1);
    *result = NULL;
    return 0;
}

static int snapshot(struct raft_fsm *fsm, struct raft_buffer **buffers, unsigned *count)
{
    raft_set_snapshot_threshold(&node, NEVER);
    *count = 1;
    *buffers = raft_malloc(sizeof **buffers);
    (*buffers)->base = memcpy(raft_malloc(sizeof applied), applied, sizeof applied);
    (*buffers)->len = sizeof applied;
    return 0;
}

static int restore(struct raft_fsm *fsm, struct raft_buffer *buffer)
{
    memcpy(applied, buffer->base, sizeof applied);
    raft_free(buffer->base);
    return 0;
}

static void closed(struct raft *raft)
{
    exit(0);
}

static void submit(char letter, size_t size)
{
    struct raft_buffer command = {.base = memset(raft_calloc(1, size), letter, 1), .len = size};
    require(raft_apply(&node, raft_calloc(1, sizeof(struct raft_apply)), &command, 1, NULL));
}

static void assign(raft_id id, int role)
{
    int status = raft_assign(&node, raft_calloc(1, sizeof(struct raft_change)), id, role, NULL);
    printf("assign: %s\n", status ? raft_strerror(status) : "accepted");
}

static void read_command(uv_poll_t *input, int status, int events)
{
    char line[LINE_BYTES], verb[16], first[16] = "", second[16] = "";
    if (!fgets(line, sizeof line, stdin) || sscanf(line, "%15s %15s %15s", verb, first, second) < 1)
        exit(0);
    if (strcmp(verb, "apply") == 0)
        submit(first[0], number(second));
    else if (strcmp(verb, "voter") == 0)
        assign(number(first), RAFT_VOTER);
    else if (strcmp(verb, "standby") == 0)
        assign(number(first), RAFT_STANDBY);
    else if (strcmp(verb, "snapshot") == 0)
        raft_set_snapshot_threshold(&node, 1);
    else if (strcmp(verb, "timeout") == 0)
        raft_set_election_timeout(&node, DEFAULT_ELECTION_MS);
    else if (strcmp(verb, "close") == 0)
        raft_close(&node, closed);
    else
        require(RAFT_INVALID);
}

/* Whether this leader knows that every node has its whole log. */
static bool is_replicated(void)
{
    raft_index match;
    for (raft_id id = 1; id <= node.configuration.n; id++)
        if (raft_match_index(&node, id, &match) != 0 || match != raft_last_index(&node))
            return false;
    return true;
}

static void report(uv_prepare_t *handle)
{
    static char before[LINE_BYTES];
    static bool led;
    bool leads = raft_state(&node) == RAFT_LEADER;
    if (leads != led)
        raft_set_election_timeout(&node, NEVER);
    led = leads;
    char line[LINE_BYTES];
    snprintf(line, sizeof line, "status role=%s last=%llu stored=%llu replicated=%s applied=%s",
             leads ? "leader" : "other", raft_last_index(&node), node.last_stored,
             leads && is_replicated() ? "yes" : "no", applied);
    if (strcmp(line, before) != 0)
        puts(memcpy(before, line, sizeof line));
}

static void print_stack(int signal_number)
{
    void *frames[32];
    backtrace_symbols_fd(frames, backtrace(frames, 32), STDERR_FILENO);
    raise(signal_number);
}

static void handle_signals(void)
{
    void *frame;
    backtrace(&frame, 1); /* loads the unwinder while the heap is intact */
    struct sigaction crash = {.sa_handler = print_stack, .sa_flags = (int)SA_RESETHAND};
    sigaction(SIGSEGV, &crash, NULL);
    sigaction(SIGABRT, &crash, NULL);
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN);
}

static void bootstrap(char **addresses, unsigned long voters)
{
    struct raft_configuration members;
    raft_configuration_init(&members);
    for (unsigned i = 0; addresses[i]; i++) {
        int role = i < voters ? RAFT_VOTER : RAFT_STANDBY;
        require(raft_configuration_add(&members, i + 1, addresses[i], role));
    }
    int status = raft_bootstrap(&node, &members);
    require(status == RAFT_CANTBOOTSTRAP ? 0 : status);
    raft_configuration_close(&members);
}

int main(int argc, char **argv)
{
    static struct raft_io io;
    struct raft_fsm fsm = {.version = 1, .apply = apply, .snapshot = snapshot, .restore = restore};
    struct raft_uv_transport transport = {.version = 1};
    uv_loop_t *loop = uv_default_loop();
    raft_id id = number(argv[1]);
    setvbuf(stdin, NULL, _IONBF, 0);
    setvbuf(stdout, NULL, _IOLBF, 0);
    handle_signals();

    require(raft_uv_tcp_init(&transport, loop));
    require(raft_uv_tcp_set_bind_address(&transport, argv[2]));
    require(raft_uv_init(&io, loop, "data", &transport));
    require(raft_init(&node, &io, &fsm, id, argv[3 + id]));
    raft_seed(&node, arc4random());
    bootstrap(argv + 4, number(argv[3]));
    raft_set_election_timeout(&node, NEVER);
    raft_set_snapshot_trailing(&node, 2);
    raft_set_install_snapshot_timeout(&node, 3000);
    raft_set_capacity_threshold(&node, 0);
    require(raft_start(&node));

    uv_poll_t input;
    uv_poll_init(loop, &input, STDIN_FILENO);
    uv_poll_start(&input, UV_READABLE, read_command);
    uv_prepare_t reporter;
    uv_prepare_init(loop, &reporter);
    uv_prepare_start(&reporter, report);
    return uv_run(loop, UV_RUN_DEFAULT);
}
