/* SPDX-License-Identifier: Apache-2.0 */
/* Entries of a timeline in words: "n1 is cut off from n2 and n3". */
#include "reports/story/teller.h"

#include "sim/reply_faults.h"
#include "sim/verb.h"

#include <string.h>
#include <strings.h>

/* ---- reading an entry ---- */

static const struct muster_doc *mapping_in(const struct document *d)
{
    return d->parsed.root->kind == MUSTER_NODE_MAPPING ? d->parsed.root : NULL;
}

const struct muster_doc *read_mapping(struct teller *t, struct muster_bytes text)
{
    /* An entry that fires again and again is read once. */
    for (const struct document *d = t->documents; d; d = d->next)
        if (d->text.size == text.size && memcmp(d->text.at, text.at, text.size) == 0)
            return mapping_in(d);
    struct muster_diagnostics ignored = {0};
    struct muster_source *source =
        muster_source_add(&t->texts, "", (const char *)text.at, text.size);
    struct document *d = muster_memory_take(t->memory, sizeof *d);
    if (muster_document_parse_raw(&d->parsed, source, &ignored) != 0 || !d->parsed.root) {
        muster_document_free(&d->parsed);
        return NULL;
    }
    d->text = text;
    if (text.size > 0)
        d->text.at = memcpy(muster_memory_take(t->memory, text.size), text.at, text.size);
    d->next = t->documents;
    t->documents = d;
    return mapping_in(d);
}

static bool is_common_key(const char *key)
{
    /* Keys of every entry, which say when and for how long, not what. */
    static const char *const common[] = {"at",       "after", "when",  "whenever",
                                         "of",       "then",  "until", "for",
                                         "optional", "as",    "count", "every",
                                         "peer",     "port",  "path",  "nth",
                                         "function", "line",  "stack", "action",
                                         "subject",  "calls"};
    for (size_t i = 0; i < sizeof common / sizeof *common; i++)
        if (strcmp(key, common[i]) == 0)
            return true;
    return false;
}

void read_entry(struct teller *t, struct fault *f, struct muster_bytes text)
{
    f->verb = "";
    f->entry = read_mapping(t, text);
    for (size_t i = 0; f->entry && muster_verbs[i]; i++) { /* in the loader's order */
        f->value = muster_doc_get(f->entry, muster_verbs[i]->field.key);
        if (f->value) {
            f->verb = f->value->key;
            return;
        }
    }
    /* Steps of `luck` have verbs of their own. */
    for (const struct muster_doc *v = f->entry ? f->entry->first : NULL; v; v = v->next) {
        if (is_common_key(v->key))
            continue;
        f->verb = v->key;
        f->value = v;
        return;
    }
}

/* The text behind a key of the entry; empty: it is not there. */
static const char *text_at(const struct fault *f, const char *key)
{
    const struct muster_doc *v = f->entry ? muster_doc_get(f->entry, key) : NULL;
    return v && v->text ? v->text : "";
}

static const char *value_text(struct teller *t, const struct muster_doc *v)
{
    const char *text = v->text ? v->text : "";
    for (const struct muster_doc *part = v->first; part; part = part->next)
        text = tell(t, "%s%s%s%s%s", text, *text ? " " : "", part->key ? part->key : "",
                    part->key ? "=" : "", part->text ? part->text : "…");
    return text;
}

/* " (latency: 2s, loss: 10%)": the parameters of the entry's verb; empty if it has none. */
static const char *parameters(struct teller *t, const struct fault *f)
{
    const char *text = "";
    for (const struct muster_doc *v = f->entry->first; v; v = v->next)
        if (v != f->value && !is_common_key(v->key) && strcmp(v->key, "address") != 0)
            text = tell(t, "%s%s%s: %s", text, *text ? ", " : "", v->key, value_text(t, v));
    return *text ? tell(t, " (%s)", text) : "";
}

/* ---- whom it struck ---- */

