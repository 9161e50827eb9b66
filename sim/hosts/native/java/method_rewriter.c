/* SPDX-License-Identifier: Apache-2.0 */
/* The code of one method, and the tables that refer to its offsets: see class_rewriter.h. */
#include "sim/hosts/native/java/class_inside.h"

#include "sim/supervisor/hook_protocol.h"

#include <stdio.h>
#include <string.h>

#define PROBE_BYTES 8     /* a multiple of four keeps the padding of switches */
#define PROBE_STACK 2     /* slots */
#define CODE_MAX    32767 /* so that every jump still fits */
#define CODE_OFFSET 14    /* in its attribute */
#define BAD_CODE    "a method has invalid code"

enum opcode {
    BIPUSH = 16, SIPUSH, LDC, LDC_W, LDC2_W, ILOAD, ALOAD = 25, ISTORE = 54, ASTORE = 58,
    IASTORE = 79, SASTORE = 86, IINC = 132, IFEQ = 153, JSR = 168, RET, TABLESWITCH, LOOKUPSWITCH,
    GETSTATIC = 178, PUTSTATIC, PUTFIELD = 181, INVOKEVIRTUAL, INVOKESPECIAL, INVOKESTATIC,
    INVOKEINTERFACE, INVOKEDYNAMIC, NEW, NEWARRAY, ANEWARRAY, CHECKCAST = 192, INSTANCEOF,
    MONITORENTER, WIDE = 196, MULTIANEWARRAY, IFNULL, IFNONNULL, GOTO_W, JSR_W,
};
enum { SAME_ONE_ITEM = 64, SHORT_FRAMES = 128, ONE_ITEM = 247, SAME = 251, FULL_FRAME = 255 };
enum { TYPE_OBJECT = 7, TYPE_UNINITIALIZED };

/* ---- instructions ---- */

static uint64_t unchecked_size(struct rewriter *r, size_t code, uint32_t at)
{
    static const uint8_t ranges[][3] = {
        {BIPUSH, BIPUSH, 2},        {SIPUSH, SIPUSH, 3},     {LDC, LDC, 2},
        {LDC_W, LDC2_W, 3},         {ILOAD, ALOAD, 2},       {ISTORE, ASTORE, 2},
        {IINC, IINC, 3},            {IFEQ, JSR, 3},          {RET, RET, 2},
        {GETSTATIC, INVOKESTATIC, 3}, {INVOKEINTERFACE, INVOKEDYNAMIC, 5},
        {NEW, NEW, 3},              {NEWARRAY, NEWARRAY, 2}, {ANEWARRAY, ANEWARRAY, 3},
        {CHECKCAST, INSTANCEOF, 3}, {WIDE, MULTIANEWARRAY, 4},
        {IFNULL, IFNONNULL, 3},     {GOTO_W, JSR_W, 5},
    };
    const uint32_t op = class_peek(r, code + at, 1), head = 4 - at % 4;
    const size_t table = code + at + head;
    if (op == TABLESWITCH)
        return head + 16 +
               UINT64_C(4) * (class_peek(r, table + 8, 4) - class_peek(r, table + 4, 4));
    if (op == LOOKUPSWITCH)
        return head + 8 + UINT64_C(8) * class_peek(r, table + 4, 4);
    if (op == WIDE && class_peek(r, code + at + 1, 1) == IINC)
        return 6;
    for (size_t i = 0; i < sizeof ranges / sizeof *ranges && op >= ranges[i][0]; i++)
        if (op <= ranges[i][1])
            return ranges[i][2];
    return op > JSR_W ? UINT64_MAX : 1;
}

static uint32_t size_of(struct rewriter *r, size_t code, uint32_t at)
{
    const uint64_t size = unchecked_size(r, code, at);
    if (size > r->code_size - at)
        r->error = BAD_CODE;
    return r->error ? r->code_size - at : (uint32_t)size;
}

/* Where a thread can act on what it has read earlier. Constructors share nothing yet. */
static bool is_place(uint32_t op)
{
    return (op >= IASTORE && op <= SASTORE) || op == PUTSTATIC || op == MONITORENTER ||
           (op >= PUTFIELD && op <= INVOKEINTERFACE && op != INVOKESPECIAL);
}

static uint32_t checked(struct rewriter *r, uint32_t offset)
{
    if (offset > r->code_size)
        r->error = BAD_CODE;
    return r->error ? 0 : offset;
}

/* ---- planning ---- */

