/* SPDX-License-Identifier: Apache-2.0 */
/* SCM_RIGHTS. While a descriptor travels in a virtual socket, the supervisor holds the real one.
 * It gets and returns that through the courier, a real socket pair that is otherwise empty. */
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

struct sv_rights {
    LIST_ENTRY(sv_rights) in_node;
    size_t count;
    struct {
        int real;
        struct sv_file *file;
    } list[RIGHTS_MAX];
};

/* A message with one descriptor and no data. */
struct parcel {
    struct msghdr message;
    struct {
        size_t size;
        int level, type, fd;
    } control;
};

static struct parcel *pack(int fd, bool is_for_program)
{
    struct parcel *p = (struct parcel *)sv.shared->buffer;
    *p = (struct parcel){.control = {CMSG_LEN(sizeof fd), SOL_SOCKET, SCM_RIGHTS, fd}};
    p->message.msg_control = is_for_program ? (void *)IN_PROGRAM(&p->control) : &p->control;
    p->message.msg_controllen = sizeof p->control;
    return p;
}

long sv_parcel_send(int fd)
{
    return sendmsg(sv.courier[0], &pack(fd, false)->message, 0) < 0 ? -errno : 0;
}

long sv_parcel_receive(void)
{
    struct parcel *p = pack(-ETOOMANYREFS, false);
    return recvmsg(sv.courier[0], &p->message, MSG_CMSG_CLOEXEC) < 0 ? -errno : p->control.fd;
}

uint64_t sv_parcel_for_program(int fd)
{
    return IN_PROGRAM(pack(fd, true));
}

int sv_parcel_content(void)
{
    return ((const struct parcel *)sv.shared->buffer)->control.fd;
}

long sv_give_descriptor(struct sv_thread *t, int fd, bool closes_on_exec)
{
    if (sv_parcel_send(fd) < 0)
        return -errno;
    KERNEL(t, recvmsg, COURIER_FD, sv_parcel_for_program(-EMFILE),
           closes_on_exec ? MSG_CMSG_CLOEXEC : 0);
    return sv_parcel_content();
}

static long take_descriptor(struct sv_thread *t, int fd)
{
    const long result = KERNEL(t, sendmsg, COURIER_FD, sv_parcel_for_program(fd));
    return result < 0 ? result : sv_parcel_receive();
}

void sv_rights_free(struct sv_rights *rights)
{
    for (size_t i = 0; rights && i < rights->count; i++) {
        close(rights->list[i].real);
        sv_file_release(rights->list[i].file);
        sv_locks_changed();
    }
    if (rights)
        LIST_REMOVE(rights, in_node);
    sv_free(rights);
}

void sv_rights_visit(const struct sv_node *n, void (*visit)(void *cookie, int fd), void *cookie)
{
    const struct sv_rights *rights;
    LIST_FOREACH (rights, &n->rights, in_node)
        for (size_t i = 0; i < rights->count; i++)
            if (!rights->list[i].file)
                visit(cookie, rights->list[i].real);
}

struct sv_rights *sv_rights_take(struct sv_thread *t, const int *fds, size_t count)
{
    struct sv_rights *rights = sv_alloc(sizeof *rights);
    LIST_INSERT_HEAD(&t->node->rights, rights, in_node);
    for (size_t i = 0; i < count; i++) {
        const long real = take_descriptor(t, fds[i]);
        struct sv_file *f = sv_file_of(t, fds[i]);
        if (real < 0) {
            sv_rights_free(rights);
            sv_reject((int)-real);
        }
        if (f)
            f->references++;
        rights->list[i].real = (int)real;
        rights->list[i].file = f;
        rights->count++;
    }
    return rights;
}

bool sv_rights_give(struct sv_thread *t, const struct sv_rights *rights, bool closes_on_exec,
                    int fds[RIGHTS_MAX], size_t *count)
{
    size_t given = 0;
    for (; given < MIN(rights->count, *count); given++) {
        fds[given] = (int)sv_give_descriptor(t, rights->list[given].real, closes_on_exec);
        if (fds[given] < 0)
            break;
        sv_install(t->process, fds[given], rights->list[given].file);
    }
    *count = given;
    return given == rights->count;
}
