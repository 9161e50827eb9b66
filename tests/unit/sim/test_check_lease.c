/* SPDX-License-Identifier: Apache-2.0 */
/* The properties that judge single rules of the lease, by records made by hand. */
#include "core/coordinator/redis_state.h"
#include "core/flat.h"
#include "core/records/work_mark.h"
#include "tests/lib/check_world.h"
#include "tests/lib/voter_state_file.h"

#define EFFECT_REQUEST (MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST)
#define EFFECT_DISK    (MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK)
#define SCRIPT(n)      ((uint64_t)(n) << 8 | MUSTER_ASK_SCRIPT)
#define POLL           (UINT64_C(1) << 8 | MUSTER_ASK_POLL)

static const struct muster_incarnation lives[MEMBERS] = {
    {MUSTER_WORK_MARK, 1}, {MUSTER_WORK_MARK, 2}, {MUSTER_WORK_MARK, 3}};

/* ---- the store ---- */

static void send(muster_time t, uint16_t p, uint64_t tag, struct muster_bytes argv)
{
    show((struct muster_record){
        .time = t, .process = p, .kind = EFFECT_REQUEST, .tag = tag, .data = argv});
}

static void answer(muster_time t, uint16_t p, uint64_t tag, const char *error)
{
    uint8_t room[64];
    struct muster_flat_writer flat = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&flat, error ? MUSTER_FLAT_ERROR : MUSTER_FLAT_BULK, error ? error : "H");
    show((struct muster_record){.time = t,
                                .clock = t,
                                .process = p,
                                .kind = MUSTER_IN_REPLY,
                                .tag = tag,
                                .data = muster_flat_written(&flat)});
}

/* A leader record of one of the members, as it stands in the store. */
static struct muster_bytes leader_record_at(char room[MUSTER_RECORD_MAX], uint32_t member,
                                            uint64_t attempt, uint64_t counter)
{
    static const char *const names[] = {"n1", "n2", "n3"};
    struct muster_leader_record r = {.pair = {7, attempt},
                                     .counter = counter,
                                     .incarnation = lives[member]};
    snprintf(r.id, sizeof r.id, "%s", names[member]);
    struct muster_text t = muster_text_in(room, MUSTER_RECORD_MAX);
    muster_leader_record_write(&r, &t);
    return muster_text_bytes(room);
}

static struct muster_bytes leader_record(char room[MUSTER_RECORD_MAX], uint32_t member,
                                         uint64_t attempt)
{
    return leader_record_at(room, member, attempt, 0);
}

/* What one member says of itself. */
struct said {
    uint64_t life, sequence, known;
};

/* A reading: the leader record, if there is one, and what the members say. */
static void read_store(muster_time t, uint16_t p, struct muster_bytes leader,
                       const struct said said[MEMBERS])
{
    uint8_t room[1024];
    struct muster_flat_writer flat = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&flat, 3 + MEMBERS);
    if (leader.size > 0)
        muster_flat_bytes(&flat, MUSTER_FLAT_BULK, leader.at, leader.size);
    else
        muster_flat_nil(&flat);
    muster_flat_nil(&flat);
    muster_flat_nil(&flat);
    for (uint32_t i = 0; i < MEMBERS; i++) {
        char text[MUSTER_RECORD_MAX];
        struct muster_member_record r = {.state = MUSTER_MEMBER_ACTIVE, .generation = 1};
        if (!said || said[i].life == 0) {
            muster_flat_nil(&flat);
            continue;
        }
        r.incarnation = (struct muster_incarnation){said[i].life, 1};
        r.sequence = said[i].sequence;
        r.known = said[i].known;
        struct muster_text record = muster_text_in(text, sizeof text);
        muster_member_record_write(&r, &record);
        muster_flat_text(&flat, MUSTER_FLAT_BULK, text);
    }
    assert_false(flat.full);
    show((struct muster_record){.time = t,
                                .clock = t,
                                .process = p,
                                .kind = MUSTER_IN_REPLY,
                                .tag = POLL,
                                .data = muster_flat_written(&flat)});
}

static void start(muster_time t, uint16_t p)
{
    show((struct muster_record){.time = t,
                                .clock = t,
                                .process = p,
                                .kind = MUSTER_IN_START,
                                .arg = {lives[p].high, lives[p].low}});
}

/* ---- leaders ---- */

