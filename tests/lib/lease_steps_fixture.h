/* SPDX-License-Identifier: Apache-2.0 */
/* The lease of n1 in a cluster of any shape, under either authority, driven one step at a time. All
 * times of the config differ. Each step begins with empty effects. */
#ifndef MUSTER_TESTS_LIB_LEASE_STEPS_FIXTURE_H
#define MUSTER_TESTS_LIB_LEASE_STEPS_FIXTURE_H

#include "tests/lib/lease_fixture.h"

#define SECONDS(n)      ((muster_dur)(n)*MUSTER_SECOND)
#define MS(n)           ((muster_dur)(n)*MUSTER_MILLISECOND)
#define TTL             SECONDS(16)
#define WAIT            MS(16160) /* of a voter: TTL, stretched by a drift of 1 % */
#define RENEW_EVERY     SECONDS(3)
#define RENEW_DEADLINE  SECONDS(10)
#define POLL_EVERY      MS(1100)
#define JITTER          MS(700)
#define CONFIRM_TIMEOUT SECONDS(5)
#define STOP_TIME       MS(130)
#define MARGIN          MS(1900)
#define USABLE          (TTL - MARGIN)

#define ATTEMPT     muster_attempt_with_length(0x77, TTL) /* of another member */
#define BARE_ATTEMPT 0x77 /* without a length */
#define OWN         ((struct muster_incarnation){0xa, 0xb})
#define OTHER       ((struct muster_incarnation){0xc, 0xd})
#define COUNT(a)    (sizeof(a) / sizeof((a)[0]))

enum { N1, N2, N3, N4, MEMBERS };
static const char *const member_names[] = {"n1", "n2", "n3", "n4"};
/* n4 has no vote. */
static const struct muster_place three_voters = {.count = 4, .voters = 3, .names = member_names};
/* n4 takes the place of n3. */
static const struct muster_place changing_voters = {.count = 4,
                                                    .voters = 4,
                                                    .names = member_names,
                                                    .generation = 2,
                                                    .joining = 1 << N4,
                                                    .leaving = 1 << N3};

/* The other contents of the store, beside `stored`. */
static struct muster_member_record member[MEMBERS];
static bool is_there[MEMBERS], has_settings[MEMBERS];
static uint64_t store_epoch;
/* Like the coordinator, the view keeps the last parsed record when the store has none. */
static struct muster_leader_record last_parsed;

/* ---- steps ---- */

static inline struct muster_effects *effects(void)
{
    out.count = out.used = 0;
    return &out;
}

static inline struct muster_lease_view view(void)
{
    struct muster_lease_view v = {.leader_text = span(),
                                  .epoch = store_epoch,
                                  .voter = member,
                                  .present = is_there,
                                  .has_settings = has_settings};
    v.has_leader = stored[0] && muster_leader_record_parse(&last_parsed, span()) == 0;
    v.leader = last_parsed;
    return v;
}

static inline void poll_at(muster_time t)
{
    const struct muster_lease_view v = view();
    now = t;
    muster_lease_polled(&l, now, &v, effects());
}

static inline void tick_at(muster_time t)
{
    now = t;
    muster_lease_tick(&l, now, effects());
}

static inline void step_down(enum muster_lost reason, muster_dur release_after)
{
    muster_lease_step_down(&l, now, reason, release_after, effects());
}

/* ---- the store ---- */

static inline void put_record(struct muster_leader_record r)
{
    struct muster_text t = muster_text_in(stored, sizeof stored);
    strcpy(r.id, muster_incarnation_equal(r.incarnation, OWN) ? "n1" : "n2");
    muster_leader_record_write(&r, &t);
    if (r.pair.epoch > store_epoch)
        store_epoch = r.pair.epoch;
}

static inline void put_own_record(struct muster_pair pair, uint64_t counter)
{
    put_record((struct muster_leader_record){.pair = pair, .counter = counter, .incarnation = OWN});
}

static inline void put_others_record(uint64_t epoch, uint64_t attempt, uint64_t counter)
{
    put_record((struct muster_leader_record){.pair = {epoch, attempt},
                                             .counter = counter,
                                             .incarnation = OTHER});
}

static inline void put_others_tombstone(uint64_t epoch, const char *successor)
{
    struct muster_leader_record r = {.released = true,
                                     .pair = {epoch, ATTEMPT},
                                     .incarnation = OTHER};
    strcpy(r.successor, successor);
    put_record(r);
}

static inline void lose_record(void)
{
    stored[0] = 0;
}

/* The record still begins as before, but is none any more. */
static inline void damage_record(void)
{
    strcat(stored, " x y");
}

/* ---- scripts ---- */

static inline void send_script(enum muster_lease_script script)
{
    assert_int_equal(l.script.wanted, script);
    muster_lease_script_sent(&l, now, effects());
}

static inline void execute_script(void)
{
    if (l.script.wanted == MUSTER_LEASE_ACQUIRE)
        put_own_record((struct muster_pair){(store_epoch > l.known ? store_epoch : l.known) + 1,
                                            l.pair.attempt},
                       0);
    else if (strcmp(stored, l.script.expected) == 0)
        strcpy(stored, l.script.written);
}

static inline void answer_script(void)
{
    muster_lease_script_done(&l, now, span(), effects());
}

static inline void lose_reply(void)
{
    muster_lease_script_failed(&l, now, true, effects());
}

static inline void refuse_script(void)
{
    muster_lease_script_failed(&l, now, false, effects());
}

static inline void complete_script(enum muster_lease_script script)
{
    send_script(script);
    execute_script();
    answer_script();
}

/* ---- the disk ---- */

