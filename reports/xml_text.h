/* SPDX-License-Identifier: Apache-2.0 */
/* Prints any text as XML. Each byte of a character that is not inert becomes '?'. */
#ifndef MUSTER_REPORTS_XML_TEXT_H
#define MUSTER_REPORTS_XML_TEXT_H

#include <stdio.h>

/* As character data, or as the inside of an attribute's quotes. */
void muster_xml_text(FILE *out, const char *text, bool attribute);
/* A blank, and NAME="VALUE". */
void muster_xml_attribute(FILE *out, const char *name, const char *value);

#endif