TEST(a_lease_counts_from_a_sending)
{
    const struct muster_bytes nothing = {0};
    open_world(&muster_check_lease_from_sending);
    world.config.margin = S(1);
    send(S(1), 0, SCRIPT(1), nothing);
    answer(S(1), 0, SCRIPT(1), "NOSCRIPT"); /* the same goes out again, whole */
    ELECTED(S(2), 0, 7, 0xa, S(15));
    send(S(4), 0, SCRIPT(2), nothing);
    SEE(S(5), 0, NOTE(LEASE_EXTENDED), 7, 0xa, S(18), 1);
    holds();
    send(S(7), 0, SCRIPT(3), nothing);
    answer(S(8), 0, SCRIPT(3), "READONLY");
    SEE(S(9), 0, NOTE(LEASE_EXTENDED), 7, 0xa, S(21), 2);
    fires("n1 leads with epoch 7 3.000 s longer than a lease_ttl without its margin from its "
          "last sending that the store has not refused");
    open_world(&muster_check_lease_from_sending);
    world.config.wire = MUSTER_WIRE_ASTRA;
    ELECTED(S(2), 0, 0, 0, S(15));
    says_nothing();
}

/* The request that replaces a record. */
static void replace(muster_time t, uint16_t p, struct muster_bytes expected)
{
    uint8_t room[512];
    struct muster_flat_writer flat = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&flat, 7);
    muster_flat_text(&flat, MUSTER_FLAT_BULK, "EVALSHA");
    muster_flat_text(&flat, MUSTER_FLAT_BULK, "0");
    muster_flat_text(&flat, MUSTER_FLAT_BULK, "1");
    muster_flat_text(&flat, MUSTER_FLAT_BULK, "leader");
    muster_flat_bytes(&flat, MUSTER_FLAT_BULK, expected.at, expected.size);
    send(t, p, SCRIPT(1), muster_flat_written(&flat));
}

TEST(a_record_is_replaced_by_its_owner)
{
    char room[MUSTER_RECORD_MAX];
    open_world(&muster_check_own_record);
    start(S(1), 0);
    start(S(1), 1);
    replace(S(2), 0, leader_record(room, 0, 0xa));
    holds();
    replace(S(2), 1, leader_record(room, 0, 0xa));
    fires("n2 replaces the leader record of n1, which leads or campaigns with epoch 7");
}

static void flush(muster_time t)
{
    SEE(t, MUSTER_NOBODY, MUSTER_EVENT_STORE, MUSTER_STORE_FLUSHALL);
}

TEST(a_record_that_is_gone_is_not_renewed)
{
    open_world(&muster_check_own_record);
    world.config.authority = MUSTER_AUTHORITY_STORE;
    start(S(1), 0);
    SEE(S(2), 0, NOTE(ACQUIRED), 7, 0xa);
    flush(S(5));
    SEE(S(6), 0, NOTE(LEASE_EXTENDED), 7, 0xa, S(20)); /* sent when it still stood */
    holds();
    SEE(S(9), MUSTER_NOBODY, MUSTER_EVENT_STORE, MUSTER_STORE_RESTORE); /* and it is back */
    SEE(S(10), 0, NOTE(LEASE_EXTENDED), 7, 0xa, S(25));
    holds();
    flush(S(11));
    SEE(S(13), 0, NOTE(LEASE_EXTENDED), 7, 0xa, S(27));
    fires("n1 goes on with epoch 7 by a renewal that it sent 1.000 s after its record was "
          "flushed");
    open_world(&muster_check_own_record);
    world.config.authority = MUSTER_AUTHORITY_STORE;
    SEE(S(2), 0, NOTE(ACQUIRED), 7, 0xa);
    SEE(S(3), MUSTER_NOBODY, MUSTER_EVENT_STORE, MUSTER_STORE_FAILOVER);
    flush(S(4)); /* of two stores */
    SEE(S(9), 0, NOTE(LEASE_EXTENDED), 7, 0xa, S(23));
    SEE(S(9), MUSTER_NOBODY, MUSTER_EVENT_STORE, MUSTER_STORE_REJOIN);
    SEE(S(10), MUSTER_NOBODY, MUSTER_EVENT_STORE, MUSTER_STORE_ANSWER);
    flush(S(11)); /* refused, perhaps */
    SEE(S(14), 0, NOTE(LEASE_EXTENDED), 7, 0xa, S(28));
    says_nothing();
}

