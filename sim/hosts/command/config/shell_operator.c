/* SPDX-License-Identifier: Apache-2.0 */
/* See shell_operator.h. */
#include "sim/hosts/command/config/shell_operator.h"

#include "sim/document/document_parts.h"

/* Programs take some of these as values, as in `cut -d '|' -f 1` or `XREADGROUP ... STREAMS s >`,
 * so those need an operand behind them. `find -exec` needs ';'. */
static bool is_shell_operator(const struct muster_doc *word)
{
    static const char *const alone[] = {"&&", "||", "2>&1", ">/dev/null", "2>/dev/null", NULL};
    static const char *const binary[] = {"|", ">", ">>", "2>", "<", NULL};
    return muster_word_is_one_of(word->text, alone) ||
           (muster_word_is_one_of(word->text, binary) && word->next && word->next->text[0] != '-');
}

void shell_operator_note(const struct muster_doc *list, struct muster_diagnostics *d)
{
    static const char *const comparers[] = {"test", "[", "expr", NULL};
    const struct muster_doc *word = list->first->next;
    while (word && !is_shell_operator(word))
        word = word->next;
    if (word && !muster_word_is_one_of(list->first->text, comparers))
        muster_note_once(d, word->mark,
                         "'%s' is only an argument of '%.60s', because no shell reads this list; "
                         "for an operator, write [sh, -c, 'COMMAND']",
                         word->text, list->first->text);
}
