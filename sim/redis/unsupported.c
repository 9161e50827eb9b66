/* SPDX-License-Identifier: Apache-2.0 */
/* Commands that only real servers have: see unsupported.h. */
#include "sim/redis/unsupported.h"

/* Glob patterns, each followed by a space: Redis 8.8, its common modules, and Valkey 9.1. */
static const char patterns[] =
    "*|help acl|cat acl|deluser acl|dryrun acl|genpass acl|getuser acl|load acl|log acl|save "
    "acl|setuser arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems "
    "arlen armget armset arnext arop arring arscan arseek arset bf.* bitfield bitfield_ro "
    "client|caching client|capa client|import-source client|no-touch client|pause client|tracking "
    "client|trackinginfo client|unpause clusterscan cluster|*migrat* cluster|*slot* "
    "cluster|myshardid commandlog command|docs command|getkeys command|getkeysandflags debug dump "
    "failover fcall fcall_ro ft.* function geo* hexpire hexpireat hexpiretime hgetdel hgetex "
    "hotkeys hpersist hpexpire hpexpireat hpexpiretime hpttl hsetex httl increx json.* "
    "latency|doctor latency|graph latency|histogram lcs lolwut memory|doctor memory|malloc-stats "
    "memory|stats memory|usage migrate module monitor msetex pf* psync replconf replicaof restore "
    "restore-asking script|debug script|show sentinel slaveof sort sort_ro swapdb sync trimslots "
    "ts.* vadd vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vrange vrem vsetattr "
    "vsim xackdel xcfgset xdelex xidmprecord xnack ";

bool muster_is_unsupported(const struct muster_call *c)
{
    uint8_t name[64];
    size_t size = 0;
    for (uint32_t i = 0; i < (c->command ? 2U : 1U); i++) {
        if (c->argv[i].size >= sizeof name - size)
            return false;
        for (size_t k = 0; k < c->argv[i].size; k++)
            name[size++] = muster_lower_case(c->argv[i].at[k]);
        name[size++] = '|';
    }
    for (const char *at = patterns; *at;) {
        const struct muster_bytes pattern = {(const uint8_t *)at, strcspn(at, " ")};
        if (muster_glob(pattern, (struct muster_bytes){name, size - 1}))
            return true;
        at += pattern.size + 1;
    }
    return false;
}