/* "n1", "n1 and n2", "n1, n2 and n3". */
static const char *list_names(struct teller *t, const char *const *name, uint32_t count)
{
    const char *text = count > 0 ? name[0] : "";
    for (uint32_t i = 1; i < count; i++)
        text = tell(t, "%s%s%s", text, i + 1 == count ? " and " : ", ", name[i]);
    return text;
}

static uint32_t struck(const struct teller *t, const struct fault *f,
                       const char *name[MUSTER_MEMBERS_MAX])
{
    uint32_t n = 0;
    for (uint32_t p = 0; p < t->trace->name_count; p++)
        if (muster_member_set_has(f->struck, p))
            name[n++] = t->trace->names[p];
    return n;
}

/* ---- partitions ---- */

#define ENDS_MAX (2 * MUSTER_MEMBERS_MAX) /* further endpoints are not named */
#define SIDES_SHOWN 3

/* The directions that one fault blocks. */
struct cuts {
    bool blocked[ENDS_MAX][ENDS_MAX];
    uint32_t ends;
};

static void find_cuts(const struct teller *t, const struct fault *f, struct cuts *c)
{
    memset(c, 0, sizeof *c);
    c->ends = t->trace->members;
    for (size_t i = f->record + 1; i < t->trace->count && time_of_record(t, i) == f->from; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        const uint64_t from = r->partition.from, to = r->partition.to, high = from > to ? from : to;
        if (r->kind != MUSTER_EVENT_PARTITION || high >= ENDS_MAX ||
            (r->cause > 0 && r->cause != f->record + 1))
            continue;
        c->blocked[from][to] = true;
        c->ends = high >= c->ends ? (uint32_t)high + 1 : c->ends;
    }
}

/* The smaller side is the one that is cut off: it misses the most others. Nodes come before other
 * endpoints. ENDS_MAX: nothing is blocked. */
static uint32_t find_loneliest(const struct teller *t, const struct cuts *c)
{
    uint32_t best = ENDS_MAX, most = 0;
    for (uint32_t p = 0; p < c->ends && (p < t->trace->members || most == 0); p++) {
        uint32_t count = 0;
        for (uint32_t q = 0; q < c->ends; q++)
            count += c->blocked[p][q];
        best = count > most ? p : best;
        most = count > most ? count : most;
    }
    return best;
}

/* Describe the side that an endpoint is on, and remove what has been said from the cuts. */
static const char *side_words(struct teller *t, struct cuts *c, uint32_t end, bool is_first)
{
    const char *side[ENDS_MAX] = {0}, *others[ENDS_MAX] = {0}, *spared[ENDS_MAX] = {0};
    bool is_inside[ENDS_MAX], is_beyond[ENDS_MAX], is_mutual = true;
    uint32_t n = 0, m = 0, k = 0;
    memcpy(is_beyond, c->blocked[end], sizeof is_beyond);
    for (uint32_t p = 0; p < c->ends; p++) {
        is_inside[p] = memcmp(c->blocked[p], is_beyond, sizeof is_beyond) == 0;
        if (is_inside[p])
            side[n++] = end_name(t, p);
        else if (is_beyond[p])
            others[m++] = end_name(t, p);
        else if (p < t->trace->members)
            spared[k++] = end_name(t, p);
        for (uint32_t q = 0; is_inside[p] && q < c->ends; q++)
            is_mutual &= !is_beyond[q] || c->blocked[q][p];
    }
    for (uint32_t p = 0; p < c->ends; p++)
        for (uint32_t q = 0; is_inside[p] && q < c->ends; q++) {
            c->blocked[p][q] = false;
            c->blocked[q][p] &= !(is_mutual && is_beyond[q]);
        }
    const char *far = m <= 4 || k >= m || !is_first ? list_names(t, others, m)
                      : k > 0 ? tell(t, "every node but %s", list_names(t, spared, k))
                              : "all others";
    if (!is_mutual)
        return tell(t, "packets from %s to %s are dropped", list_names(t, side, n), far);
    return tell(t, "%s %s cut off from %s", list_names(t, side, n), n > 1 ? "are" : "is", far);
}

