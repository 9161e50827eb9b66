/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that everything the daemon's config names can be used (`musterd --check`). */
#include "core/flat.h"
#include "live/action.h"
#include "live/admin/token_file.h"
#include "live/daemon.h"
#include "live/disk.h"
#include "live/duty_port.h"
#include "live/health_file.h"
#include "live/program_path.h"
#include "live/store_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TAG      1
#define PATIENCE (5 * MUSTER_SECOND)

struct check {
    FILE *out;
    uv_loop_t loop;
    bool good, answered, probe_fails;
    char text[2048]; /* the last message or answer of a port */
};

static void print_line(const struct check *c, const char *word, const char *what,
                       const char *subject, const char *text)
{
    fprintf(c->out, "%-5s  %-7s  %s%s%s\n", word, what, subject, text[0] ? ": " : "", text);
}

static void print_result(struct check *c, bool good, const char *what, const char *subject,
                         const char *text)
{
    print_line(c, good ? "ok" : "wrong", what, subject, text);
    c->good = c->good && good;
}

static void on_say(void *cookie, enum muster_live_level level, const char *event, const char *text)
{
    struct check *c = cookie;
    if (level >= MUSTER_LIVE_WARNING)
        snprintf(c->text, sizeof c->text, "%s", text[0] ? text : event);
    c->probe_fails |= strcmp(event, "probe_failed") == 0;
}

static void on_answer(void *cookie, const struct muster_input *in)
{
    struct check *c = cookie;
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    c->answered =
        in->status == MUSTER_STATUS_OK && muster_flat_next(&r, &v) == 0 && muster_flat_is_text(&v);
    if (in->status == MUSTER_STATUS_OK && !c->answered && in->data.size > MUSTER_FLAT_HEAD)
        snprintf(c->text, sizeof c->text, "%.*s", (int)(in->data.size - MUSTER_FLAT_HEAD),
                 (const char *)in->data.at + MUSTER_FLAT_HEAD);
    else if (!c->answered && !c->text[0])
        snprintf(c->text, sizeof c->text, "no answer within 5 s");
    uv_stop(&c->loop);
}

static void on_closed(void *cookie)
{
    struct check *c = cookie;
    uv_stop(&c->loop);
}

static void check_state(struct check *c, const struct muster_live_config *config)
{
    const struct muster_live_sink sink = {c, on_answer, on_say};
    char text[512] = "";
    struct muster_live_disk *disk =
        muster_live_disk_open(&c->loop, config->state, NULL, &sink, text, sizeof text);
    print_result(c, disk != NULL, "state", config->state, text);
    if (disk)
        muster_live_disk_close(disk);
}

static void check_health(struct check *c, const struct muster_live_config *config)
{
    const struct muster_live_sink sink = {c, on_answer, on_say};
    c->text[0] = 0;
    struct muster_live_health *health = muster_live_health_new(&c->loop, config->health, &sink);
    struct muster_live_health_config once = config->health_options;
    once.failure_threshold = 1;
    once.follows_program = false;
    muster_live_health_configure(health, &once);
    muster_live_health_request(health, TAG,
                               PATIENCE +
                                   (once.source == MUSTER_HEALTH_FROM_FILE ? 0 : once.timeout));
    uv_run(&c->loop, UV_RUN_DEFAULT);
    const size_t path = strlen(config->health); /* the message begins with it, too */
    const char *text = strncmp(c->text, config->health, path) == 0 && c->text[path] == ':'
                           ? c->text + path + 2
                           : c->text;
    c->answered &= !c->probe_fails;
    /* Not all of it is understood, or it describes a program that need not be running. */
    if (text[0] && (c->answered || config->health_options.follows_program))
        print_line(c, "warn", "health", config->health, text);
    else
        print_result(c, c->answered, "health", config->health, text);
    muster_live_health_close(health, on_closed, c);
    uv_run(&c->loop, UV_RUN_DEFAULT);
}

static void print_store_result(void *cookie, enum muster_check_result result, const char *subject,
                               const char *text)
{
    struct check *c = cookie;
    static const char *const words[] = {"ok", "warn", "wrong"};
    print_line(c, words[result], "store", subject, text);
    c->good = c->good && result != MUSTER_CHECK_WRONG;
}

static void check_actions(struct check *c, const struct muster_live_config *config)
{
    const struct muster_recovery_config *r = &config->core.recovery;
    for (uint32_t i = 0; i < r->action_count; i++) {
        const struct muster_live_command *command =
            muster_live_command_for(&config->actions, r->action[i].name);
        if (!command)
            print_result(c, !r->enabled || !r->action[i].enabled, "action", r->action[i].name,
                         "no command under 'actions', and no 'default'");
        else
            print_result(c, muster_live_is_program(command->argument[0]), "action",
                         r->action[i].name, command->argument[0]);
    }
}

static void check_duty(struct check *c, const struct muster_live_duty_config *duty)
{
    char text[512] = "";
    char *const *command = duty->program ? duty->program : duty->on_change;
    const bool can_run = muster_live_duty_can_run(duty, text, sizeof text);
    if (command || !can_run)
        print_result(c, can_run, "program", command ? command[0] : "muster-guard", text);
}

static void check_api(struct check *c, const struct muster_admin_config *api)
{
    char text[MUSTER_ADMIN_PATH_MAX + 128] = "";
    struct muster_token token;
    if (api->is_enabled && api->token_file[0])
        print_result(c, muster_token_read(&token, api->token_file, text, sizeof text), "token",
                     api->token_file, text);
}

int muster_daemon_check(const struct muster_live_config *config, FILE *out)
{
    struct check c = {.out = out, .good = true};
    if (uv_loop_init(&c.loop) != 0)
        return MUSTER_DAEMON_INTERNAL;
    check_state(&c, config);
    if (config->health[0])
        check_health(&c, config);
    const bool is_for_actions = config->health[0] && !muster_config_fails_over(&config->core) &&
                                config->health_options.source == MUSTER_HEALTH_FROM_FILE;
    if (is_for_actions || config->actions.count > 0)
        check_actions(&c, config);
    check_duty(&c, &config->duty);
    check_api(&c, &config->api);
    if (!muster_live_store_check_files(&config->store, c.text, sizeof c.text))
        print_result(&c, false, "store", c.text, "");
    else if (!config->core.local)
        muster_store_check(config, &c.loop, print_store_result, &c);
    uv_run(&c.loop, UV_RUN_NOWAIT);
    (void)uv_loop_close(&c.loop);
    return c.good ? 0 : MUSTER_DAEMON_IO;
}
