/* SPDX-License-Identifier: Apache-2.0 */
/* See known_finding.h. */
#include "sim/shrink/known_finding.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/saved_text.h"
#include "core/base/crc32c.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/luck.h"
#include "sim/scenario/fuzz_faults.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/migration.h"
#include "sim/secrets/redaction.h"
#include "sim/trace/stored_failure.h"

#include <stdio.h>
#include <string.h>

#define SHRUNK   "# Fails: "
#define WHY      "\n# Why: "
#define UNSHRUNK "# Found by muster fuzz: "
#define EXPLORED "# Found by muster explore: "

#define WORDS_COMPARED 48 /* bytes of a quote; an old message may end soon after its start */

static void mask_words(const struct muster_scenario *s, const char *words, size_t size,
                       struct muster_failure_key *key)
{
    char copy[MUSTER_FACTS_SIZE];
    struct muster_text t = muster_text_in(key->words, sizeof key->words);
    snprintf(copy, sizeof copy, "%.*s", (int)size, words);
    muster_inert_comment(copy);
    s = key->cause == MUSTER_CAUSE_CRASH ? NULL : s;
    muster_message_mask(copy, s ? s->names : NULL, s, &t);
}

/* Some releases did not quote a program that died of a signal, and the errors of requests have
 * changed. */
static bool was_always_quoted(struct muster_failure f)
{
    return !muster_evidence_signal(f.evidence) &&
           (f.cause != MUSTER_CAUSE_UNMET || f.evidence->reason == MUSTER_REASON_VIOLATED);
}

/* Such as "12", or "12+14+17~4711" in a Go test. */
static size_t size_of_lines(const char *text)
{
    return strspn(text, "0123456789") > 0 ? strspn(text, "0123456789+~") : 0;
}

static void read_places(const char *identity, struct muster_failure_key *key)
{
    for (const char *at = identity; *at && strcmp(at, MUSTER_IDENTITY_PARTIAL) != 0;) {
        const size_t lead = strncmp(at, " at ", 4) == 0 ? 4 : strncmp(at, ", ", 2) == 0 ? 2 : 0;
        const char *colon = at + lead + strcspn(at + lead, " :");
        const size_t lines = lead > 0 && *colon == ':' ? size_of_lines(colon + 1) : 0;
        if (lines == 0) {
            key->names = muster_crc32c(key->names, at++, 1);
            continue;
        }
        key->places++;
        key->has_wording |= memchr(colon + 1, '~', lines) != NULL;
        at = colon + 1 + lines;
    }
}

void muster_failure_key_make(const struct muster_scenario *s, struct muster_failure f,
                             struct muster_failure_key *key)
{
    *key = (struct muster_failure_key){.cause = f.cause};
    snprintf(key->property, sizeof key->property, "%s", f.property);
    for (const char *at = f.identity; at && *at; at++) {
        if (at > f.identity && strcmp(at, MUSTER_IDENTITY_PARTIAL) == 0)
            break; /* an edit may add or remove the output that makes it partial */
        const size_t line = *at == ':'                   ? size_of_lines(at + 1)
                            : strncmp(at, "+0x", 3) == 0 ? strspn(at + 1, "x0123456789abcdef")
                                                         : 0;
        key->outline = muster_crc32c(key->outline, at, 1);
        key->is_assertion |= line > 0 && muster_identity_is_whole(f.identity);
        at += line;
    }
    read_places(f.identity ? f.identity : "", key);
    muster_symptom_write(s, f, key->symptom);
    char identity[MUSTER_IDENTITY_SIZE];
    snprintf(identity, sizeof identity, "%s", f.identity ? f.identity : "");
    muster_inert_comment(identity); /* as a finding stores it */
    key->identity = muster_crc32c(0, identity, strlen(identity));
    key->is_whole = muster_identity_is_whole(identity);
    f.identity = NULL;
    muster_symptom_write(s, f, key->facts);
    key->reason = f.evidence->reason;
    key->was_signaled = muster_evidence_signal(f.evidence);
    key->has_exited = f.evidence->has_status && !key->was_signaled;
    if (key->reason == MUSTER_REASON_COMMAND_FAILED) {
        mask_words(s, f.evidence->subject, strlen(f.evidence->subject), key);
        snprintf(key->command, sizeof key->command, "%.*s", WORDS_COMPARED, key->words);
        key->words[0] = 0;
    }
    if (was_always_quoted(f))
        mask_words(s, f.evidence->quote, strcspn(f.evidence->quote, "\n"), key);
    key->words[WORDS_COMPARED] = 0;
}

