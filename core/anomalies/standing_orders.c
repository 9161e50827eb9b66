/* SPDX-License-Identifier: Apache-2.0 */
/* Standing orders: see standing_orders.h. */
#include "core/anomalies/standing_orders.h"

#include "core/coordinator/coordinator.h"

#include <assert.h>

#define FILE_TEXT_MAX (MUSTER_ORDERS_TEXT_MAX + 32) /* with the base of a pending phase */

_Static_assert(MUSTER_DURABLE_HEAD + FILE_TEXT_MAX <= MUSTER_ORDERS_PLACE,
               "the longest text fits into its place");

/* ---- joining two sets of orders ---- */

bool muster_orders_are_equal(const struct muster_orders *a, const struct muster_orders *b)
{
    return a->dry_run_given == b->dry_run_given && a->dry_run == b->dry_run &&
           a->dry_run_epoch == b->dry_run_epoch && a->phases == b->phases && a->phase == b->phase &&
           a->phase_version == b->phase_version && a->phase_pending == b->phase_pending &&
           a->phase_base == b->phase_base;
}

void muster_orders_set_dry_run(struct muster_orders *o, bool on, uint64_t epoch)
{
    o->dry_run_given = true;
    o->dry_run = on;
    o->dry_run_epoch = epoch;
}

/* Orders that never left this member share one version, or many of them could outrank a newer order
 * of the cluster. */
void muster_orders_set_phase(struct muster_orders *o, uint32_t phase)
{
    assert(phase < MUSTER_PHASES_MAX);
    if (!o->phase_pending)
        o->phase_base = o->phase_version;
    if (!o->phase_pending || o->phases_sent != 0)
        o->phase_version = muster_orders_version_after(o->phase_version);
    o->phase_pending = true;
    o->phases = UINT32_C(1) << phase;
    o->phase = phase;
}

void muster_orders_confirm_phase(struct muster_orders *o)
{
    o->phase_pending = false;
    o->phase_base = o->phases_sent = 0;
}

/* Whether an inherited order is surely newer than the own. */
static bool is_newer(uint64_t inherited, uint64_t own)
{
    return own != 0 && inherited > own;
}

/* The epoch of two orders that both apply: a newer order must come after both. */
static uint64_t latest(uint64_t a, uint64_t b)
{
    if (a == 0 || b == 0)
        return 0;
    return a > b ? a : b;
}

static void join_dry_run(struct muster_orders *o, const struct muster_orders *inherited)
{
    uint64_t own_epoch = o->dry_run_epoch, epoch = inherited->dry_run_epoch;
    if (!inherited->dry_run_given)
        return;
    if (!o->dry_run_given || is_newer(epoch, own_epoch) || (inherited->dry_run && !o->dry_run))
        muster_orders_set_dry_run(o, inherited->dry_run, epoch);
    else if (o->dry_run && inherited->dry_run)
        o->dry_run_epoch = latest(own_epoch, epoch);
    else if (!o->dry_run && epoch > own_epoch) /* both end a dry run: the later epoch ends more */
        o->dry_run_epoch = epoch;
}

static bool is_concurrent(const struct muster_orders *o, const struct muster_orders *other)
{
    const uint64_t version = other->phase_version;
    const bool is_own = version < o->phase_version && (other->phases & ~o->phases_sent) == 0;
    return version == o->phase_version || version < MUSTER_PHASE_VERSION_FIRST ||
           (o->phase_pending && version > o->phase_base && !is_own);
}

/* The mission's phase among several. */
static uint32_t choose_phase(uint32_t set, const struct muster_phase_config *phases)
{
    const uint32_t safe_mode = muster_phase_find(phases, muster_text_bytes("SAFE_MODE"));
    if (safe_mode != MUSTER_NAME_NONE && (set >> safe_mode & 1))
        return safe_mode;
    return 31 - (uint32_t)__builtin_clz(set);
}

