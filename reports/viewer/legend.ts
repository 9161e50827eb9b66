/* SPDX-License-Identifier: Apache-2.0 */
/* Explains the signs of the chart: those that this run has. */
import { element } from './element';
import type { Span } from './report_data';
import type { Run } from './run_index';

const SIGNS: [what: string, words: string][] = [
    ['leads', 'leads'],
    ['also_leads', 'two lead at once'],
    ['would_lead', 'would go on to lead: its lease runs'],
    ['nobody_leads', 'nobody leads'],
    ['down', 'down'],
    ['paused', 'paused'],
    ['slow', 'slow'],
    ['cut_off', 'partitioned from others'],
    ['message_lost', 'a lost message'],
    ['message_delayed', 'a delayed message'],
    ['ill', 'unhealthy'],
    ['store_down', 'Redis is down'],
    ['store_empty', 'Redis lost all data'],
    ['action_never_ran', 'an action that never ran'],
    ['action_blocked', 'an action that a rule forbids'],
];

export function legend(run: Run): HTMLElement {
    const spans = run.data.spans;
    /* Where two would go on to lead, the red bars cover that. */
    const isCovered = (one: Span) => one.what === 'would_lead' && spans.some((span) =>
        span.what === 'also_leads' && span.lane === one.lane && span.to >= one.to);
    const seen = new Set(spans.filter((span) => !isCovered(span)).map((span) => span.what));
    for (const { fate } of run.messages)
        seen.add(`message_${fate}`);
    const list = element('ul', 'legend');
    for (const [what, words] of SIGNS) {
        if (!seen.has(what))
            continue;
        list.append(element('li', '', element('span', `sign ${what}`), words));
    }
    return list;
}