static void read_lines(struct rewriter *r, size_t list)
{
    size_t at = list + 2;
    memset(r->line, 0, (r->code_size + 1) * sizeof *r->line);
    for (uint32_t left = class_peek(r, list, 2); left > 0 && !r->error; left--) {
        const uint32_t rows =
            class_is_named(r, at, "LineNumberTable") ? class_peek(r, at + 6, 2) : 0;
        for (size_t row = at + 8; row < at + 8 + 4 * (size_t)rows && !r->error; row += 4)
            r->line[checked(r, class_peek(r, row, 2))] = (uint16_t)class_peek(r, row + 2, 2);
        if (rows > 0 && class_peek(r, at + 2, 4) != 2 + 4 * rows)
            r->error = BAD_CODE;
        at += 6 + (size_t)class_peek(r, at + 2, 4);
    }
    if (at != r->at + 6 + class_peek(r, r->at + 2, 4)) /* the list ends the Code attribute */
        r->error = BAD_CODE;
}

/* A call in a handler that covers itself, as for `synchronized`, would disable the compiler. */
static void spare_handlers(struct rewriter *r, size_t list)
{
    for (size_t i = 0; i < class_peek(r, list, 2); i++) {
        const size_t row = list + 2 + 8 * i;
        const uint32_t end = checked(r, class_peek(r, row + 2, 2));
        const uint32_t handler = class_peek(r, row + 4, 2);
        if (handler >= class_peek(r, row, 2) && handler < end)
            memset(r->has_probe + handler, 0, end - handler);
    }
}

/* Returns how many there are. */
static uint32_t place_probes(struct rewriter *r, size_t code, bool has_places)
{
    uint32_t count = 0;
    bool has_line = false;
    memset(r->has_probe, 0, r->code_size + 1);
    for (uint32_t at = 0; at < r->code_size; at += size_of(r, code, at)) {
        has_line |= r->line[at] != 0;
        r->has_probe[at] =
            r->line[at] || (has_line && has_places && is_place(class_peek(r, code + at, 1)));
    }
    spare_handlers(r, code + r->code_size);
    for (uint32_t at = 0; at <= r->code_size; count += r->has_probe[at++])
        r->moved[at] = at + count * PROBE_BYTES;
    return count;
}

bool method_plan(struct rewriter *r)
{
    const size_t code = r->at + CODE_OFFSET;
    r->code_size = class_peek(r, code - 4, 4);
    if (r->code_size >= CLASS_INDEXES) {
        r->error = BAD_CODE;
        return false;
    }
    const size_t handlers = code + r->code_size;
    read_lines(r, handlers + 2 + 8 * (size_t)class_peek(r, handlers, 2));
    uint32_t count = place_probes(r, code, r->request->has_places);
    if (r->moved[r->code_size] > CODE_MAX)
        count = place_probes(r, code, false);
    if (count > 0 && (r->moved[r->code_size] > CODE_MAX ||
                      class_peek(r, r->at + 6, 2) + PROBE_STACK > UINT16_MAX)) {
        r->result.problem = "a method is too large";
        return false;
    }
    if (r->request->first_id + r->result.count + count > HOOK_PLACES_MAX)
        r->error = "the program has too much code";
    return count > 0 && !r->error;
}

/* ---- tables ---- */

static uint32_t moved(struct rewriter *r, uint32_t offset)
{
    return r->moved[checked(r, offset)];
}

static uint32_t behind_probe(struct rewriter *r, uint32_t offset)
{
    return moved(r, offset) + r->has_probe[checked(r, offset)] * PROBE_BYTES;
}

static void move_types(struct rewriter *r, uint32_t count)
{
    for (; count > 0 && !r->error; count--) {
        const uint32_t tag = class_pass(r, 1);
        if (tag == TYPE_OBJECT)
            class_pass(r, 2);
        else if (tag == TYPE_UNINITIALIZED) /* with the offset of its `new` */
            class_put(r, behind_probe(r, class_take(r, 2)), 2);
    }
}

/* Distances grow, so each frame gets the long form. */
static void move_frames(struct rewriter *r)
{
    uint32_t old_next = 0, new_next = 0;
    for (uint32_t left = class_pass(r, 2); left > 0 && !r->error; left--) {
        uint32_t kind = class_take(r, 1);
        const uint32_t old =
            old_next + (kind < SHORT_FRAMES ? kind % SAME_ONE_ITEM : class_take(r, 2));
        kind = class_put(r, kind < SAME_ONE_ITEM ? SAME : kind < SHORT_FRAMES ? ONE_ITEM : kind, 1);
        if (kind < ONE_ITEM)
            r->error = "a method has a stack map of a newer format";
        class_put(r, moved(r, old) - new_next, 2);
        old_next = old + 1;
        new_next = moved(r, old) + 1;
        if (kind == FULL_FRAME)
            move_types(r, class_pass(r, 2));
        move_types(r, kind == FULL_FRAME ? class_pass(r, 2)
                      : kind > SAME      ? kind - SAME
                                         : kind == ONE_ITEM);
    }
}

