/* SPDX-License-Identifier: Apache-2.0 */
/* Which rules fired under which fault: a line for each fault, a column for each role. */
import { element } from './element';
import type { Coverage } from './report_data';

/* The rules that fired under a fault, by role. The role is the first word of a state. */
function rulesByRole(fault: Coverage[string]): Map<string, Set<string>> {
    const roles = new Map<string, Set<string>>();
    for (const states of Object.values(fault))
        for (const [state, rules] of Object.entries(states)) {
            const role = state.split(' ')[0];
            const known = roles.get(role) ?? new Set<string>();
            roles.set(role, known);
            for (const rule of rules)
                known.add(rule);
        }
    return roles;
}

export function coverageTable(coverage: Coverage): HTMLElement[] {
    const faults = Object.entries(coverage).map(([name, fault]) => ({ name,
        roles: rulesByRole(fault) }));
    const roles = [...new Set(faults.flatMap((fault) => [...fault.roles.keys()]))];
    const most = Math.max(1, ...faults.flatMap((fault) =>
        [...fault.roles.values()].map((rules) => rules.size)));
    const head = element('tr', '', element('th'));
    for (const role of roles)
        head.append(element('th', '', role.replace(/_/g, ' ')));
    const body = element('tbody');
    for (const fault of faults) {
        const line = element('tr', '', element('th', '', fault.name.replace(/_/g, ' ')));
        for (const role of roles) {
            const rules = fault.roles.get(role);
            const cell = element('td', 'value', rules ? String(rules.size) : '·');
            if (rules) {
                cell.title = [...rules].sort().join(', ');
                cell.style.setProperty('--share', String(rules.size / most));
            }
            line.append(cell);
        }
        body.append(line);
    }
    return [element('p', 'faint', 'Each number counts the rules that fired during or after the '
        + 'fault, and “·” means none. Faults that were never tried have no row: the terminal '
        + 'output above lists them.'),
    element('table', 'coverage', element('thead', '', head), body)];
}
