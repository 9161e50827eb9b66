/* SPDX-License-Identifier: Apache-2.0 */
/* `leads: {key: …}`: the leader is the member that has written the present value of a key. Members
 * must write different values, such as their names or random tokens. */
#include "sim/hosts/real/service_state.h"

#include "sim/hosts/command/redis_commands.h"
#include "sim/hosts/real/playable.h"

static bool has_word(struct muster_bytes command, struct muster_bytes word)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(command);
    while (muster_flat_next(&r, &v) == 0)
        if (v.type == MUSTER_FLAT_BULK && v.bytes.size == word.size &&
            memcmp(v.bytes.at, word.at, word.size) == 0)
            return true;
    return false;
}

void service_key_on_command(struct service_member *m, struct muster_bytes command)
{
    const char *key = service_config_of(m->service->run->scenario)->leads.key;
    if (!key || !has_word(command, muster_text_bytes(key)))
        return;
    m->last_key_command = m->key_commands.used;
    muster_buffer_append(&m->key_commands, command.at, command.size);
}

/* Redis may not have executed the last one yet. */
static void forget_earlier_commands(struct service_member *m)
{
    if (m->last_key_command == 0)
        return;
    m->key_commands.used -= m->last_key_command;
    memmove(m->key_commands.at, m->key_commands.at + m->last_key_command, m->key_commands.used);
    m->last_key_command = 0;
}

/* Empty if the key is missing or no string, or if Redis is down. */
static struct muster_bytes read_key(struct real_run *run, const char *key)
{
    struct muster_flat_value v;
    const uint32_t master = muster_outside_store(run->world, 0).master;
    if (!muster_outside_store(run->world, master).up)
        return (struct muster_bytes){0};
    struct muster_flat_reader r =
        muster_flat_reader_of(run->store_kind->ask(run->store, master, WORDS("GET", key)));
    if (muster_flat_next(&r, &v) != 0 || v.type != MUSTER_FLAT_BULK)
        return (struct muster_bytes){0};
    const size_t kept = traffic_kept_size(run->scenario);
    v.bytes.size = v.bytes.size < kept ? v.bytes.size : kept;
    return v.bytes;
}

/* Whether a member has sent the value in its present life, or the value is its name. */
static bool may_own(const struct service_member *m, struct muster_bytes value)
{
    const struct real_run *run = m->service->run;
    const struct muster_bytes commands = {m->key_commands.at, m->key_commands.used};
    return value.size > 0 && commands.size > 0 &&
           (has_word(commands, value) || muster_text_equal(value, run->scenario->names[m->index]));
}

muster_time service_key_tend(struct service *s)
{
    struct real_run *run = s->run;
    const char *key = service_config_of(run->scenario)->leads.key;
    const muster_time now = run_now(run);
    if (!key || now < s->key.next)
        return key ? s->key.next : MUSTER_NEVER;
    s->key.next = now + SERVICE_POLL_EVERY * run->speed;
    const struct muster_bytes value = read_key(run, key);
    const bool is_same = value.size > 0 && value.size == s->key.value.used &&
                         memcmp(value.at, s->key.value.at, value.size) == 0;
    s->key.value.used = 0;
    if (value.size > 0)
        muster_buffer_append(&s->key.value, value.at, value.size);
    bool has_owner = false;
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        if (!is_same)
            leader_set(&s->leaders, p, false, 0);
        has_owner = has_owner || s->leaders.node[p].leads;
    }
    uint32_t owners = 0, owner = 0;
    for (uint32_t p = 0; !has_owner && p < run->scenario->members; p++) {
        if (may_own(&s->member[p], value)) {
            owners++;
            owner = p;
        }
    }
    for (uint32_t p = 0; p < run->scenario->members; p++)
        forget_earlier_commands(&s->member[p]);
    if (owners == 1)
        leader_set(&s->leaders, owner, true, 0);
    return s->key.next;
}
