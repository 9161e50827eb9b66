/* SPDX-License-Identifier: Apache-2.0 */
/* How a scenario of a suite has ended, and what its pass leaves open. */
import type { ScenarioResult, SeedResult } from './report_data';

export function count(number: number, one: string): string {
    return `${number.toLocaleString('en')} ${one}${number === 1 ? '' : 's'}`;
}

export function isFailed(run: SeedResult): boolean {
    return run.verdict !== 'passed' && run.expected_failure !== true;
}

export function hasFailed(scenario: ScenarioResult): boolean {
    return scenario.error !== undefined || scenario.runs.some(isFailed);
}

/* Such as "3 checks off, 1 warning"; empty if there is nothing. */
export function reservations({ dropped = [], warnings = [], notes = [] }: ScenarioResult): string {
    return [dropped.length && `${count(dropped.length, 'check')} off`,
        warnings.length && count(warnings.length, 'warning'),
        notes.length && count(notes.length, 'note')].filter(Boolean).join(', ');
}