/* Say which members do not reach what, as the records of the partition tell. */
static const char *partition_words(struct teller *t, const struct fault *f)
{
    static struct cuts cuts;
    const char *text = "the network is split";
    find_cuts(t, f, &cuts);
    for (uint32_t sides = 0, end; (end = find_loneliest(t, &cuts)) < ENDS_MAX; sides++) {
        if (sides == SIDES_SHOWN)
            return tell(t, "%s; …", text);
        const char *side = side_words(t, &cuts, end, sides == 0);
        text = sides > 0 ? tell(t, "%s; %s", text, side) : side;
    }
    return text;
}

/* ---- the store ---- */

bool is_store_fault(const struct fault *x, const char *what)
{
    return x && strcmp(x->verb, "store") == 0 && x->value && x->value->text &&
           strcmp(x->value->text, what) == 0;
}

bool hits_replica(const struct fault *x)
{
    return (is_store_fault(x, "crash") || is_store_fault(x, "restart")) &&
           muster_doc_get(x->entry, "replica");
}

static const char *store_words(struct teller *t, const struct fault *f)
{
    static const struct {
        const char *fault, *words;
    } table[] = {
        {"flushall", "the store loses every key"},
        {"crash", "the store crashes"},
        {"restart", "the store restarts"},
        {"failover", "the store fails over to a replica"},
        {"rejoin", "the old primary follows the new one"},
        {"dump", "the store is copied"},
        {"restore", "the store goes back to the copy"},
        {"slow", "the store is slow"},
        {"reset", "the store drops all connections"},
        {"lose_reply", "a reply of the store is lost"},
        {"forget_scripts", "the store forgets its scripts"},
        {"demote", "the primary becomes a replica"},
        {"stale_address", "the address of the store leads to the old primary"},
    };
    const char *fault = f->value->text ? f->value->text : "";
    const bool crashes = strcmp(fault, "crash") == 0;
    if (hits_replica(f))
        return tell(t, "replica %s %s", text_at(f, "replica"), crashes ? "crashes" : "restarts");
    if (strcmp(fault, "lose_reply") == 0 && muster_doc_get(f->entry, "for"))
        return "the replies of the store are lost";
    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        if (strcmp(fault, table[i].fault) == 0)
            return table[i].words;
    if (strcmp(fault, "answer") == 0)
        return tell(t, "the store answers %s", text_at(f, "error"));
    if (strcmp(fault, "evict") == 0)
        return tell(t, "the store loses the keys with '%s'", text_at(f, "key"));
    if (strcmp(fault, "set") == 0)
        return tell(t, "somebody writes the key '%s'", text_at(f, "key"));
    return tell(t, "the store: %s", fault);
}

/* ---- all others ---- */

static bool is_ill(const struct muster_doc *v)
{
    if (v->text)
        return strcmp(v->text, "OPEN") == 0 || strcmp(v->text, "FAILED") == 0 ||
               strcmp(v->text, "CRITICAL") == 0 ||
               (v->key && strcmp(v->key, "failed_components") == 0 && strcmp(v->text, "0") != 0);
    for (const struct muster_doc *part = v->first; part; part = part->next)
        if (is_ill(part))
            return true;
    return false;
}

static const char *health_words(struct teller *t, const struct fault *f, const char *who,
                                bool several)
{
    const struct muster_doc *change = f->value->children == 1 ? f->value->first : NULL;
    const struct muster_doc *system = muster_doc_get(change, "system");
    const char *state = is_ill(f->value)                    ? "unhealthy"
                        : system                            ? system->text
                        : muster_doc_get(change, "healthy") ? "healthy"
                                                            : NULL;
    return state ? tell(t, "%s %s %s", who, several ? "become" : "becomes", state)
                 : tell(t, "the health of %s changes", who);
}

