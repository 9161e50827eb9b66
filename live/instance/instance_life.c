/* SPDX-License-Identifier: Apache-2.0 */
/* Starts an instance from its options, and ends it. */
#include "live/instance/instance_inside.h"

#include "config/daemon/scenario_variable.h"
#include "live/port_memory.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

bool instance_fail(struct muster_instance_error *error, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    if (error)
        (void)vsnprintf(error->text, sizeof error->text, format, arguments);
    va_end(arguments);
    return false;
}

/* Null if memory is short. */
static struct muster_instance *new_instance(const struct muster_instance_options *options)
{
    struct muster_instance *m = calloc(1, sizeof *m);
    if (!m)
        return NULL;
    m->process = live_process_id();
    m->options = *options;
    m->calls_end = &m->calls;
    pthread_mutex_init(&m->lock, NULL);
    pthread_mutex_init(&m->lease_lock, NULL);
    return m;
}

static void free_instance(struct muster_instance *m)
{
    if (m->own_config)
        muster_live_config_free(m->own_config);
    free(m->own_config);
    free(m->health);
    muster_memory_free(&m->memory);
    live_reserve_free(m->reserve);
    pthread_mutex_destroy(&m->lock);
    pthread_mutex_destroy(&m->lease_lock);
    free(m);
}

void muster_instance_discard(struct muster_instance *m)
{
    struct instance_shield shield;
    instance_enter(m, &shield);
    if (!m->is_closed)
        instance_parts_close(m);
    instance_leave(m, &shield);
    instance_calls_make(m);
    instance_loop_free(m);
    free_instance(m);
}

/* Frees the instance after an error. */
static bool open_instance(struct muster_instance *m, struct muster_instance_error *error)
{
    struct instance_shield shield;
    instance_enter(m, &shield);
    const int code = instance_loop_open(m);
    const bool is_open = code == 0 && instance_parts_open(m, error);
    instance_leave(m, &shield);
    if (code != 0) {
        free_instance(m);
        (void)instance_fail(error, "cannot create an event loop: %s", uv_strerror(code));
        return false;
    }
    if (!is_open)
        muster_instance_discard(m);
    return is_open;
}

struct muster_instance *muster_instance_open(const struct muster_live_config *config,
                                             const struct muster_instance_options *options,
                                             const struct muster_instance_owner *owner,
                                             struct muster_instance_error *error)
{
    struct muster_instance *m = live_need(new_instance(options));
    m->config = config;
    m->owner = *owner;
    return open_instance(m, error) ? m : NULL;
}

static void begin(struct muster_instance *m)
{
    uv_update_time(&m->loop);
    instance_parts_begin(m);
    (void)uv_run(&m->loop, UV_RUN_NOWAIT); /* it adds the watchers to the loop's descriptor */
    instance_wake(m);
}

void muster_instance_begin(struct muster_instance *m)
{
    struct instance_shield shield;
    instance_enter(m, &shield);
    begin(m);
    instance_leave(m, &shield);
}

/* ---- an application's instance ---- */

/* The application may change its working directory later. */
static const char *absolute(const char *path, struct muster_memory *memory)
{
    char *folder = path[0] == '/' ? NULL : getcwd(NULL, 0);
    if (!folder && path[0] != '/' && errno == ENOMEM)
        muster_memory_short();
    const size_t size = (folder ? strlen(folder) + 1 : 0) + strlen(path) + 1;
    char *whole = muster_memory_take(memory, size);
    (void)snprintf(whole, size, "%s%s%s", folder ? folder : "", folder ? "/" : "", path);
    free(folder);
    return whole;
}

static void describe_application(struct muster_instance *m)
{
    const struct muster_instance_options *o = &m->options;
    size_t count = 0;
    while (o->actions && o->actions[count])
        count++;
    const char **names = muster_memory_take(&m->memory, (count + 1) * sizeof *names);
    for (size_t i = 0; i < count; i++)
        names[i] = muster_memory_copy(&m->memory, o->actions[i], strlen(o->actions[i]));
    m->application = (struct muster_live_application){names, o->health != NULL, o->seal != NULL};
}

