/* SPDX-License-Identifier: Apache-2.0 */
/* Signatures of failures: see signature.h. */
#include "sim/shrink/signature.h"

#include "core/base/text.h"
#include "sim/hosts.h"
#include "sim/shrink/event_name.h"
#include "sim/shrink/symptom.h"
#include "sim/trace/stored_failure.h"

#include <stdio.h>
#include <string.h>

/* Whether records of a kind belong to a signature: faults, and notes that are not routine. */
static bool is_relevant(uint16_t kind)
{
    switch (kind) {
    case MUSTER_EVENT_CRASH:
    case MUSTER_EVENT_RESTART:
    case MUSTER_EVENT_PAUSE:
    case MUSTER_EVENT_SLOW:
    case MUSTER_EVENT_THREAD_STALLED:
    case MUSTER_EVENT_CLOCK:
    case MUSTER_EVENT_STORE:
    case MUSTER_EVENT_DISK_FAULT:
    case MUSTER_EVENT_PARTITION:
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_LEASE_EXTENDED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_CONSENSUS:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_CONSENSUS_APPLIED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_HISTORY_DURABLE:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_MEMBER_LIVE:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_MEMBER_SUSPECT:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_MEMBER_GONE:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_HEALTH:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_STARTED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_JOINED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_BOOTSTRAPPED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_PROMISED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACQUIRED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_SEALED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ELECTORATE_HELD:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_STORE_ERROR:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ATTEMPT_RELEASED:
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_OP_REPORTED:
        return false;
    default:
        return kind >= MUSTER_EVENT_NOTE;
    }
}

void muster_signature_record(struct muster_signature *s, const struct muster_record *r)
{
    uint32_t at = 0;
    if (!is_relevant(r->kind))
        return;
    while (at < s->count && s->kind[at] != r->kind)
        at++;
    if (at == MUSTER_SIGNATURE_KINDS)
        at = 0; /* replace the oldest */
    else if (at == s->count)
        s->count++;
    for (; at + 1 < s->count; at++)
        s->kind[at] = s->kind[at + 1];
    s->kind[at] = r->kind;
}

void muster_signature_plain(const char *text, const char *const *names, char *plain, size_t size)
{
    struct muster_text t = muster_text_in(plain, size);
    muster_message_mask(text, names, NULL, &t);
}

void muster_signature_crash(const char *text, char line[MUSTER_SIGNATURE_SIZE])
{
    char symptom[MUSTER_SYMPTOM_SIZE];
    const struct muster_failure crash = {MUSTER_CAUSE_CRASH, "no_crash", NULL,
                                         EVIDENCE(CRASHED, .quote = text)};
    muster_symptom_write(NULL, crash, symptom);
    snprintf(line, MUSTER_SIGNATURE_SIZE, "%.*s", MUSTER_SIGNATURE_SIZE - 1, symptom);
}

static void append_faults(const struct muster_scenario *scenario, char *line, size_t used)
{
    struct muster_text t = muster_text_in(line + used, MUSTER_SIGNATURE_SIZE - used);
    muster_fault_set faults = 0;
    for (uint32_t i = 0; i < scenario->entry_count; i++)
        faults |= muster_fault_only(muster_fault_of(&scenario->timeline[i]));
    for (; faults != 0; faults &= faults - 1) {
        muster_text_add(&t, " ");
        muster_text_add(&t, muster_fault_names[muster_fault_first(faults)]);
    }
}

void muster_signature_write(const struct muster_signature *s,
                            const struct muster_scenario *scenario, const char *property,
                            const char *text, char line[MUSTER_SIGNATURE_SIZE])
{
    char plain[MUSTER_SIGNATURE_SIZE / 2] = "";
    const char *name[MUSTER_SIGNATURE_KINDS];
    const bool is_program = !(muster_host_of(scenario)->capabilities & MUSTER_HOST_SNAPSHOTS);
    const enum muster_failure_cause cause = muster_stored_failure_of(property).cause;
    bool told =
        is_program || cause == MUSTER_CAUSE_EXPECTATION || cause == MUSTER_CAUSE_SCRIPT_ERROR;
    if (told)
        muster_signature_plain(text, scenario->names, plain, sizeof plain);
    size_t used = (size_t)snprintf(line, MUSTER_SIGNATURE_SIZE, "%.60s%s%s:", property,
                                   told ? " " : "", plain);
    if (is_program) {
        append_faults(scenario, line, used);
        return;
    }
    for (uint32_t i = 0; i < s->count; i++) {
        const char *own = shrink_event_name(s->kind[i], scenario);
        uint32_t at = i;
        for (; at > 0 && strcmp(name[at - 1], own) > 0; at--)
            name[at] = name[at - 1];
        name[at] = own;
    }
    for (uint32_t i = 0; i < s->count && used < MUSTER_SIGNATURE_SIZE; i++)
        used += (size_t)snprintf(line + used, MUSTER_SIGNATURE_SIZE - used, " %.20s", name[i]);
}