static const char *clock_words(struct teller *t, const struct fault *f, const char *who)
{
    const char *step = text_at(f, "step"), *drift = text_at(f, "drift");
    if (*text_at(f, "master"))
        who = tell(t, "master.%s", text_at(f, "master"));
    else if (strncmp(text_at(f, "clock"), "master.", strlen("master.")) == 0)
        who = text_at(f, "clock");
    if (*step)
        return tell(t, "the clock of %s jumps by %s", who, step);
    if (*drift)
        return tell(t, "the clock of %s runs at another speed (%s)", who, drift);
    return tell(t, "the clock of %s changes", who);
}

static const struct {
    const char *fault, *one, *many;
} disk_faults[MUSTER_DISK_FAULT_COUNT] = {
    [MUSTER_DISK_FAULT_GOOD] = {"good", "works again", "work again"},
    [MUSTER_DISK_FAULT_FULL] = {"full", "is full", "are full"},
    [MUSTER_DISK_FAULT_ERROR] = {"error", "fails to sync", "fail to sync"},
    [MUSTER_DISK_FAULT_SLOW] = {"slow", "is slow", "are slow"},
    [MUSTER_DISK_FAULT_ROT] = {"rot", "has a wrong byte in each file",
                               "have a wrong byte in each file"},
    [MUSTER_DISK_FAULT_LOST] = {"lost", "is replaced by an empty one",
                                "are replaced by empty ones"},
    [MUSTER_DISK_FAULT_DUMP] = {"dump", "is copied, as for a backup",
                                "are copied, as for a backup"},
    [MUSTER_DISK_FAULT_RESTORE] = {"restore", "goes back to its copy", "go back to their copies"},
    [MUSTER_DISK_FAULT_READ_ONLY] = {"read_only", "takes no writes", "take no writes"},
};

const char *disk_fault_words(uint64_t fault)
{
    return fault < MUSTER_DISK_FAULT_COUNT ? disk_faults[fault].one : "has an unknown fault";
}

static const char *disk_words(struct teller *t, const struct fault *f, const char *who,
                              bool several)
{
    const char *fault = f->value->text ? f->value->text : "";
    const char *fails = text_at(f, "fails");
    if (strcmp(fault, "error") == 0 && strcmp(fails, "syncs") != 0 &&
        muster_trace_has_programs(t->trace))
        return tell(t, "the disk%s of %s fail%s to read%s", several ? "s" : "", who,
                    several ? "" : "s", strcmp(fails, "reads") == 0 ? "" : " and sync");
    if (strcmp(fault, "slow") == 0 && !text_at(f, "latency")[0])
        return tell(t, "the disk%s of %s hang%s", several ? "s" : "", who, several ? "" : "s");
    for (size_t i = 0; i < MUSTER_DISK_FAULT_COUNT; i++)
        if (strcmp(fault, disk_faults[i].fault) == 0)
            return tell(t, "the disk%s of %s %s", several ? "s" : "", who,
                        several ? disk_faults[i].many : disk_faults[i].one);
    return tell(t, "the disk of %s: %s", who, fault);
}

static const char *reset_words(struct teller *t, const struct fault *f, const char *who,
                               bool several)
{
    const bool subscription = strcmp(text_at(f, "connection"), "subscription") == 0;
    const bool silent = strcasecmp(text_at(f, "silent"), "true") == 0;
    const char *peer = text_at(f, "endpoint");
    if (muster_trace_has_programs(t->trace) && !subscription && strcmp(peer, "store") != 0)
        return tell(t, "the connections of %s%s%s are %s", who, *peer ? " to " : "", peer,
                    silent ? "dropped silently" : "reset");
    return tell(t, "%s %s %s%s %s the store%s", who, several ? "lose their" : "loses its",
                subscription ? "subscription" : "connection", several ? "s" : "",
                subscription ? "at" : "to", silent ? " without being told" : "");
}