static void join_phase(struct muster_orders *o, const struct muster_orders *other,
                       const struct muster_phase_config *phases)
{
    if (other->phases == 0 ||
        (other->phases == o->phases && other->phase_version == o->phase_version))
        return;
    const uint64_t version = muster_time_max(other->phase_version, MUSTER_PHASE_VERSION_FIRST);
    const bool both = is_concurrent(o, other);
    if (!both && version < o->phase_version)
        return;
    const uint32_t set = other->phases | (both ? o->phases : 0);
    if (set == other->phases && version >= o->phase_version) {
        o->phase_pending = other->phase_pending;
        o->phase_base = other->phase_base;
        o->phases_sent = 0;
        o->phase_version = version;
    } else if (set != o->phases || version > o->phase_version) {
        o->phase_base = o->phase_pending ? muster_time_max(o->phase_base, version) : 0;
        o->phase_version = muster_orders_version_after(muster_time_max(o->phase_version, version));
    }
    o->phases = set;
    o->phase = choose_phase(set, phases);
}

void muster_orders_join(struct muster_orders *o, const struct muster_orders *other,
                        const struct muster_phase_config *phases)
{
    join_dry_run(o, other);
    join_phase(o, other, phases);
}

/* ---- text ---- */

static uint32_t count(uint32_t phases)
{
    uint32_t n = 0;
    for (; phases != 0; phases &= phases - 1)
        n++;
    return n;
}

void muster_orders_write_phase(const struct muster_orders *o,
                               const struct muster_phase_config *phases, struct muster_text *t)
{
    muster_text_add(t, " phase");
    muster_text_add_number(t, " ", count(o->phases));
    if (o->phases != 0) {
        muster_text_add(t, " ");
        muster_text_add(t, phases->phase[o->phase].name);
    }
    for (uint32_t i = 0; i < phases->phase_count; i++) {
        if (i == o->phase || (o->phases >> i & 1) == 0)
            continue;
        muster_text_add(t, " ");
        muster_text_add(t, phases->phase[i].name);
    }
    muster_text_add_number(t, " ", o->phase_version);
}

void muster_orders_write(const struct muster_orders *o, const struct muster_phase_config *phases,
                         struct muster_text *t)
{
    if (!muster_orders_are_given(o))
        return;
    muster_text_add(t, !o->dry_run_given ? "dry_run -" : o->dry_run ? "dry_run on" : "dry_run off");
    muster_text_add_number(t, " ", o->dry_run_epoch);
    muster_orders_write_phase(o, phases, t);
}

static bool read_dry_run(struct muster_orders *o, struct muster_bytes *text)
{
    struct muster_bytes word = muster_text_token(text);
    o->dry_run = muster_text_equal(word, "on");
    o->dry_run_given = o->dry_run || muster_text_equal(word, "off");
    return (o->dry_run_given || muster_text_equal(word, "-")) &&
           muster_text_take_u64(text, MUSTER_INTEGER_MAX, &o->dry_run_epoch);
}

/* Takes all names off the text, even if one of them is unknown. */
bool muster_orders_read_phase(struct muster_orders *o, const struct muster_phase_config *phases,
                              struct muster_bytes *text)
{
    uint64_t names;
    bool known = true;
    if (!muster_text_equal(muster_text_token(text), "phase") ||
        !muster_text_take_u64(text, MUSTER_PHASES_MAX, &names))
        return false;
    for (uint64_t i = 0; i < names; i++) {
        uint32_t phase = muster_phase_find(phases, muster_text_token(text));
        known = known && phase != MUSTER_NAME_NONE;
        o->phase = i == 0 ? phase : o->phase;
        o->phases |= phase != MUSTER_NAME_NONE ? UINT32_C(1) << phase : 0;
    }
    return muster_text_take_u64(text, MUSTER_INTEGER_MAX, &o->phase_version) && known;
}

bool muster_orders_read(struct muster_orders *o, const struct muster_phase_config *phases,
                        struct muster_bytes *text)
{
    struct muster_bytes rest = *text;
    *o = (struct muster_orders){.dry_run_given = false};
    if (!muster_text_equal(muster_text_token(&rest), "dry_run"))
        return true;
    bool good = read_dry_run(o, &rest);
    good = muster_orders_read_phase(o, phases, &rest) && good;
    o->dry_run_epoch = o->dry_run_given ? o->dry_run_epoch : 0;
    o->phase_version = o->phases != 0 ? o->phase_version : 0;
    *text = rest;
    if (!good)
        *o = (struct muster_orders){.dry_run_given = true, .dry_run = true};
    return good;
}

