/* SPDX-License-Identifier: Apache-2.0 */
/* Answers DNS queries (RFC 1035). Names have A records, and addresses have PTR records. */
#include "sim/supervisor/net/host_names.h"

#include <arpa/nameser.h>
#include <assert.h>
#include <resolv.h>

#define TTL_S         5
#define QUESTION_NAME (0xc000 | NS_HFIXEDSZ) /* a compression pointer to it */

enum {
    RESPONSE = 0x8000,
    AUTHORITATIVE = 0x400,
    TRUNCATED = 0x200,
    RECURSION_DESIRED = 0x100,
    RECURSION_AVAILABLE = 0x80,
};

static const struct {
    unsigned code;
    const char *text;
} errors[] = {
    [MUSTER_SV_DNS_ANSWERS] = {ns_r_noerror, "no records"},
    [MUSTER_SV_DNS_SERVFAIL] = {ns_r_servfail, "SERVFAIL"},
    [MUSTER_SV_DNS_NXDOMAIN] = {ns_r_nxdomain, "NXDOMAIN"},
    [MUSTER_SV_DNS_REFUSED] = {ns_r_refused, "REFUSED"},
    [MUSTER_SV_DNS_SILENT] = {ns_r_servfail, "no answer"},
};

struct writer {
    struct sv_dns_reply *reply;
    size_t limit;
    unsigned type, flags, records;
};

static void put_words(struct sv_dns_reply *r, const uint16_t *words, size_t count)
{
    assert(r->size + count * NS_INT16SZ <= sizeof r->data);
    for (size_t i = 0; i < count; i++, r->size += NS_INT16SZ)
        ns_put16(words[i], r->data + r->size);
}

static void put_record(struct writer *w, const void *data, size_t size, const char *text)
{
    struct sv_dns_reply *r = w->reply;
    const uint16_t head[] = {QUESTION_NAME, w->type, ns_c_in, 0, TTL_S, size};
    if (r->size + sizeof head + size > w->limit) {
        w->flags |= TRUNCATED;
        return;
    }
    put_words(r, head, COUNT(head));
    memcpy(r->data + r->size, data, size);
    r->size += size;
    r->summary = sv_format("%s %s", r->summary, text);
    w->records++;
}

static void put_address(struct writer *w, const struct sv_host_name *row)
{
    struct sv_dns_reply *r = w->reply;
    const uint32_t host = htonl(row->host);
    r->first = r->count == 0 ? row->node->index : MIN(r->first, row->node->index);
    r->count++;
    put_record(w, &host, sizeof host, sv_host_text(row->host));
}

static void put_pointer(struct writer *w, const char *name)
{
    uint8_t packed[NS_MAXCDNAME];
    const int size = dn_comp(name, packed, sizeof packed, NULL, NULL);
    if (size > 0)
        put_record(w, packed, size, name);
}

/* RFC 2308: the SOA record of the zone says how long a negative answer may be cached. */
static void put_authority(struct sv_dns_reply *r)
{
    const uint16_t root_names = 0; /* of the server and the mailbox */
    const uint16_t data[] = {root_names, 0, 1, 0, TTL_S, 0, TTL_S, 0, TTL_S, 0, TTL_S};
    const uint16_t head[] = {ns_t_soa, ns_c_in, 0, TTL_S, sizeof data};
    r->data[r->size++] = 0; /* the zone is the root */
    put_words(r, head, COUNT(head));
    put_words(r, data, COUNT(data));
}

/* The records from `start` on have equal sizes. */
static void rotate(struct sv_dns_reply *r, size_t start, unsigned count, uint64_t rotation)
{
    const size_t size = r->size - start, shift = rotation % count * (size / count);
    const uint8_t *old = memcpy(sv_scratch(size), r->data + start, size);
    for (size_t i = 0; i < size; i++)
        r->data[start + i] = old[(i + shift) % size];
}

static bool is_ancestor(const char *name, const char *of)
{
    for (const char *dot = of; (dot = strchr(dot, '.'));)
        if (strcasecmp(++dot, name) == 0)
            return true;
    return !name[0];
}