static const char *reply_words(struct teller *t, const struct fault *f)
{
#define X(id, word, moment, ending, column, outcome) {word, outcome},
    static const char *const outcomes[][2] = {MUSTER_REPLY_FAULTS(X)};
#undef X
    const uint64_t cause = muster_trace_at(t->trace, f->record)->cause;
    const uint32_t caller = cause > 0 && cause <= f->record
                                ? muster_trace_at(t->trace, cause - 1)->process
                                : MUSTER_NOBODY;
    const char *outcome = "is disturbed";
    for (size_t i = 0; i < sizeof outcomes / sizeof *outcomes; i++)
        if (strcmp(text_at(f, "reply"), outcomes[i][0]) == 0)
            outcome = outcomes[i][1];
    return tell(t, "the reply to the call '%s' of %s %s", text_at(f, "calls"),
                caller < t->trace->members ? member_name(t, caller) : value_text(t, f->value),
                outcome);
}

static const char *dns_words(struct teller *t, const struct fault *f, const char *who)
{
    const char *fault = text_at(f, "dns"), *error = text_at(f, "error");
    if (strcmp(fault, "move") == 0)
        return tell(t, "the name %s moves to %s", text_at(f, "alias"), who);
    if (strcmp(fault, "slow") == 0)
        return tell(t, "DNS lookups by %s take %s", who, text_at(f, "latency"));
    if (strcmp(fault, "stale") == 0)
        return tell(t, "DNS lookups by %s return stale addresses", who);
    return tell(t, "DNS lookups by %s fail (%s)", who, *error ? error : "SERVFAIL");
}

static const char *address_words(const struct fault *f)
{
    return strcmp(text_at(f, "address"), "new") == 0 ? " (new address)" : "";
}

/* What a `work`, `anomaly` or `phase` tells a member; null for other verbs. */
static const char *order_words(struct teller *t, const struct fault *f)
{
    const struct muster_doc *type = muster_doc_get(f->value, "type");
    const struct muster_doc *severity = muster_doc_get(f->value, "severity");
    const struct muster_doc *action = muster_doc_get(f->value, "action");
    if (strcmp(f->verb, "phase") == 0)
        return tell(t, "told to enter phase %s", value_text(t, f->value));
    if (strcmp(f->verb, "work") == 0)
        return tell(t, "given a work item%s%s", action ? " that runs " : "",
                    action ? value_text(t, action) : "");
    if (strcmp(f->verb, "anomaly") != 0)
        return NULL;
    return tell(t, "told of %s%s%s%s", muster_doc_get(f->value, "over") ? "the end of " : "",
                type ? value_text(t, type) : "an anomaly", severity ? ", severity " : "",
                severity ? value_text(t, severity) : "");
}

/* What happens to one member, and to several. */
static const struct {
    const char *verb, *one, *several;
} verbs[] = {
    {"crash", "crashes", "crash"},
    {"restart", "restarts", "restart"},
    {"pause", "is paused", "are paused"},
    {"resume", "continues", "continue"},
    {"slow", "is slow", "are slow"},
    {"stall", "has a stalled thread", "have stalled threads"},
    {"stop", "is stopped", "are stopped"},
    {"twin", "has a twin: a second process of its name", "have twins"},
    {"step_down", "is told to step down", "are told to step down"},
    {"pause_recovery", "is told to pause or resume recovery", "are told to pause recovery"},
    {"dry_run", "is told to begin or end a dry run", "are told to begin or end a dry run"},
    {"reload", "reloads its config", "reload their config"},
    {"voter_init", "gets a new state as a voter", "get new states as voters"},
};

