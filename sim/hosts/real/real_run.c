/* SPDX-License-Identifier: Apache-2.0 */
/* What all parts of a run use: see real_run.h. */
#include "sim/hosts/real/real_run.h"

#include "config/yaml/path_beside.h"
#include "sim/os/atomic_file.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#define FAILURE_ROOM sizeof(((struct muster_verdict *)0)->text)

muster_time run_now(const struct real_run *run)
{
    return (boot_time() - run->began) * run->speed;
}

uint64_t run_record(struct real_run *run, struct muster_record *r)
{
    muster_outside_advance(run->world, run_now(run));
    return muster_outside_record(run->world, r);
}

void run_record_executed(struct real_run *run, struct muster_record *reply, uint32_t instance)
{
    struct muster_record executed = {.kind = MUSTER_EVENT_EXECUTED,
                                     .process = reply->process,
                                     .message = reply->message,
                                     .cause = reply->cause,
                                     .executed = {instance, reply->process}};
    assert(reply->kind == MUSTER_IN_REPLY);
    if (reply->cause != 0) /* else the trace lacks the request */
        reply->cause = muster_outside_record(run->world, &executed);
}

void run_give_up(struct real_run *run, const char *format, ...)
{
    char text[FAILURE_ROOM];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    muster_outside_fail(run->world, MUSTER_CAUSE_MACHINE, "machine", text);
}

void run_fail(struct real_run *run, const char *property, const char *format, ...)
{
    char text[FAILURE_ROOM];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    muster_outside_fail(run->world, MUSTER_CAUSE_VIOLATION, property, text);
}

const char *run_text(struct real_run *run, const char *format, ...)
{
    char *text;
    va_list arguments;
    va_start(arguments, format);
    const int size = vasprintf(&text, format, arguments);
    va_end(arguments);
    if (size < 0)
        muster_memory_short();
    const char *kept = muster_memory_copy(&run->memory, text, (size_t)size);
    free(text);
    return kept;
}

void run_write_file(struct real_run *run, const char *path, const char *text)
{
    FILE *file = muster_atomic_open(path);
    if (file)
        fputs(text, file);
    if (!muster_atomic_commit(file, path, false))
        run_give_up(run, "cannot write '%s': %s", path, strerror(errno));
}

void run_make_folder(struct real_run *run, const char *path)
{
    if (mkdir(path, S_IRWXU) != 0)
        run_give_up(run, "cannot create directory '%s': %s", path, strerror(errno));
}

uint16_t run_reserve_port(struct real_run *run)
{
    const uint16_t port = port_reserve();
    if (port == 0)
        run_give_up(run, "cannot get a port of 127.0.0.1: %s", strerror(errno));
    return port;
}

const char *run_folder_of(struct real_run *run, const char *file)
{
    return muster_path_beside(&run->memory, file, ".");
}