/* ---- the disk ---- */

void muster_orders_init(struct muster_orders_file *f)
{
    const struct muster_durable_setup setup = {MUSTER_ORDERS_FILE, MUSTER_ORDERS_PLACE,
                                               MUSTER_TAG_ORDERS, MUSTER_ORDERS_AGAIN};
    muster_durable_init(&f->disk, &setup);
}

void muster_orders_changed(struct muster_orders_file *f)
{
    f->behind = 2;
    f->outdated = true;
}

muster_time muster_orders_deadline(const struct muster_orders_file *f)
{
    return muster_durable_deadline(&f->disk, f->behind > 0);
}

void muster_orders_advance(struct muster_orders_file *f, muster_time now,
                           const struct muster_orders *o, const struct muster_phase_config *phases,
                           struct muster_effects *out)
{
    char room[FILE_TEXT_MAX + 1];
    if (!muster_durable_advance(&f->disk, now, out) || f->behind == 0)
        return;
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_orders_write(o, phases, &t);
    if (o->phase_pending)
        muster_text_add_number(&t, " pending ", o->phase_base);
    assert(!muster_text_is_cut(&t));
    (void)muster_durable_write(&f->disk, muster_text_written(&t), out);
    f->outdated = false;
}

/* text: what follows the orders in the file. */
static void read_pending(struct muster_orders *o, struct muster_bytes text)
{
    if (o->phases != 0 && o->phase_version < MUSTER_PHASE_VERSION_FIRST) {
        o->phase_version = MUSTER_PHASE_VERSION_FIRST;
        o->phase_pending = true;
    } else if (o->phases != 0 && muster_text_equal(muster_text_token(&text), "pending")) {
        o->phase_pending = muster_text_take_u64(&text, MUSTER_INTEGER_MAX, &o->phase_base);
    }
}

/* The file was read: *ret is the newest version that is well-formed. */
static enum muster_orders_event file_was_read(struct muster_orders_file *f,
                                              const struct muster_phase_config *phases,
                                              const struct muster_durable_view *view,
                                              struct muster_orders *ret)
{
    struct muster_orders at[2] = {{.dry_run_given = false}, {.dry_run_given = false}};
    uint32_t behind = 0, unreadable = view->damaged;
    *ret = at[0];
    for (uint32_t i = 2; i-- > 0;) {
        struct muster_bytes text = view->record[i];
        if (view->sequence[i] == 0)
            continue;
        if (muster_orders_read(&at[i], phases, &text) && muster_orders_are_given(&at[i])) {
            read_pending(&at[i], text);
            *ret = at[i];
            muster_durable_go_by(&f->disk, view->sequence[i]);
        } else {
            at[i] = (struct muster_orders){.dry_run_given = false};
            unreadable++;
        }
    }
    bool lost = unreadable == 2;
    if (lost)
        muster_orders_set_dry_run(ret, true, 0);
    for (uint32_t i = 0; i < 2 && muster_orders_are_given(ret); i++)
        behind += !muster_orders_are_equal(&at[i], ret);
    f->behind = behind > f->behind ? behind : f->behind; /* there may be newer orders by now */
    return lost ? MUSTER_ORDERS_LOST : MUSTER_ORDERS_READ;
}

enum muster_orders_event muster_orders_disk(struct muster_orders_file *f,
                                            const struct muster_phase_config *phases,
                                            const struct muster_input *in,
                                            struct muster_orders *ret_orders,
                                            struct muster_effects *out)
{
    struct muster_durable_view view = {.damaged = 2}; /* if the disk cannot be read at all */
    enum muster_durable_event event = muster_durable_ended(&f->disk, in, &view, out);
    bool unread = event == MUSTER_DURABLE_UNSURE && !f->read;
    if (event == MUSTER_DURABLE_FOUND || unread) {
        f->read = true;
        return file_was_read(f, phases, &view, ret_orders);
    }
    if (event != MUSTER_DURABLE_WRITTEN)
        return MUSTER_ORDERS_NOTHING;
    f->behind -= !f->outdated;
    return f->behind > 0 ? MUSTER_ORDERS_NOTHING : MUSTER_ORDERS_KEPT;
}
