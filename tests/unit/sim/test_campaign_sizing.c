/* SPDX-License-Identifier: Apache-2.0 */
/* What a campaign derives from its machine and from the cost of its baseline. */
#include "sim/os/host_capacity.h"
#include "sim/campaign/run_profile.h"
#include "tests/lib/scratch.h"

static void put(const char *name, const char *text)
{
    char parent[128];
    for (const char *slash = strchr(name, '/'); slash; slash = strchr(slash + 1, '/')) {
        (void)snprintf(parent, sizeof parent, "%.*s", (int)(slash - name), name);
        (void)mkdir(scratch_path(parent), 0777);
    }
    scratch_write(name, text, strlen(text));
}

static int machine(void **state)
{
    (void)state;
    assert_int_equal(scratch_make(), 0);
    put("proc/meminfo", "MemTotal:  64 kB\nMemFree:  1 kB\nMemAvailable:   8 kB\n");
    return 0;
}

static void expect_capacity(uint32_t processors, uint64_t memory)
{
    const struct muster_host_capacity limited = muster_host_capacity(scratch);
    assert_int_equal(scratch_remove(), 0);
    assert_int_equal(limited.memory, memory);
    assert_int_equal(limited.processors,
                     muster_time_min(processors, muster_host_capacity(scratch).processors));
}

TEST_AFTER(machine, limits_of_a_parent_cgroup_apply)
{
    put("proc/self/cgroup", "0::/job/step\n");
    put("sys/fs/cgroup/job/step/cpu.max", "max 100000\n");
    put("sys/fs/cgroup/job/step/memory.max", "max\n");
    put("sys/fs/cgroup/job/cpu.max", "50000 100000\n");
    put("sys/fs/cgroup/job/memory.max", "4096\n");
    expect_capacity(1, 4096);
}

TEST_AFTER(machine, a_quota_is_rounded_up)
{
    put("proc/self/cgroup", "0::/\n");
    put("sys/fs/cgroup/cpu.max", "150000 100000\n");
    expect_capacity(2, 8192);
}

TEST_AFTER(machine, a_container_under_cgroup_v1_has_its_limits_at_the_top)
{
    put("proc/self/cgroup", "nonsense\n5:memory:/docker/1\n3:cpu,cpuacct:/docker/1\n");
    put("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "100000\n");
    put("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000\n");
    put("sys/fs/cgroup/memory/memory.limit_in_bytes", "1024\n");
    expect_capacity(1, 1024);
}

TEST(the_early_snapshot_follows_the_expensive_part)
{
    static struct muster_run_profile p;
    for (uint32_t i = 0; i < MUSTER_PROFILE_STEPS; i++)
        p.spent[i] = i < 4 ? i * MUSTER_MILLISECOND : MUSTER_SECOND;
    assert_int_equal(muster_run_profile_best_snapshot(&p, 0, 6 * MUSTER_SECOND),
                     16 * MUSTER_MILLISECOND);
    assert_int_equal(muster_run_profile_best_snapshot(&p, MUSTER_SECOND, 6 * MUSTER_SECOND),
                     MUSTER_SECOND);
}