/* Whether the message of a finding up to 0.9.0 can describe a failure. Those releases' wording can
 * no longer change. */
static bool old_message_fits(const char *old, const struct muster_failure_key *now)
{
    static const struct {
        enum muster_reason reason;
        const char *only;    /* no other reason had these words; may be null */
        const char *some[6]; /* this one always had one of these */
    } rows[] = {
        {MUSTER_REASON_CRASH_LOOP, " is in a crash loop", {"crash loop"}},
        {MUSTER_REASON_NOT_READY, " is still not ready",
         {"ready", "finish", "unhealthy", "hook", "`init`"}},
        {MUSTER_REASON_FAILED_READ, NULL, {"final", "read"}},
        {MUSTER_REASON_REQUESTS_FAIL, NULL, {"succe", "request", "fail"}},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        const char *const *word = rows[i].some;
        while (*word && !strstr(old, *word))
            word++;
        if (rows[i].reason == now->reason ? !*word : rows[i].only && strstr(old, rows[i].only))
            return false;
    }
    const bool was_signaled = strstr(old, " died of ") || strstr(old, "signal");
    if (now->was_signaled ? !was_signaled && strstr(old, " exited with status ")
                          : now->has_exited && was_signaled && !strstr(old, "exit"))
        return false;
    return strstr(old, now->command) && strstr(old, now->words);
}

enum muster_failure_cause muster_stored_cause(const struct muster_scenario *s, const char *property)
{
    if (muster_scenario_property_index(s, property) < s->property_count)
        return MUSTER_CAUSE_VIOLATION;
    return muster_stored_failure_of(property).cause;
}

bool muster_failure_has_facts(const struct muster_failure_key *saved,
                              const struct muster_failure_key *now)
{
    if (saved->is_old)
        return strcmp(saved->property, now->property) == 0 && old_message_fits(saved->words, now);
    return strcmp(saved->facts, now->facts) == 0;
}

bool muster_failure_is(const struct muster_failure_key *saved, const struct muster_failure_key *now)
{
    if (strcmp(saved->property, now->property) != 0 ||
        (saved->outline && saved->identity != now->identity))
        return false;
    return saved->is_whole || muster_failure_has_facts(saved, now);
}

bool muster_failure_gains_place(const struct muster_failure_key *saved,
                                const struct muster_failure_key *now)
{
    if (saved->is_whole || strcmp(saved->property, now->property) != 0)
        return false;
    if (!saved->outline)
        return strstr(saved->words, MUSTER_OLD_GROUP_QUOTE) && now->has_exited;
    return saved->names == now->names && saved->places < now->places;
}

bool muster_failure_resembles(const struct muster_failure_key *saved,
                              const struct muster_failure_key *now)
{
    /* Which messages of a Go test count depends on whether its source is at hand. */
    const bool is_alike =
        saved->outline == now->outline || (now->has_wording && saved->names == now->names);
    const bool has_moved = saved->outline && is_alike &&
                           strcmp(saved->property, now->property) == 0 &&
                           (saved->is_assertion || muster_failure_has_facts(saved, now));
    return has_moved || muster_failure_gains_place(saved, now) || muster_failure_is(saved, now);
}

bool muster_failure_names_cause(const struct muster_failure_key *key)
{
    return key->places > 0 || key->cause == MUSTER_CAUSE_CRASH ||
           (key->reason != MUSTER_REASON_COMMAND_FAILED && (key->has_exited || key->was_signaled));
}