TEST(the_record_of_an_attempt_is_known_again)
{
    open_world(&muster_check_own_attempt);
    world.config.confirm_timeout = S(6);
    SEE(S(1), 0, NOTE(CAMPAIGN), 0, 0xa);
    SEE(S(8), 0, NOTE(ZOMBIE_RELEASED), 7, 0xa); /* too late */
    SEE(S(9), 0, NOTE(CAMPAIGN), 7, 0xb);
    SEE(S(10), 0, NOTE(ZOMBIE_RELEASED), 8, 0xa); /* of another attempt */
    holds();
    SEE(S(11), 0, NOTE(ZOMBIE_RELEASED), 9, 0xb);
    fires("n1 gives the record of epoch 9 back as if nobody stood for it, and has asked for it "
          "2.000 s ago");
    open_world(&muster_check_own_attempt);
    world.config.confirm_timeout = S(6);
    SEE(S(1), 0, NOTE(CAMPAIGN), 0, 0xa);
    SEE(S(2), 0, NOTE(DRAINING), 0);
    SEE(S(3), 0, NOTE(ZOMBIE_RELEASED), 7, 0xa);
    says_nothing();
}

TEST(attempt_in_use_is_not_released)
{
    open_world(&muster_check_own_attempt);
    SEE(S(1), 0, NOTE(CAMPAIGN), 0, 0xa);
    SEE(S(2), 0, NOTE(ACQUIRED), 7, 0xa);
    SEE(S(3), 0, NOTE(ATTEMPT_RELEASED), 7, 0xa);
    SEE(S(4), 0, NOTE(RELEASED), 7, 0xa);
    SEE(S(5), 0, NOTE(CAMPAIGN), 7, 0xb);
    SEE(S(6), 0, NOTE(ACQUIRED), 8, 0xb);
    SEE(S(7), 0, NOTE(RELEASED), 7, 0xa); /* said late */
    holds();
    SEE(S(8), 0, NOTE(RELEASED), 8, 0xb);
    fires("n1 has given the record of epoch 8 back, and goes on as if it had it");
}

TEST(a_record_that_nobody_stands_for_is_given_back)
{
    const struct muster_bytes nothing = {0};
    char room[MUSTER_RECORD_MAX];
    open_world(&muster_check_own_attempt);
    start(S(1), 0);
    for (uint32_t i = 0; i < 9; i++) /* of somebody else */
        read_store(S(2), 0, leader_record(room, 1, 0xa), NULL);
    SEE(S(3), 0, NOTE(CAMPAIGN), 0, 0xa);
    SEE(S(3), 0, NOTE(ACQUIRED), 7, 0xa);
    for (uint32_t i = 0; i < 9; i++) /* which it holds */
        read_store(S(4), 0, leader_record(room, 0, 0xa), NULL);
    holds();
    SEE(S(5), 0, NOTE(ATTEMPT_RELEASED), 7, 0xa);
    for (uint32_t i = 0; i < 5; i++)
        read_store(S(6), 0, leader_record(room, 0, 0xa), NULL);
    send(S(7), 0, SCRIPT(1), nothing); /* in vain */
    for (uint32_t i = 0; i < 5; i++)
        read_store(S(8), 0, leader_record(room, 0, 0xa), NULL);
    read_store(S(9), 0, leader_record(room, 0, 0xa), NULL); /* it may be about to */
    holds();
    read_store(S(10), 0, leader_record(room, 0, 0xa), NULL);
    fires("n1 has read 7 times that a record of its own stands in everybody's way, of attempt "
          "a, and does not give it back");
}

TEST(candidate_asks_above_every_epoch_that_it_has_read)
{
    const struct muster_bytes nobody = {0};
    open_world(&muster_check_campaign_above);
    SEE(S(1), 0, NOTE(CAMPAIGN), 0, 0xa); /* has read nothing */
    says_nothing();
    read_store(S(2), 0, nobody, (const struct said[MEMBERS]){{1, 1, 3}, {2, 1, 5}, {0}});
    read_store(S(2), 1, nobody, (const struct said[MEMBERS]){{1, 1, 3}, {2, 1, 5}, {3, 1, 9}});
    SEE(S(3), 0, NOTE(CAMPAIGN), 5, 0xa);
    holds();
    SEE(S(4), 1, NOTE(CAMPAIGN), 8, 0xb);
    fires("n2 campaigns for an epoch above 8, and has read that n3 knows of epoch 9");
}

