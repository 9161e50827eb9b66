/* SPDX-License-Identifier: Apache-2.0 */
/* See parsed_records.h. */
#include "sim/musterd/check/parsed_records.h"

#include <string.h>

const struct muster_leader_record *muster_leader_parser_read(struct muster_leader_parser *p,
                                                             struct muster_bytes text)
{
    if (text.size == 0 || text.size > sizeof p->text)
        return NULL;
    if (text.size == p->size && memcmp(text.at, p->text, text.size) == 0)
        return &p->record;
    p->size = 0;
    if (muster_leader_record_parse(&p->record, text) != 0)
        return NULL;
    p->size = text.size;
    memcpy(p->text, text.at, text.size);
    return &p->record;
}

/* From one heartbeat to the next mostly the sequence and the echo change. */
static int parse_member(struct muster_member_parser *p, struct muster_bytes text)
{
    if (p->size == 0 || memcmp(text.at, p->text, MUSTER_MEMBER_HEAD) != 0) {
        p->tail_size = 0;
        return muster_member_record_parse(&p->record, text);
    }
    struct muster_bytes tail = {p->text + p->size - p->tail_size, p->tail_size};
    const int error = muster_member_record_parse_changes(&p->record, text, &tail);
    p->tail_size = tail.size;
    return error;
}

const struct muster_member_record *muster_member_parser_read(struct muster_member_parser *p,
                                                             struct muster_bytes text)
{
    if (text.size < MUSTER_MEMBER_HEAD || text.size > sizeof p->text)
        return NULL;
    if (text.size == p->size && memcmp(text.at, p->text, text.size) == 0)
        return &p->record;
    if (parse_member(p, text) != 0) {
        p->size = 0;
        return NULL;
    }
    p->size = text.size;
    memcpy(p->text, text.at, text.size);
    return &p->record;
}