/* Returns whether the name exists. One with names below it does (RFC 8020). */
static bool put_records(struct writer *w, const char *name, int64_t at)
{
    const struct sv_host_name *row;
    bool exists = false;
    STAILQ_FOREACH (row, &sv.names, in_table) {
        if (!sv_name_is_valid(row, at))
            continue;
        if (!sv_names_are_published(row->node, at)) {
            w->reply->is_stopped |= strcasecmp(name, row->name) == 0;
            continue;
        }
        const char *reverse = strcasestr(name, "arpa")
                                  ? sv_format("%s.in-addr.arpa", sv_host_text(htonl(row->host)))
                                  : NULL;
        if (reverse && strcasecmp(name, reverse) == 0) {
            if (w->type == ns_t_ptr)
                put_pointer(w, sv_network_of(row->node)->name);
            return true;
        }
        const bool matches = strcasecmp(name, row->name) == 0;
        exists |= matches || is_ancestor(name, row->name) ||
                  (reverse && is_ancestor(name, reverse));
        if (matches && w->type == ns_t_a)
            put_address(w, row);
    }
    return exists;
}

static const char *type_name(unsigned type)
{
    static const char *const names[] = {
        [ns_t_a] = "A",     [ns_t_cname] = "CNAME", [ns_t_ptr] = "PTR", [ns_t_mx] = "MX",
        [ns_t_txt] = "TXT", [ns_t_aaaa] = "AAAA",   [ns_t_srv] = "SRV"};
    return type < COUNT(names) && names[type] ? names[type] : sv_format("TYPE%u", type);
}

static bool parse(const void *query, size_t size, ns_msg *message, ns_rr *question)
{
    return size >= NS_HFIXEDSZ && size <= UINT16_MAX &&
           ns_initparse(query, (int)size, message) == 0 && !ns_msg_getflag(*message, ns_f_qr) &&
           ns_msg_getflag(*message, ns_f_opcode) == ns_o_query &&
           ns_msg_count(*message, ns_s_qd) == 1 && ns_parserr(message, ns_s_qd, 0, question) == 0;
}

const struct sv_dns_reply *sv_dns_answer(const void *query, size_t size, size_t limit,
                                         struct muster_supervisor_dns_fault fault,
                                         uint64_t rotation)
{
    struct sv_dns_reply *r = memset(sv_scratch(sizeof *r), 0, sizeof *r);
    ns_msg message;
    ns_rr question;
    assert(limit >= DNS_UDP_BYTES && limit <= sizeof r->data);
    if (!parse(query, size, &message, &question))
        return r;
    const int name_size = dn_comp(question.name, r->data + NS_HFIXEDSZ, NS_MAXCDNAME, NULL, NULL);
    if (name_size < 0)
        return r;
    struct writer w = {.reply = r, .limit = limit, .type = question.type};
    unsigned error = question.rr_class == ns_c_in ? fault.error : MUSTER_SV_DNS_REFUSED;
    r->name = sv_format("%s", question.name);
    r->summary = sv_format("%s %s:", r->name, type_name(w.type));
    r->size = NS_HFIXEDSZ + name_size;
    put_words(r, (uint16_t[]){question.type, question.rr_class}, 2);
    const size_t answers = r->size;
    if (!error) {
        if (!put_records(&w, r->name, fault.is_stale ? fault.stale_since : CURRENT_ANSWER))
            error = MUSTER_SV_DNS_NXDOMAIN;
        r->is_unknown = w.type == ns_t_a && w.records == 0;
    }
    const bool is_negative = w.records == 0 && (!error || error == MUSTER_SV_DNS_NXDOMAIN);
    if (is_negative)
        put_authority(r);
    if (w.records > 1)
        rotate(r, answers, w.records, rotation);
    if (w.records == 0)
        r->summary = sv_format("%s %s", r->summary, errors[error].text);
    w.flags |= RESPONSE | AUTHORITATIVE | RECURSION_AVAILABLE | errors[error].code |
               (ns_msg_getflag(message, ns_f_rd) ? RECURSION_DESIRED : 0);
    const uint16_t header[] = {htons(ns_msg_id(message)), htons(w.flags), htons(1),
                               htons(w.records), htons(is_negative)};
    memcpy(r->data, header, sizeof header);
    return r;
}
