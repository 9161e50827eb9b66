/* SPDX-License-Identifier: Apache-2.0 */
/* See view_tables.h. */
#include "reports/viewer_data/view_tables.h"

#include "config/yaml/color_codes.h"
#include "config/yaml/inert_text.h"
#include "reports/logs/log_lines.h"
#include "reports/traffic/deliveries.h"
#include "reports/traffic/payload_label.h"

#include <inttypes.h>
#include <stdlib.h>

#define PAYLOAD_BUDGET ((size_t)4 << 20) /* bytes, besides those near the steps */
#define PAYLOAD_BITS   16                /* no payload is longer than 1 << PAYLOAD_BITS */
#define NEAR           100               /* records; this near a step, payloads keep … */
#define NEAR_BYTES     4096              /* … at least this much */
#define OPERATIONS_MAX 50000             /* of each outcome in the plot */

struct tables {
    FILE *out;
    const struct muster_trace *trace;
    const struct muster_record_choice *choice;
    struct muster_deliveries deliveries;
};

/* ---- strings ---- */

/* An escaped slash keeps muster_html_end from taking a URL or a node's path for one of the host. */
static void put_byte(FILE *out, uint8_t c)
{
    if (c < ' ' || c > '~' || c == '"' || c == '\\' || c == '/')
        fprintf(out, "\\u%04x", c);
    else
        fputc(c, out);
}

/* Bytes that are not inert text become \xNN. A log line loses its colors and host directories. */
static void put_string(FILE *out, struct muster_bytes text, bool is_log)
{
    fputs(",\"", out);
    for (size_t i = 0, step; i < text.size; i += step > 0 ? step : 1) {
        const uint8_t *at = text.at + i;
        if (is_log && (step = muster_color_length(at, text.size - i)) > 0)
            continue;
        step = muster_inert_length((const char *)at, text.size - i);
        if (step > 1 || (is_log && *at == '/'))
            fwrite(at, 1, step, out);
        else if (*at == '"')
            fputs("\\\"", out);
        else if (*at == '\t')
            fputs("    ", out);
        else if (step == 1)
            put_byte(out, *at);
        else
            fprintf(out, "\\\\x%02x", *at);
    }
    fputc('"', out);
}

static void put_word(FILE *out, const char *word)
{
    put_string(out, muster_text_bytes(word), false);
}

/* ---- rows ---- */

static void put_log_row(const struct tables *t, const struct muster_record *r)
{
    put_string(t->out, r->data, true);
}

static void put_file_row(const struct tables *t, const struct muster_record *r)
{
    put_word(t->out, strchr(muster_event_type(r->kind)->name, '.') + 1);
    put_string(t->out, r->data, false);
    if (r->kind == MUSTER_EVENT_FILE_WRITTEN || r->kind == MUSTER_EVENT_FILE_TRUNCATED)
        fprintf(t->out, ",%" PRIu64, r->file_written.size);
}

static void put_network_row(const struct tables *t, const struct muster_record *r)
{
    char room[MUSTER_LABEL_MAX + 1];
    struct muster_text label = muster_text_in(room, sizeof room);
    put_word(t->out, muster_event_type(r->kind)->name + strlen("net."));
    put_word(t->out, muster_peer_name(t->trace, r->net_sent.peer));
    fprintf(t->out, ",%" PRIu64 ",%" PRIu64 ",%" PRIu64, r->net_sent.local_port,
            r->net_sent.peer_port, r->connection);
    if (!muster_record_is_message(t->trace, r))
        return;
    const struct muster_delivery d = muster_delivery_of(&t->deliveries, r);
    fprintf(t->out, ",%" PRIu64 ",%" PRId64 ",%" PRIu64, r->net_sent.size,
            d.arrived == MUSTER_NEVER ? -1 : (int64_t)(d.arrived - r->time), d.drops);
    put_word(t->out, muster_payload_label(&label, r->data));
    put_word(t->out, room);
}

/* False for a record whose facts are in the row of another. */
static bool has_row(const struct muster_trace *t, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_NET_LOST)
        return r->net_lost.size == 0 && r->connection != 0;
    if (r->kind == MUSTER_EVENT_NET_OPENED)
        return !r->net_opened.accepted;
    return r->kind != MUSTER_EVENT_NET_RECEIVED || muster_record_is_message(t, r);
}

static struct muster_kinds kinds_between(uint16_t first, uint16_t last)
{
    struct muster_kinds kinds = {{0}};
    for (uint16_t kind = first; kind <= last; kind++)
        muster_kinds_add(&kinds, kind);
    return kinds;
}