/* These kinds of a scenario, with `crash` only for a kill, and `crash_torn` for any power failure
 * of programs. Explored findings of models never have kills.
 * includes_milder: what such a fault does besides. */
static muster_fault_set tell_crashes_apart(const struct muster_scenario *s, muster_fault_set kinds,
                                           bool includes_milder)
{
    const muster_fault_set kill = MUSTER_FAULT_SET(CRASH), power = MUSTER_FAULT_SET(CRASH_TORN);
    const uint32_t ways =
        (kinds & kill) && muster_doc_runs_programs(s->root) ? muster_crash_variants_used(s) : 0;
    if (ways & MUSTER_CRASH_POWER_LOSS)
        kinds = (ways & MUSTER_CRASH_KILL ? kinds : kinds & ~kill) | power;
    if (includes_milder && (kinds & MUSTER_FAULT_SET(CRASH_LOST)))
        kinds |= power;
    return includes_milder && (kinds & power) ? kinds | kill : kinds;
}

bool muster_known_excuses(const struct muster_known_finding *known,
                          const struct muster_failure_key *now, const struct muster_scenario *s,
                          muster_fault_set added)
{
    static const struct muster_doc no_entries = {.kind = MUSTER_NODE_SEQUENCE};
    if (!known->still_fails || !muster_failure_is(&known->key, now))
        return false;
    const muster_fault_set needed = muster_finding_faults(known->scenario);
    if (!s || needed == 0)
        return true;
    const muster_fault_set all = added | muster_added_faults(s, &no_entries);
    if (muster_doc_runs_programs(s->root) && (needed & MUSTER_STORE_WIPES))
        return (all & MUSTER_STORE_WIPES) != 0;
    /* A bug that needs faults does not explain a failure without them. */
    const muster_fault_set tried = added ? added : all;
    muster_fault_set causes = tell_crashes_apart(s, tried, true);
    if (now->needs_power && (causes & MUSTER_FAULT_SET(CRASH_TORN)))
        causes &= ~MUSTER_FAULT_SET(CRASH);
    return (added && muster_failure_names_cause(now)) ||
           (tell_crashes_apart(known->scenario, needed, false) & causes);
}

static void make_stored_key(const struct muster_scenario *s, struct muster_finding f,
                            struct muster_failure_key *key)
{
    const enum muster_failure_cause cause = muster_stored_cause(s, f.property);
    struct muster_memory m = {0};
    const char *texts[] = {f.identity, f.message};
    for (size_t i = 0; i < 2; i++) { /* a finding may be older than the masking of its secrets */
        char *copy = texts[i] ? muster_memory_copy(&m, texts[i], strlen(texts[i])) : NULL;
        if (copy)
            muster_redact_failure(s->redaction, copy);
        texts[i] = copy;
    }
    muster_redact_failure(s->redaction, f.evidence.subject);
    muster_redact_failure(s->redaction, f.evidence.quote);
    muster_failure_key_make(s, (struct muster_failure){cause, f.property, texts[0], &f.evidence},
                            key);
    key->is_old = f.evidence.reason == MUSTER_REASON_NONE;
    if (key->is_old && texts[1])
        mask_words(s, texts[1], strlen(texts[1]), key);
    muster_memory_free(&m);
}

/* The " (at 1.5 s)" that ends the message in the heading of a shrunk finding; null if missing. */
static const char *find_instant(const char *message)
{
    const char *end = strstr(message, "\n# From "), *last = NULL;
    for (const char *at = message; end && (at = strstr(at, "(at")) && at < end; at++)
        last = at;
    return last;
}