static void move_lines(struct rewriter *r)
{
    for (uint32_t left = class_pass(r, 2); left > 0 && !r->error; left--) {
        class_put(r, moved(r, class_take(r, 2)), 2);
        class_pass(r, 2);
    }
}

static void move_variables(struct rewriter *r)
{
    for (uint32_t left = class_pass(r, 2); left > 0 && !r->error; left--) {
        const uint32_t start = class_take(r, 2), new_start = class_put(r, moved(r, start), 2);
        class_put(r, moved(r, start + class_take(r, 2)) - new_start, 2);
        class_copy(r, 6);
    }
}

static void pass_attribute(struct rewriter *r, void (*pass_body)(struct rewriter *r))
{
    class_copy(r, 6);
    const size_t body = r->result.bytes.size;
    pass_body(r);
    class_patch(r, body - 4, (uint32_t)(r->result.bytes.size - body), 4);
}

/* The JVM ignores all others, such as annotations of types in the code, so they are dropped. */
static void move_attributes(struct rewriter *r)
{
    static const struct {
        const char *name;
        void (*move)(struct rewriter *r);
    } known[] = {{"StackMapTable", move_frames},
                 {"LineNumberTable", move_lines},
                 {"LocalVariableTable", move_variables},
                 {"LocalVariableTypeTable", move_variables}};
    const size_t count_at = r->result.bytes.size;
    uint32_t kept = 0;
    for (uint32_t left = class_pass(r, 2); left > 0 && !r->error; left--) {
        const size_t start = r->at;
        for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
            if (class_is_named(r, start, known[i].name)) {
                pass_attribute(r, known[i].move);
                kept++;
            }
        }
        r->at = start + 6 + class_peek(r, start + 2, 4);
    }
    class_patch(r, count_at, kept, 2);
}

/* ---- code ---- */

static void put_probe(struct rewriter *r, uint32_t line)
{
    const uint32_t id = r->request->first_id + r->result.count++;
    char text[12];
    _Static_assert(HOOK_PLACES_MAX >> 15 <= 128, "bipush takes a signed byte");
    class_put(r, BIPUSH << 8 | id >> 15, 2);
    class_put(r, SIPUSH << 16 | (id & 0x7fff), 3);
    class_put(r, INVOKESTATIC << 16 | r->probe_method, 3);
    class_append(r, &r->result.declaration, text, (size_t)snprintf(text, sizeof text, "%u ", line));
}

static void move_jump(struct rewriter *r, uint32_t from, int size)
{
    const uint32_t by = size == 2 ? (uint32_t)(int16_t)class_take(r, 2) : class_take(r, 4);
    class_put(r, moved(r, from + by) - behind_probe(r, from), size);
}

static void move_instruction(struct rewriter *r, uint32_t at, uint32_t size)
{
    const size_t end = r->at + size;
    const uint32_t op = class_pass(r, 1);
    if ((op >= IFEQ && op <= JSR) || op >= IFNULL) {
        move_jump(r, at, op >= GOTO_W ? 4 : 2);
    } else if (op == TABLESWITCH || op == LOOKUPSWITCH) {
        class_copy(r, 3 - at % 4);
        move_jump(r, at, 4);
        class_copy(r, op == TABLESWITCH ? 8 : 4);
        while (r->at < end && !r->error) {
            class_copy(r, op == TABLESWITCH ? 0 : 4);
            move_jump(r, at, 4);
        }
    } else {
        class_copy(r, size - 1);
    }
}

static void move_code(struct rewriter *r)
{
    uint32_t line = 0;
    class_put(r, class_take(r, 2) + PROBE_STACK, 2);
    class_pass(r, 2); /* the number of locals */
    class_put(r, moved(r, class_take(r, 4)), 4);
    for (const size_t code = r->at; r->at < code + r->code_size && !r->error;) {
        const uint32_t at = (uint32_t)(r->at - code);
        line = r->line[at] ? r->line[at] : line;
        if (r->has_probe[at])
            put_probe(r, line);
        move_instruction(r, at, size_of(r, code, at));
    }
    for (uint32_t handlers = class_pass(r, 2); handlers > 0 && !r->error; handlers--) {
        for (int i = 0; i < 3; i++)
            class_put(r, moved(r, class_take(r, 2)), 2);
        class_pass(r, 2);
    }
    move_attributes(r);
}

void method_rewrite(struct rewriter *r)
{
    pass_attribute(r, move_code);
}
