/* SPDX-License-Identifier: Apache-2.0 */
/* See native_python.h. */
#include "sim/hosts/native/native_python.h"

#include "sim/runner/external_tool.h"

#include <string.h>

static const char loader[] = {
#include <sitecustomize.inc>
};

static void write_module(struct native_node *n, const char *directory, const char *name,
                         const char *source, struct muster_memory *m)
{
    const char *path = muster_tool_format(m, "%s/%s.py", directory, name);
    const int error =
        muster_supervisor_write_file((int)n->index, path, source, strlen(source), true);
    if (error)
        native_fail(n, "cannot write '%s' on %s: %s", path, n->name, strerror(error));
}

void native_python_hook(struct native_node *n, struct service_environment *e, const char *name,
                        const char *source)
{
    /* /dev/shm is not on the disk, so disk faults spare it. */
    const char *directory = n->has_private_root ? "/dev/shm/.muster-python"
                                                : MUSTER_SUPERVISOR_DIRECTORY "/.muster-python";
    const char *path = service_environment_get(e, "PYTHONPATH");
    write_module(n, directory, name, source, &e->memory);
    write_module(n, directory, "sitecustomize", loader, &e->memory);
    if (!path || !path[0])
        service_environment_set(e, "PYTHONPATH", directory);
    else if (!strstr(path, directory))
        service_environment_set(e, "PYTHONPATH",
                                muster_tool_format(&e->memory, "%s:%s", directory, path));
}