static bool read_heading(const struct muster_scenario *s, const char *text,
                         struct muster_failure_key *key)
{
    char property[sizeof key->property], message[1024];
    const char *name, *from, *to;
    if ((name = strstr(text, SHRUNK)) && (from = strstr(name, WHY))) {
        name += strlen(SHRUNK);
        from += strlen(WHY);
        to = find_instant(from);
    } else if (((name = strstr(text, UNSHRUNK)) || (name = strstr(text, EXPLORED))) &&
               (from = strstr(name, "\n#"))) {
        name += strcspn(name, ":") + strlen(": ");
        to = strchr(from + 1, '\n');
    } else {
        return false;
    }
    if (!to)
        return false;
    snprintf(property, sizeof property, "%.*s", (int)strcspn(name, ".\r\n"), name);
    snprintf(message, sizeof message, "%.*s", (int)(to - from), from);
    for (char *line = message; (line = strstr(line, "\n#"));)
        *++line = ' ';
    make_stored_key(s, (struct muster_finding){.property = property, .message = message}, key);
    return true;
}

bool muster_failure_key_read(const struct muster_scenario *s, const char *text,
                             struct muster_failure_key *key)
{
    const struct muster_finding stored = muster_finding_of(s->root);
    if (stored.property) {
        make_stored_key(s, stored, key);
        return true;
    }
    struct muster_memory m = {0};
    char *tidy = muster_memory_copy(&m, text, strlen(text));
    (void)muster_saved_text_tidy(tidy, strlen(tidy));
    const bool is_read = read_heading(s, tidy, key);
    muster_memory_free(&m);
    return is_read;
}

/* Findings of "x" are named "x-17", "x-17-shrunk" or "x-shrunk". */
static bool comes_from(const char *finding, const char *scenario)
{
    const size_t size = strlen(scenario);
    if (strncmp(finding, scenario, size) != 0 || finding[size] != '-')
        return false;
    const size_t digits = strspn(finding + size + 1, "0123456789");
    const char *rest = finding + size + (digits > 0 ? digits + 1 : 0);
    return !*rest || strncmp(rest, "-shrunk", strlen("-shrunk")) == 0;
}

bool muster_finding_comes_from(const struct muster_scenario *finding, const char *name)
{
    const char *stored = muster_finding_of(finding->root).scenario;
    return stored ? strcmp(stored, name) == 0
                  : strcmp(finding->name, name) == 0 || comes_from(finding->name, name);
}

bool muster_aims_at_files(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (muster_event_is_file(s->timeline[i].when))
            return true;
    return false;
}

muster_fault_set muster_added_faults(const struct muster_scenario *s, const struct muster_doc *own)
{
    muster_fault_set kinds = 0;
    struct muster_memory m = {0};
    const struct muster_doc *item = muster_doc_child(muster_doc_get(s->root, "timeline"), 0);
    own = own ? own : muster_finding_own_entries(s->root, &m);
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        /* An item may have become several entries. */
        if (i > 0 && (e->mark.line != e[-1].mark.line || e->mark.column != e[-1].mark.column))
            item = item ? item->next : NULL;
        if (item && !muster_entry_is_among(item, own) &&
            (e->verb != MUSTER_DO_RESTART || e->restart.config > 0))
            kinds |= muster_fault_only(muster_fault_of(e));
    }
    muster_memory_free(&m);
    return kinds & ~(MUSTER_FAULT_SET(NONE) | MUSTER_FAULT_SET(HEAL) | MUSTER_FAULT_SET(DISK_GOOD) |
                     MUSTER_FAULT_SET(STORE_RESTART) | MUSTER_FAULT_SET(STORE_REJOIN));
}

muster_fault_set muster_finding_faults(const struct muster_scenario *s)
{
    static const muster_fault_set of_step[MUSTER_STEP_KINDS] = {
        [MUSTER_STEP_CRASH] = MUSTER_FAULT_SET(CRASH),
        [MUSTER_STEP_CUT] = MUSTER_FAULT_SET(PARTITION),
        [MUSTER_STEP_PAUSE] = MUSTER_FAULT_SET(PAUSE)};
    muster_fault_set kinds = muster_added_faults(s, NULL);
    for (const struct muster_luck *span = s->luck; span && span < s->luck + s->luck_count; span++)
        for (uint32_t i = 0; i < span->step_count; i++)
            kinds |= span->step[i].lost ? MUSTER_FAULT_SET(PARTITION) : of_step[span->step[i].kind];
    return kinds;
}
