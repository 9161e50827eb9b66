/* SPDX-License-Identifier: Apache-2.0 */
/* Guesses from the name of a call what it does. That only decides when its cells run. */
#ifndef MUSTER_SIM_FUZZ_MATRIX_CALL_EFFECTS_H
#define MUSTER_SIM_FUZZ_MATRIX_CALL_EFFECTS_H

enum call_effect {
    CALL_OPENS,         /* a step of a connection's handshake */
    CALL_MANAGES,       /* the session or the transaction, as a driver does by itself */
    CALL_READS,         /* or nothing is known about it */
    CALL_CHANGES_LATER, /* a statement, which takes effect at its COMMIT */
    CALL_CHANGES,
};

/* is_sql: the call goes to a server of PostgreSQL or MySQL. */
enum call_effect call_effect_of(const char *name, bool is_sql);
/* Whether the call shows that its server is one of those. */
bool call_starts_sql(const char *name);
/* Whether the name is only a range of sizes. */
bool call_is_anonymous(const char *name);

#endif
