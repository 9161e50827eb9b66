/* SPDX-License-Identifier: Apache-2.0 */
/* A request to the API, and its queues: see admin_request.h. */
#include "live/admin/admin_request.h"

#include "live/admin/json_values.h"

#include <stdarg.h>
#include <stdio.h>

#define X(id, name) name,
const char *const admin_route_names[] = {ADMIN_QUESTIONS(X) ADMIN_COMMANDS(X) NULL};
#undef X

void admin_request_fail(struct admin_request *r, unsigned status, const char *code,
                        const char *format, ...)
{
    char message[ADMIN_MESSAGE_MAX];
    va_list arguments;
    if (r->status != 0)
        return;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    r->status = status;
    r->answer = json_pack("{ss so}", "error", code, "message", admin_json_text(message));
}

void admin_request_fail_stopping(struct admin_request *r)
{
    admin_request_fail(r, 503, "stopping", "this member is stopping; ask another one");
}

void admin_queue_add(struct admin_queue *q, struct admin_request *r)
{
    struct admin_request *newest = atomic_load(&q->newest);
    do
        r->next = newest;
    while (!atomic_compare_exchange_weak(&q->newest, &newest, r));
}

struct admin_request *admin_queue_take(struct admin_queue *q)
{
    struct admin_request *taken = atomic_exchange(&q->newest, NULL), *oldest = NULL, *r;
    while ((r = admin_list_take(&taken))) {
        r->next = oldest;
        oldest = r;
    }
    return oldest;
}

struct admin_request *admin_list_take(struct admin_request **list)
{
    struct admin_request *first = *list;
    if (first) {
        *list = first->next;
        first->next = NULL;
    }
    return first;
}

void admin_list_append(struct admin_request **list, struct admin_request *r)
{
    while (*list)
        list = &(*list)->next;
    *list = r;
}
