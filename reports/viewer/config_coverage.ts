/* SPDX-License-Identifier: Apache-2.0 */
/* The rules of musterd's config: a table for each file, with those that never took effect first. */
import type { View } from './address';
import { element } from './element';
import type { ConfigRule } from './report_data';

function outcome(rule: ConfigRule): string {
    if (rule.covered_by)
        return rule.covered_by === 'search' ? 'took effect, in no saved scenario' : 'took effect';
    return (rule.missing ?? '') + (rule.reason ? ` (${rule.reason})` : '');
}

function ruleTable(rules: ConfigRule[]): HTMLElement {
    return element('table', 'config-rules', element('tbody', '', ...rules.map((rule) =>
        element('tr', rule.covered_by ? 'covered' : 'uncovered',
                element('td', '', String(rule.line)), element('td', '', rule.rule),
                element('td', '', outcome(rule)),
                ...rule.advice ? [element('td', '', `To do: ${rule.advice}`)] : []))));
}

export function coveredShare(rules: ConfigRule[]): string {
    const covered = rules.filter((rule) => rule.covered_by).length;
    return `${String(covered)} of ${String(rules.length)} rules took effect`;
}

export function configFiles(all: ConfigRule[], view: View): HTMLElement[] {
    return [...new Set(all.map((rule) => rule.file))].map((file, i) => {
        const rules = all.filter((rule) => rule.file === file);
        const covered = rules.filter((rule) => rule.covered_by);
        const part = element('div', 'config-file',
                             element('h3', '', `${file}: ${coveredShare(rules)}`),
                             ruleTable(rules.filter((rule) => !rule.covered_by)));
        if (covered.length)
            part.append(view.keepOpen(`config-${String(i)}`, element('details', '',
                element('summary', '', 'Covered rules'), ruleTable(covered))));
        return part;
    });
}
