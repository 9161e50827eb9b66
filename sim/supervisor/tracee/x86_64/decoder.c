/* SPDX-License-Identifier: Apache-2.0 */
/* See symbols/decoder.h. The tables follow appendix A of Intel's manual, volume 2. */
#include "sim/supervisor/symbols/decoder.h"

#include <string.h>

#define LONGEST        15
#define BEFORE_SYSCALL 22 /* see call_sites.c */
#define REX_W          8
#define REX_B          1

/* What follows an opcode. `.` nothing, `m` ModRM; an immediate of `b` 1, `w` 2, `e` 3, `d` 4, `o` 8
 * or `z` 2 or 4 bytes, or of `v` the operand's size; `B` and `Z` ModRM and that immediate; `t`
 * ModRM, and an immediate for `test`. `p` is a prefix, and `x` is invalid or an escape. */
static const char one_byte[] = "mmmmbzxxmmmmbzxxmmmmbzxxmmmmbzxxmmmmbzpxmmmmbzpxmmmmbzpxmmmmbzpx"
                               "pppppppppppppppp................xxxmppppzZbB....bbbbbbbbbbbbbbbb"
                               "BZxBmmmmmmmmmmmm..........x.....oooo....bz......bbbbbbbbvvvvvvvv"
                               "BBw.xxBZe.w..bx.mmmmxxx.mmmmmmmmbbbbbbbbddxb....p.pp..tt......mm";
static const char two_bytes[] = "mmmmx.....x.xm.Bmmmmmmmmmmmmmmmmmmmmxxxxmmmmmmmm......x.xxxxxxxx"
                                "mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmBBBBmmm.mmmmmmmm"
                                "ddddddddddddddddmmmmmmmmmmmmmmmm...mBmxx...mBmmmmmmmmmmmmmBmmmmm"
                                "mmBmBBBm........mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm";
static_assert(sizeof one_byte == 257 && sizeof two_bytes == 257, "a letter for each opcode");

struct decoding {
    const uint8_t *at;
    uint8_t rex, map, opcode, extension;
    bool is_short, is_locked, is_repeated, is_thread_local, is_shared;
};

static void read_prefixes(struct decoding *d)
{
    for (; one_byte[*d->at] == 'p'; d->at++) {
        d->rex = (*d->at & 0xf0) == 0x40 ? *d->at : 0;
        d->is_short |= *d->at == 0x66;
        d->is_locked |= *d->at == 0xf0;
        d->is_repeated |= *d->at == 0xf2 || *d->at == 0xf3;
        d->is_thread_local |= *d->at == 0x64;
    }
}

/* Returns the letter of its operands. */
static int read_opcode(struct decoding *d)
{
    const uint8_t first = d->at[0], second = d->at[1];
    if (first == 0x0f) {
        d->map = second == 0x38 ? 2 : second == 0x3a ? 3 : 1;
        d->at += d->map == 1 ? 1 : 2;
    } else if (first == 0xc5) { /* the short form of VEX */
        d->map = 1;
        d->at += 2;
    } else if (first == 0xc4 || first == 0x62) { /* VEX and EVEX */
        d->map = second & 7;
        d->rex = (second & 0x20) ? 0 : REX_B;
        d->at += first == 0xc4 ? 3 : 4;
    }
    d->opcode = *d->at++;
    if (d->map > 1)
        return d->map == 3 ? 'B' : 'm';
    return d->map ? two_bytes[d->opcode] : one_byte[d->opcode];
}

static void read_modrm(struct decoding *d)
{
    enum { RSP = 4, RBP = 5 };
    const uint8_t modrm = *d->at++, mode = modrm >> 6;
    d->extension = modrm >> 3 & 7;
    if (mode == 3)
        return;
    const uint8_t base = ((modrm & 7) == RSP ? *d->at++ : modrm) & 7;
    d->at += mode == 1 ? 1 : mode == 2 || base == RBP ? 4 : 0;
    /* Where %rbp is an ordinary register, offsets from it are seldom negative. */
    const bool is_stack = base == RSP || (base == RBP && mode != 0 && d->at[-1] >= 0x80);
    d->is_shared = !d->is_thread_local && (!is_stack || (d->rex & REX_B));
}

static unsigned immediate_bytes(const struct decoding *d, int form)
{
    static const uint8_t fixed[128] = {
        ['b'] = 1, ['B'] = 1, ['w'] = 2, ['e'] = 3, ['d'] = 4, ['o'] = 8};
    const unsigned word = d->is_short && !(d->rex & REX_W) ? 2 : 4;
    if (form == 't')
        return d->extension > 1 ? 0 : (d->opcode & 1) ? word : 1;
    if (form == 'v')
        return (d->rex & REX_W) ? 8 : word;
    return form == 'z' || form == 'Z' ? word : fixed[form];
}

static enum sv_instruction_kind kind_of(const struct decoding *d)
{
    const unsigned code = d->map << 8 | d->opcode;
    /* syscall; pushf, popf, iret and traps; a string instruction, which takes many steps */
    if (code == 0x105 || (d->map == 0 && memchr("\x9c\x9d\xcf\xcc\xcd\xf1", d->opcode, 6)) ||
        (d->is_repeated && code >= 0xa4 && code <= 0xaf))
        return INSTRUCTION_UNSAFE;
    if (code == 0xe8 || (code == 0xff && d->extension == 2))
        return INSTRUCTION_CALL;
    if (!d->is_shared && ((code >= 0x88 && code <= 0x8b) || code == 0x1b6)) /* mov, movzbl */
        return INSTRUCTION_MOVE;
    if (!d->is_shared || code == 0x8d || (code >= 0x118 && code <= 0x11f)) /* lea, prefetch, nop */
        return INSTRUCTION_LOCAL;
    return d->is_locked || code == 0x86 || code == 0x87 ? INSTRUCTION_ATOMIC : INSTRUCTION_ACCESS;
}

struct sv_instruction sv_decode(const uint8_t *code, size_t size)
{
    uint8_t padded[3 * LONGEST] = {0};
    const size_t available = size < LONGEST ? size : LONGEST;
    struct decoding d = {.at = memcpy(padded, code, available)};
    read_prefixes(&d);
    const int form = read_opcode(&d);
    if (form == 'm' || form == 'B' || form == 'Z' || form == 't')
        read_modrm(&d);
    struct sv_instruction result = {.kind = kind_of(&d),
                                    .size = (unsigned)(d.at - padded) + immediate_bytes(&d, form),
                                    .reserved = d.map == 1 && d.opcode == 5 ? BEFORE_SYSCALL : 0};
    if (form == 'x' || result.size > available)
        return (struct sv_instruction){0};
    if (d.map == 0 && (d.opcode == 0xeb || d.opcode >> 4 == 7)) /* the short jumps */
        result.target = (int64_t)(*d.at ^ 0x80) - 0x80 + result.size;
    if (form == 'd') {
        int32_t distance;
        memcpy(&distance, d.at, sizeof distance);
        result.target = (int64_t)distance + result.size;
    }
    return result;
}
