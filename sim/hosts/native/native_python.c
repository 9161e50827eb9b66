/* SPDX-License-Identifier: Apache-2.0 */
/* See native_python.h. */
#include "sim/hosts/native/native_python.h"

#include "sim/os/external_tool.h"

#include <string.h>

static const char loader[] = {
#embed "sim/hosts/native/python/sitecustomize.py" suffix(, 0)
};

const char *native_write_hook(struct native_node *n, const char *file, const char *source)
{
    /* /dev/shm is not on the disk, so disk faults spare it. */
    const char *directory = n->has_private_root ? "/dev/shm/.muster-python"
                                                : MUSTER_SUPERVISOR_DIRECTORY "/.muster-python";
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", directory, file);
    const int error =
        muster_supervisor_write_file((int)n->index, path, source, strlen(source), true);
    if (error)
        native_fail(n, "cannot write '%s' on %s: %s", path, n->name, strerror(error));
    return directory;
}

const char *native_python_install(struct native_node *n, const char *name, const char *source)
{
    char file[NAME_MAX];
    (void)snprintf(file, sizeof file, "%s.py", name);
    (void)native_write_hook(n, file, source);
    return native_write_hook(n, "sitecustomize.py", loader);
}

void native_python_hook(struct native_node *n, struct service_environment *e, const char *name,
                        const char *source)
{
    const char *directory = native_python_install(n, name, source);
    const char *path = service_environment_get(e, "PYTHONPATH");
    if (!path || !path[0])
        service_environment_set(e, "PYTHONPATH", directory);
    else if (!strstr(path, directory))
        service_environment_set(e, "PYTHONPATH",
                                muster_tool_format(&e->memory, "%s:%s", directory, path));
}
