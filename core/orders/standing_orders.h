/* SPDX-License-Identifier: Apache-2.0 */
/* Orders: what operators have commanded, for the whole cluster (R16). The phase, the dry run, the
 * pause and the acknowledgement of a storm all follow the rules below. node/order_exchange.h
 * carries them between the members, and orders_file.h keeps them on each disk.
 *
 * An order has a version and a set of values. A higher version replaces a lower one. Equal versions
 * join their values, and the restrictions of all values apply. A version is held once a majority
 * of the voters has stored it or a later one, and a member creates the next version only from a
 * held one. A command goes through these stages at the member that got it:
 *
 *   ASKED    Its value applies at once, in the next version if the present one is held. If another
 *            member's order replaces it, the member adds the value again, because that order may be
 *            the older one.
 *   RAISED   A majority has shown, after the command, that it stores exactly this member's order.
 *            The member has then raised the version once more.
 *   SETTLED  A majority stores that version, too. The command is confirmed when the member's own
 *            disk no longer lists it as open.
 *
 * No older command replaces a confirmed one, whatever the store loses or restores. When the command
 * was given, no version was more than one above a held one. The first majority includes a voter
 * that had the highest held version, so the raised version is at least as high as all of them. An
 * older command that surfaces later can therefore only add its value.
 *
 * A member may get a command just before it learns that its version is held, and then sees the old
 * values again. So the raise drops the values that the member had when it got the command, if that
 * was at most `concurrent` ago. Commands that close together have no defined order. */
#ifndef MUSTER_CORE_ORDERS_STANDING_ORDERS_H
#define MUSTER_CORE_ORDERS_STANDING_ORDERS_H

#include "core/base/text.h"
#include "core/config.h"

enum muster_order_kind {
    MUSTER_ORDER_PHASE,   /* names of phases */
    MUSTER_ORDER_DRY_RUN, /* "on", "off" */
    MUSTER_ORDER_PAUSE,   /* "<epoch>.<count>" (records/pause.h) */
    MUSTER_ORDER_STORM,   /* "blocks", or the number of healthy members that is acknowledged */
    MUSTER_ORDER_KINDS,
};

/* The first version that members share. A lower one is an epoch, with which an earlier release has
 * dated a dry run of this member. */
#define MUSTER_ORDER_FIRST UINT64_C(1000000000000000)

#define MUSTER_ORDER_VALUES_MAX 16
#define MUSTER_ORDER_VALUE_MAX  40 /* bytes of one value */
/* Bytes of all values of the phase, and of another kind. More become the single value "*", which
 * no config knows, so it restricts as much as any value can. */
#define MUSTER_ORDER_PHASES_ROOM (MUSTER_ORDER_VALUES_MAX * (MUSTER_NAME_MAX + 1))
#define MUSTER_ORDER_OTHER_ROOM  64

struct muster_standing_order {
    uint64_t version;
    char values[MUSTER_ORDER_PHASES_ROOM + 1]; /* sorted, each after a blank; empty: none */
};

enum muster_order_stage {
    MUSTER_ORDER_NONE,
    MUSTER_ORDER_ASKED,
    MUSTER_ORDER_RAISED,
    MUSTER_ORDER_SETTLED,
};

/* The last command of one kind that this member got. */
struct muster_own_order {
    enum muster_order_stage stage;
    char value[MUSTER_ORDER_VALUE_MAX + 1];
    muster_time at;                          /* lease clock; 0: in an earlier life */
    char seen[MUSTER_ORDER_PHASES_ROOM + 1]; /* the values that it replaced */
};

/* All 0: nothing was commanded, and the disk has not been read. */
struct muster_orders {
    struct muster_standing_order of[MUSTER_ORDER_KINDS];
    struct muster_own_order own[MUSTER_ORDER_KINDS];
    uint32_t held;      /* a bit for each kind whose version is known to be held */
    uint32_t confirmed; /* a bit for each kind whose command was confirmed; its reader clears it */
    uint64_t commands;  /* how many this member got in this life */
    uint64_t changes;   /* how often `of` has changed */
    uint64_t edits;     /* how often anything has changed that the disk keeps */
    uint64_t kept;      /* `edits` of what the disk has */
    bool is_read;       /* the disk has answered */
    bool is_awaited;    /* the member has just started, and has not heard the others yet */
    bool is_lost;       /* the disk is unreadable, so anything may have been commanded */
};

/* Whether a list of values has this one. */
bool muster_values_have(const char *values, struct muster_bytes value);

static inline bool muster_orders_have(const struct muster_orders *o, enum muster_order_kind kind,
                                      const char *value)
{
    return muster_values_have(o->of[kind].values, muster_text_bytes(value));
}

/* Whether the member got a command of this kind that a majority does not store yet. */
static inline bool muster_orders_is_open(const struct muster_orders *o, enum muster_order_kind kind)
{
    return o->own[kind].stage == MUSTER_ORDER_ASKED || o->own[kind].stage == MUSTER_ORDER_RAISED;
}

/* This member gets a command. value: one word of at most MUSTER_ORDER_VALUE_MAX bytes. */
void muster_orders_give(struct muster_orders *o, enum muster_order_kind kind, const char *value,
                        muster_time now);
/* The same for a command that adds its value, and replaces none. */
void muster_orders_give_besides(struct muster_orders *o, enum muster_order_kind kind,
                                const char *value);
/* Stop following the open command. Its value stays until another one replaces it. */
void muster_orders_abandon(struct muster_orders *o, enum muster_order_kind kind);

/* Join the own order with one of another member, of the ledger or of the disk. values: any words,
 * in any order. */
void muster_orders_join(struct muster_orders *o, enum muster_order_kind kind, uint64_t version,
                        struct muster_bytes values);
/* A majority has shown since the open command that it stores exactly the present order: go on to
 * the next stage. */
void muster_orders_agree(struct muster_orders *o, enum muster_order_kind kind, muster_time now,
                         muster_dur concurrent);
/* The disk has everything: confirm the commands that are settled. */
void muster_orders_kept(struct muster_orders *o);
/* The lost orders are known again, or an operator has overruled them. */
void muster_orders_found(struct muster_orders *o);

#endif