static void fail_with_diagnostics(struct muster_instance_error *error,
                                  const struct muster_diagnostics *d)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = live_need(open_memstream(&text, &size));
    muster_diagnostics_print(d, out);
    if (fclose(out) != 0)
        muster_memory_short();
    (void)instance_fail(error, "%.*s", (int)size - (size > 0), text);
    free(text);
}

struct loading {
    struct muster_instance *instance;
    struct muster_instance_error *error;
    struct muster_sources sources;
    struct muster_diagnostics *diagnostics;
    bool is_valid;
};

/* A scenario learns what the member does from its log, wherever the application wants that. */
static void load(void *loading)
{
    struct loading *l = loading;
    struct muster_instance *m = l->instance;
    const char *simulated = secure_getenv(MUSTER_SCENARIO_CONFIG_VARIABLE);
    const char *path = absolute(simulated ? simulated : m->options.config, &m->memory);
    if (simulated || m->options.log_fd == 0)
        m->options.log_fd = STDERR_FILENO;
    describe_application(m);
    l->diagnostics = live_alloc(sizeof *l->diagnostics);
    m->config = m->own_config = live_alloc(sizeof *m->own_config);
    l->is_valid = muster_live_config_load_embedded(m->own_config, path, &m->application,
                                                   &l->sources, l->diagnostics) == 0;
    if (!l->is_valid)
        fail_with_diagnostics(l->error, l->diagnostics);
}

static struct muster_instance *open_for(const struct muster_instance_options *options,
                                        struct muster_instance_error *error)
{
    struct muster_instance *m = live_forks_watch() ? new_instance(options) : NULL;
    struct loading l = {m, error};
    struct instance_shield shield;
    if (!m || !(m->reserve = live_reserve_new()) || !live_memory_try(load, &l))
        (void)instance_fail(error, INSTANCE_NO_MEMORY);
    if (m && !l.is_valid)
        free_instance(m);
    const bool is_open = l.is_valid && open_instance(m, error);
    if (is_open) {
        instance_enter(m, &shield);
        muster_live_log_warnings(&m->log, l.diagnostics);
        instance_leave(m, &shield);
    }
    muster_sources_free(&l.sources);
    free(l.diagnostics);
    return is_open ? m : NULL;
}

static void run_thread(void *instance)
{
    instance_run(instance);
}

bool muster_instance_start(const struct muster_instance_options *options,
                           struct muster_instance **ret_instance,
                           struct muster_instance_error *error)
{
    struct instance_shield shield;
    *ret_instance = NULL;
    if (!options->config)
        return instance_fail(error, "the option 'config' is null; give it the path of a file");
    if (!options->act != !(options->actions && options->actions[0]))
        return instance_fail(error, "the options 'act' and 'actions' go together");
    struct muster_instance *m = *ret_instance = open_for(options, error);
    if (!m)
        return false;
    instance_enter(m, &shield); /* the thread inherits the blocked signals, and waits */
    const int code = options->own_thread ? uv_thread_create(&m->thread, run_thread, m) : 0;
    if (code == 0)
        begin(m);
    instance_leave(m, &shield);
    if (code == 0)
        return true;
    *ret_instance = NULL;
    muster_instance_discard(m);
    return instance_fail(error, "cannot start a thread: %s", uv_strerror(code));
}

void muster_instance_stop(struct muster_instance *m)
{
    if (instance_is_forked(m))
        return;
    atomic_store(&m->must_stop, true);
    instance_wake(m);
}

void muster_instance_close(struct muster_instance *m)
{
    if (!m || instance_is_forked(m))
        return;
    muster_instance_stop(m);
    if (m->options.own_thread)
        (void)uv_thread_join(&m->thread);
    else
        instance_run(m);
    if (!instance_is_forked(m)) /* a callback may have forked */
        muster_instance_discard(m);
}