/* ---- voters ---- */

/* A disk acknowledges a state, or a voter reads or writes it. */
static void show_voter_state(muster_time t, uint16_t kind, struct muster_voter_state slot)
{
    uint8_t file[VOTER_STATE_FILE_SIZE] = {0};
    put_voter_state(file, t / MUSTER_SECOND, &slot);
    struct muster_record r = {.time = t, .kind = kind, .data = {file, sizeof file}};
    if (kind == MUSTER_IN_DISK)
        r.arg[0] = MUSTER_DISK_READ;
    else if (kind == EFFECT_DISK)
        r.arg[0] = MUSTER_DISK_WRITE;
    show(r);
}

TEST(a_voter_waits_for_what_it_promised)
{
    open_world(&muster_check_voter_waits);
    world.config.max_clock_drift_ppm = 0;
    start(S(1), 0);
    start(S(1), 1);
    SEE(S(16), 0, NOTE(PROMISED), 1, 0xa);
    SEE(S(31), 0, NOTE(PROMISED), 2, 0xb);
    SEE(S(32), 2, NOTE(LEADER_LOST), 2, 0xb, MUSTER_LOST_SHUTDOWN);
    SEE(S(33), 0, NOTE(PROMISED), 3, 0xc); /* it was given back */
    SEE(S(34), 2, NOTE(CAMPAIGN), 3, 0xd);
    SEE(S(35), 2, NOTE(DRAINING), 0);
    SEE(S(48), 0, NOTE(PROMISED), 4, 0xd); /* over before it was durable */
    SEE(S(49), 0, NOTE(PROMISED), 5, 0xe);
    holds();
    start(S(50), 0); /* and reads a promise that it was never told of */
    SEE(S(50), 2, NOTE(RELEASED), 9, 0xf);
    show_voter_state(S(50), MUSTER_IN_DISK,
                     (struct muster_voter_state){.epoch = 9, .attempt = 0xf, .known = 9});
    SEE(S(51), 0, NOTE(PROMISED), 10, 0x19);
    holds();
    SEE(S(52), 2, NOTE(RELEASED), 9, 0xf); /* not what it promised */
    SEE(S(53), 0, NOTE(PROMISED), 6, 0x1a);
    fires("n1 promises epoch 6 2.000 s after its last promise, echo or start; a lease of 15.000 s "
          "may rest on what it promised before");
    world.violated = 0;
    SEE(S(60), 1, NOTE(VOTER_INITIALISED), 100);
    SEE(S(70), 1, NOTE(PROMISED), 101, 0x1b);
    fires(
        "n2 promises epoch 101 10.000 s after its last promise, echo or start; a lease of 15.000 s "
        "may rest on what it promised before");
}

TEST(a_voter_whose_clock_may_run_fast_waits_for_longer)
{
    open_world(&muster_check_voter_waits);
    world.config.max_clock_drift_ppm = 100000;
    start(S(1), 0);
    SEE(S(18), 0, NOTE(PROMISED), 1, 0xa);
    holds();
    SEE(S(34), 0, NOTE(PROMISED), 2, 0xb);
    fires("n1 promises epoch 2 16.000 s after its last promise, echo or start; a lease of "
          "16.500 s may rest on what it promised before");
}

/* A voter says which counter it has read of the pair that it promised. */
static void say_echo(muster_time t, uint16_t p, uint64_t attempt, uint64_t echo)
{
    uint8_t room[512];
    char text[MUSTER_RECORD_MAX];
    const struct muster_member_record r = {.state = MUSTER_MEMBER_ACTIVE,
                                           .incarnation = lives[p],
                                           .generation = 1,
                                           .promise = {7, attempt},
                                           .echo = echo,
                                           .known = 7};
    struct muster_text record = muster_text_in(text, sizeof text);
    muster_member_record_write(&r, &record);
    struct muster_flat_writer flat = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&flat, 3);
    muster_flat_text(&flat, MUSTER_FLAT_BULK, "SET");
    muster_flat_text(&flat, MUSTER_FLAT_BULK, "node:n1");
    muster_flat_text(&flat, MUSTER_FLAT_BULK, text);
    send(t, p, UINT64_C(1) << 8 | MUSTER_ASK_RECORD, muster_flat_written(&flat));
}