const char *fault_words(struct teller *t, const struct fault *f)
{
    const char *name[MUSTER_MEMBERS_MAX];
    if (!f->entry) { /* a trace without `whole_entry` has only the start of a long one */
        const struct muster_bytes text = muster_trace_at(t->trace, f->record)->data;
        if (text.size > 0)
            return tell(t, "%.*s…", (int)text.size, (const char *)text.at);
    }
    if (!f->value)
        return "something is done to the cluster";
    uint32_t n = struck(t, f, name);
    const char *who = n > 0 ? list_names(t, name, n) : value_text(t, f->value);
    if (strcmp(f->verb, "store") == 0)
        return store_words(t, f);
    if (strcmp(f->verb, "partition") == 0)
        return partition_words(t, f);
    if (strcmp(f->verb, "dns") == 0 && n > 0)
        return dns_words(t, f, who);
    if (strcmp(f->verb, "stall") == 0 &&
        (muster_doc_get(f->entry, "place") || muster_doc_get(f->entry, "places")))
        return tell(t, "a stall is set in the code of %s%s", who, parameters(t, f));
    if (strcmp(f->verb, "answer") == 0)
        return tell(t, "HTTP requests to %s get the status %s", value_text(t, f->value),
                    *text_at(f, "error") ? text_at(f, "error") : "503");
    if (strcmp(f->verb, "short_reads") == 0)
        return tell(t, "TCP data for %s arrives in pieces", value_text(t, f->value));
    if (strcmp(f->verb, "target") == 0 && !*text_at(f, "takes") &&
        (strcmp(text_at(f, "result"), "fail") == 0 || strcmp(text_at(f, "result"), "hang") == 0))
        return tell(t, "actions on %s %s", value_text(t, f->value), text_at(f, "result"));
    if (strcmp(f->verb, "heal") == 0)
        return "the network is whole again";
    if (strcmp(f->verb, "link") == 0)
        return tell(t, "the link %s changes%s", value_text(t, f->value), parameters(t, f));
    if (strcmp(f->verb, "clock") == 0)
        return clock_words(t, f, n > 0 ? who : "the store");
    if (strcmp(f->verb, "health") == 0)
        return health_words(t, f, who, n > 1);
    if (strcmp(f->verb, "disk") == 0)
        return disk_words(t, f, n > 0 ? who : "somebody", n > 1);
    if (strcmp(f->verb, "reset") == 0 && *text_at(f, "reply"))
        return reply_words(t, f);
    if (strcmp(f->verb, "reset") == 0 && n > 0)
        return reset_words(t, f, who, n > 1);
    if (strcmp(f->verb, "lose") == 0) /* a step of `luck` */
        return tell(t, "a message to %s is lost", who);
    if (strcmp(f->verb, "name") == 0)
        return tell(t, "%s is named '%s' in this scenario", who, text_at(f, "as"));
    if (strcmp(f->verb, "request") == 0 || strcmp(f->verb, "tell") == 0)
        return tell(t, "an operator %s '%s'%s", *f->verb == 'r' ? "requests" : "tells the policy",
                    value_text(t, f->value), parameters(t, f));
    if (strcmp(f->verb, "switchover") == 0)
        return tell(t, "%s is told to hand the lead over to %s", who,
                    f->value->text ? f->value->text : "another");
    const char *order = order_words(t, f);
    if (order)
        return n == 0 ? tell(t, "no node is %s", order)
                      : tell(t, "%s %s %s", who, n > 1 ? "are" : "is", order);
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
        if (strcmp(f->verb, verbs[i].verb) == 0)
            return n == 0 ? tell(t, "%s %s: no node is affected", f->verb, who)
                          : tell(t, "%s %s%s%s", who, n > 1 ? verbs[i].several : verbs[i].one,
                                 parameters(t, f), address_words(f));
    return tell(t, "%s%s%s%s%s%s%s", f->verb, f->value->text ? " " : "",
                f->value->text ? f->value->text : "", n > 0 ? " (" : "", n > 0 ? who : "",
                n > 0 ? ")" : "", parameters(t, f));
}