/* It has the kinds from `first` to `last`, and `extra`. */
static void put_table(const struct tables *t, const char *name, uint16_t first, uint16_t last,
                      uint16_t extra,
                      void (*put_row)(const struct tables *t, const struct muster_record *r))
{
    struct muster_kinds kinds = kinds_between(first, last);
    size_t all = 0, rows = 0;
    muster_kinds_add(&kinds, extra);
    fprintf(t->out, ",\"%s\":{\"rows\":[", name);
    for (size_t i = 0; (i = muster_trace_find(t->trace, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        if (((r->kind < first || r->kind > last) && r->kind != extra) || !has_row(t->trace, r))
            continue;
        all++;
        const int64_t place = muster_record_place(t->choice, i);
        if (place < 0)
            continue;
        fprintf(t->out, "%s[%" PRId64, rows++ > 0 ? "," : "", place);
        put_row(t, r);
        fputc(']', t->out);
    }
    fprintf(t->out, "],\"all\":%zu}", all);
}

/* ---- the latency plot ---- */

struct point {
    muster_time invoked, ended;
    size_t record;
    uint8_t outcome; /* the kind of that record, counted from MUSTER_EVENT_OP_INVOKE */
    bool is_lost;
};

/* Each outcome is sampled on its own, so that rare ones stay visible. */
static void put_points(const struct tables *t, const struct point *points, size_t count)
{
    static const char *const outcomes[4] = {"info", "ok", "fail", "info"};
    size_t all[4] = {0}, seen[4] = {0}, rows = 0;
    for (size_t i = 0; i < count; i++)
        all[points[i].outcome]++;
    fprintf(t->out, ",\"latencies\":{\"all\":%zu,\"rows\":[", count);
    for (const struct point *p = points; p < points + count; p++)
        if (p->is_lost || seen[p->outcome]++ % (all[p->outcome] / OPERATIONS_MAX + 1) == 0)
            fprintf(t->out, "%s[%" PRId64 ",%" PRIu64 ",%" PRIu64 ",\"%s\"]", rows++ > 0 ? "," : "",
                    muster_record_place(t->choice, p->record), p->invoked, p->ended - p->invoked,
                    p->is_lost ? "lost" : outcomes[p->outcome]);
    fputs("]}", t->out);
}

static void put_latencies(const struct tables *t, const struct muster_story *s)
{
    const struct muster_kinds kinds = kinds_between(MUSTER_EVENT_OP_INVOKE, MUSTER_EVENT_OP_INFO);
    struct point *points = muster_memory_need((s->operations_in_all + 1) * sizeof *points);
    size_t count = 0;
    for (size_t i = 0; (i = muster_trace_find(t->trace, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        const uint64_t id = r->op_invoke.op;
        if (r->kind == MUSTER_EVENT_OP_INVOKE && count < s->operations_in_all)
            points[count++] = (struct point){
                .invoked = r->time - s->began, .ended = s->ended - s->began, .record = i};
        else if (id > 0 && id <= count)
            points[id - 1] = (struct point){.invoked = points[id - 1].invoked,
                                            .ended = r->time - s->began,
                                            .record = i,
                                            .outcome = (uint8_t)(r->kind - MUSTER_EVENT_OP_INVOKE),
                                            .is_lost = muster_record_is_lost_item(t->choice, r)};
    }
    put_points(t, points, count);
    free(points);
}

/* ---- payloads ---- */

/* The largest power of two that payloads may be cut to, so that all fit the budget. */
static size_t payload_limit(const struct muster_record_choice *c)
{
    size_t total[PAYLOAD_BITS + 1] = {0}, bits = PAYLOAD_BITS;
    for (size_t i = 0; i < c->count; i++) {
        const struct muster_record *r = muster_trace_at(c->trace, c->at[i].index);
        for (size_t k = 0; k <= PAYLOAD_BITS && muster_event_is_net(r->kind); k++)
            total[k] += (r->data.size >> k) > 0 ? (size_t)1 << k : r->data.size;
    }
    while (bits > 0 && total[bits] > PAYLOAD_BUDGET)
        bits--;
    return (size_t)1 << bits;
}

void muster_view_payloads_write(FILE *out, const struct muster_story *s,
                                const struct muster_record_choice *c)
{
    const size_t limit = payload_limit(c);
    fputc('{', out);
    for (size_t i = 0, count = 0; i < c->count; i++) {
        const struct muster_record *r = muster_trace_at(c->trace, c->at[i].index);
        if (!muster_record_is_message(c->trace, r))
            continue;
        const bool is_near = muster_record_is_near_step(s, c->at[i].index, NEAR);
        fprintf(out, "%s\"%zu\":\"", count++ > 0 ? "," : "", i);
        for (size_t k = 0; k < r->data.size && (k < limit || (is_near && k < NEAR_BYTES)); k++)
            put_byte(out, r->data.at[k]);
        fputc('"', out);
    }
    fputc('}', out);
}

void muster_view_tables_write(FILE *out, const struct muster_story *s,
                              const struct muster_record_choice *c)
{
    struct tables t = {.out = out, .trace = s->trace, .choice = c};
    put_latencies(&t, s);
    if (!muster_trace_has_programs(t.trace))
        return;
    for (size_t i = 0; i < c->count; i++) {
        const struct muster_record *r = muster_trace_at(t.trace, c->at[i].index);
        if (r->kind == MUSTER_EVENT_NET_SENT)
            muster_deliveries_add(&t.deliveries, r);
    }
    muster_deliveries_resolve(&t.deliveries, t.trace);
    fprintf(out, ",\"programs\":{\"payload_limit\":%zu", payload_limit(c));
    put_table(&t, "logs", MUSTER_LOG_LINE, MUSTER_LOG_LINE, MUSTER_LOG_LINE, put_log_row);
    put_table(&t, "network", MUSTER_EVENT_NET_OPENED, MUSTER_EVENT_NET_LOST,
              MUSTER_EVENT_NET_HALF_CLOSED, put_network_row);
    put_table(&t, "files", MUSTER_EVENT_FILE_CREATED, MUSTER_EVENT_FILE_REMOVED,
              MUSTER_EVENT_DISK_DAMAGED, put_file_row);
    fputc('}', out);
    free(t.deliveries.at);
}