TEST(a_voter_waits_for_what_it_echoed)
{
    char room[MUSTER_RECORD_MAX];
    open_world(&muster_check_voter_waits);
    world.config.max_clock_drift_ppm = 0;
    start(S(1), 0);
    SEE(S(16), 0, NOTE(PROMISED), 7, 0xa);
    read_store(S(20), 0, leader_record_at(room, 1, 0xa, 3), NULL);
    say_echo(S(21), 0, 0xa, 3);
    read_store(S(30), 0, leader_record_at(room, 1, 0xa, 4), NULL); /* and says nothing of it */
    say_echo(S(31), 0, 0xa, 3);
    SEE(S(35), 0, NOTE(PROMISED), 8, 0xb);
    holds();
    read_store(S(40), 0, leader_record_at(room, 1, 0xb, 2), NULL);
    say_echo(S(49), 0, 0xb, 2);
    SEE(S(50), 0, NOTE(PROMISED), 9, 0xc);
    fires("n1 promises epoch 9 10.000 s after its last promise, echo or start; a lease of "
          "15.000 s may rest on what it promised before");
}

TEST(a_new_state_is_above_what_is_known)
{
    open_world(&muster_check_new_state_above);
    show_voter_state(S(1), EFFECT_DISK, (struct muster_voter_state){.disk_low = 1});
    show_voter_state(S(2), EFFECT_DISK, (struct muster_voter_state){.disk_low = 1, .known = 4});
    show_voter_state(S(3), MUSTER_IN_DISK, (struct muster_voter_state){.disk_low = 7, .known = 4});
    show_voter_state(S(3), EFFECT_DISK, (struct muster_voter_state){.disk_low = 7, .known = 5});
    show_voter_state(S(3), EFFECT_DISK,
                     (struct muster_voter_state){.disk_low = 2, .epoch = 9, .known = 9});
    holds();
    show_voter_state(S(4), EFFECT_DISK,
                     (struct muster_voter_state){.disk_low = 3, .epoch = 5, .known = 9});
    fires("n1 forms a new durable state that is free to promise from epoch 6 on, and knows that "
          "the cluster is at 9");
    open_world(&muster_check_new_state_above);
    world.config.authority = MUSTER_AUTHORITY_STORE;
    show_voter_state(S(1), EFFECT_DISK, (struct muster_voter_state){.disk_low = 1, .known = 4});
    says_nothing();
}

TEST(a_voter_finds_what_its_disk_acknowledged)
{
    const struct muster_voter_state four = {.epoch = 4, .attempt = 1, .known = 4};
    const struct muster_voter_state three = {.epoch = 3, .attempt = 1, .known = 3};
    open_world(&muster_check_state_kept);
    show_voter_state(S(1), MUSTER_EVENT_DURABLE, four);
    show_voter_state(S(1), MUSTER_IN_DISK, three); /* it does not know of it yet */
    says_nothing();
    SEE(S(1), 0, NOTE(PROMISED), 4, 1);
    show_voter_state(S(2), MUSTER_IN_DISK, four);
    holds();
    show_voter_state(S(3), MUSTER_IN_DISK, three);
    fires("n1 starts and finds a promise of epoch 3 on its disk, which had acknowledged one of "
          "4");
    world.violated = 0;
    SEE(S(4), 0, MUSTER_EVENT_CRASH, 2); /* with its disk */
    show_voter_state(S(5), MUSTER_IN_DISK, three);
    holds();
    show_voter_state(S(6), MUSTER_EVENT_DURABLE, four);
    SEE(S(7), 0, MUSTER_EVENT_DISK_FAULT, MUSTER_DISK_FAULT_ROT, 1);
    SEE(S(7), 0, NOTE(PROMISED), 4, 1);
    show_voter_state(S(8), MUSTER_IN_DISK, three);
    holds();
}

TEST(an_electorate_does_not_come_back)
{
    open_world(&muster_check_electorate_kept);
    show_voter_state(S(1), MUSTER_EVENT_DURABLE, (struct muster_voter_state){.generation = 1});
    show_voter_state(S(2), MUSTER_EVENT_DURABLE, (struct muster_voter_state){.generation = 2});
    show_voter_state(S(3), MUSTER_EVENT_DURABLE, (struct muster_voter_state){.generation = 2});
    holds();
    show_voter_state(S(4), MUSTER_EVENT_DURABLE, (struct muster_voter_state){.generation = 1});
    fires("the disk of n1 goes back to electorate 1, after it has voted in electorate 2");
}