static inline struct muster_voter_state end_write(enum muster_status status)
{
    assert_true(muster_lease_writes(&l));
    const struct muster_voter_state written = *muster_lease_to_write(&l);
    muster_lease_written(&l, now, status, effects());
    return written;
}

static inline struct muster_voter_state disk_takes(void)
{
    return end_write(MUSTER_STATUS_OK);
}

static inline void disk_refuses(void)
{
    end_write(MUSTER_STATUS_IOERROR);
}

/* ---- questions ---- */

static inline struct muster_member_record published(void)
{
    struct muster_member_record r = {0};
    muster_lease_publish(&l, &r);
    return r;
}

static inline const struct muster_effect *the_note(uint16_t note)
{
    assert_int_equal(notes(note), 1);
    uint32_t i = 0;
    while (out.at[i].note != note)
        i++;
    return &out.at[i];
}

/* The last step has made this note once, with these integers; those left out are 0. */
#define assert_note(note, ...)                                                                     \
    assert_memory_equal(the_note(note)->arg, ((const uint64_t[4]){__VA_ARGS__}),                   \
                        4 * sizeof(uint64_t))

/* True if a poll at `t` would lead to a campaign within `delay`. Changes nothing. */
static inline bool would_campaign_within(muster_time t, muster_dur delay)
{
    const struct muster_lease before = l;
    const muster_time then = now;
    poll_at(t);
    tick_at(t + delay);
    const bool campaigns = l.script.wanted == MUSTER_LEASE_ACQUIRE;
    l = before;
    now = then;
    return campaigns;
}

static inline bool would_campaign(muster_time t)
{
    return would_campaign_within(t, JITTER);
}

#define assert_may_campaign_from(t)                                                                \
    do {                                                                                           \
        assert_false(would_campaign((t)-1));                                                       \
        assert_true(would_campaign(t));                                                            \
    } while (0)

/* Time passes until `t`, which is exactly when the lease wants this script. */
static inline void expect_script_at(enum muster_lease_script script, muster_time t)
{
    assert_int_equal(muster_lease_deadline(&l), t);
    tick_at(t - 1);
    assert_int_equal(l.script.wanted, MUSTER_LEASE_NOTHING);
    tick_at(t);
    assert_int_equal(l.script.wanted, script);
}

/* ---- situations ---- */

/* n1 has joined at START and has no state yet. All members are there, and vote. */
static inline void start_blank(const struct muster_place *p, enum muster_lease_authority authority)
{
    muster_config_defaults(&config);
    config.authority = authority;
    config.lease_ttl = TTL;
    config.renew_every = RENEW_EVERY;
    config.renew_deadline = RENEW_DEADLINE;
    config.request_timeout = MS(900);
    config.poll_every = POLL_EVERY;
    config.jitter = JITTER;
    config.confirm_timeout = CONFIRM_TIMEOUT;
    config.stop_time = STOP_TIME;
    config.margin = MARGIN;
    config.max_clock_drift_ppm = 10000;
    muster_config_finish(&config);
    now = START;
    muster_lease_init(&l, &config, p, OWN, 9, now);
    l.active = true;
    l.others.longest = TTL;
    l.others.recent = UINT32_MAX;
    lose_record();
    store_epoch = 0;
    last_parsed = (struct muster_leader_record){0};
    for (uint32_t i = 0; i < MEMBERS; i++) {
        is_there[i] = has_settings[i] = true;
        member[i] = (struct muster_member_record){.state = MUSTER_MEMBER_ACTIVE,
                                                  .incarnation = {1, i},
                                                  .electorate = l.electorate.digest};
    }
}

/* The same with a state that promises nothing. The wait after the start has just ended. */
static inline void start(const struct muster_place *p, enum muster_lease_authority authority)
{
    start_blank(p, authority);
    muster_lease_restore(&l, &(struct muster_voter_state){0});
    now += WAIT;
}

static inline int under_voters(void **state)
{
    start(&three_voters, MUSTER_AUTHORITY_VOTERS);
    return 0;
}

static inline int under_store(void **state)
{
    start(&three_voters, MUSTER_AUTHORITY_STORE);
    return 0;
}

/* The acquire is on its way. Like the coordinator, this ticks once more before it sends. */
static inline void campaign(void)
{
    poll_at(now);
    if (l.script.wanted == MUSTER_LEASE_NOTHING)
        tick_at(now + JITTER);
    tick_at(now);
    send_script(MUSTER_LEASE_ACQUIRE);
}

/* n1 has the record, and has written its own promise or, under the store, the new epoch. */
static inline void acquire(void)
{
    campaign();
    execute_script();
    answer_script();
    disk_takes();
}

static inline void backs_us(uint32_t i, uint64_t echo)
{
    member[i].promise = l.pair;
    member[i].echo = echo;
}

/* n1 leads from now, by the promises of n1 and n2 or by the store. */
static inline void lead(void)
{
    acquire();
    if (!l.trusts_store)
        backs_us(N2, 0);
    poll_at(now);
    assert_true(muster_lease_leads(&l, now));
}

static inline int leading_by_voters(void **state)
{
    under_voters(state);
    lead();
    return 0;
}

static inline int leading_by_store(void **state)
{
    under_store(state);
    lead();
    return 0;
}

/* The next renewal is on its way. */
static inline void send_renewal(void)
{
    tick_at(muster_lease_deadline(&l));
    send_script(MUSTER_LEASE_RENEW);
}

/* n1 leaves its tombstone when that is due, and reads it. It plans no campaign yet. */
static inline void release(void)
{
    tick_at(muster_lease_deadline(&l));
    complete_script(MUSTER_LEASE_RELEASE);
    l.others.authority_differs = true;
    poll_at(now);
    l.others.authority_differs = false;
}

#endif
