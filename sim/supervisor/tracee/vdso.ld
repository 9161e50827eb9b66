/* SPDX-License-Identifier: Apache-2.0 */
/* One segment, laid out in memory as in the file. */
PHDRS { all PT_LOAD FLAGS(5) FILEHDR PHDRS; dynamic PT_DYNAMIC FLAGS(4); }
SECTIONS {
    . = SIZEOF_HEADERS;
    .hash : { *(.hash) } :all
    .dynamic : { *(.dynamic) } :all :dynamic
    .text : { *(.text*) *(.rodata*) } :all
    /DISCARD/ : { *(.eh_frame*) *(.note*) *(.comment) }
}