/* A voter writes its promise. */
static void write_promise(muster_time t, uint16_t p, uint64_t epoch)
{
    uint8_t file[VOTER_STATE_FILE_SIZE];
    const struct muster_voter_state slot = {.epoch = epoch, .known = epoch};
    put_voter_state(file, 2, &slot);
    show_data(t, p, EFFECT_DISK, MUSTER_DISK_WRITE, MUSTER_VOTER_STATE_FILE,
              (struct muster_bytes){file, MUSTER_VOTER_STATE_PLACE});
}

TEST(voter_that_has_left_votes_no_more)
{
    open_world(&muster_check_electorate_kept);
    world.scenario.place[0].leaving = 4; /* n3 */
    write_promise(S(1), 2, 7);
    SEE(S(2), 0, NOTE(ELECTORATE_SETTLED), 2, 0xd);
    write_promise(S(3), 0, 8);
    says_nothing();
    SEE(S(4), 2, NOTE(ELECTORATE_SETTLED), 2, 0xd);
    SEE(S(5), 2, EFFECT_DISK, MUSTER_DISK_APPEND, 1);
    write_promise(S(5), 2, 7); /* it takes the new electorate to its disk */
    holds();
    write_promise(S(6), 2, 8);
    fires("n3 promises epoch 8, though it knows that it has left the electorate");
}

static void ask_for_new_state(muster_time t, uint16_t p)
{
    show((struct muster_record){.time = t,
                                .clock = t,
                                .process = p,
                                .kind = MUSTER_IN_COMMAND,
                                .arg = {MUSTER_VERB_VOTER_INIT}});
}

TEST(a_new_state_needs_a_majority_of_the_others)
{
    const struct muster_bytes nobody = {0};
    open_world(&muster_check_init_informed);
    start(S(1), 2);
    ask_for_new_state(S(2), 2); /* what it hears counts from 16 s on */
    for (uint64_t i = 1; i <= 3; i++)
        read_store(S(16 + i), 2, nobody, (const struct said[MEMBERS]){{1, i, 1}, {2, i, 1}, {0}});
    SEE(S(20), 2, NOTE(VOTER_INITIALISED), 9);
    holds();
    ask_for_new_state(S(21), 2);
    for (uint64_t i = 1; i <= 4; i++) /* n2 lives twice, and says two things in each life */
        read_store(S(21 + i), 2, nobody,
                   (const struct said[MEMBERS]){{1, i, 1}, {2 + i / 3, i, 1}, {0}});
    SEE(S(26), 2, NOTE(VOTER_INITIALISED), 9);
    fires("n3 has formed a new state, free to promise from epoch 10 on, and has heard 1 of 2 "
          "other voters since it was asked to");
}

TEST(what_a_voter_heard_after_a_refused_order_does_not_count_for_the_next)
{
    const struct muster_bytes nobody = {NULL, 0};
    open_world(&muster_check_init_informed);
    start(S(1), 2);
    ask_for_new_state(S(2), 2);
    SEE(S(2), 2, NOTE(VOTER_INIT_REFUSED), 0);
    for (uint64_t i = 1; i <= 3; i++)
        read_store(S(16 + i), 2, nobody, (const struct said[MEMBERS]){{1, i, 1}, {2, i, 1}, {0}});
    ask_for_new_state(S(21), 2);
    SEE(S(22), 2, NOTE(VOTER_INITIALISED), 9);
    fires("n3 has formed a new state, free to promise from epoch 10 on, and has heard 0 of 2 "
          "other voters since it was asked to");
}

/* ---- twins ---- */

TEST(two_of_one_name_do_not_both_work)
{
    open_world(&muster_check_twins_part);
    world.scenario.members = 2; /* the places of this world all have index 0 */
    SEE(S(1), 0, NOTE(JOINED), 0);
    SEE(S(2), 1, MUSTER_EVENT_RESTART, 1);
    SEE(S(9), 1, NOTE(JOINED), 0);
    finish(S(20)); /* too early to say */
    says_nothing();
    finish(S(30));
    fires("two processes work as n1, the one since 0.000 s and the other since 2.000 s");
    world.violated = 0;
    SEE(S(31), 1, NOTE(DUPLICATE_ID), 1, 1);
    finish(S(60));
    holds();
}
