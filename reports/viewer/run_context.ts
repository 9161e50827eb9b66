/* SPDX-License-Identifier: Apache-2.0 */
/* What the rest of a report says about one of its runs. */
import type { View } from './address';
import type { ReportData, RunHead } from './report_data';
import { isFailed, reservations } from './scenario_state';

export interface RunContext {
    index: number;
    others: RunHead[]; /* all runs of the report; empty: it has only this one, and no suite */
    failsWithOthers: boolean; /* it shows nothing wrong by itself */
    notices: string[]; /* without which the run would mislead */
    reservations: string;
    printed: string; /* by the command; may be empty */
}

/* The address names the cell from which a finding was opened as "matrix,row,cell". */
function cellNotice({ search }: ReportData, view: View): string[] {
    const [matrix, index, column] = view.get('cell').split(',').map(Number);
    const row = view.get('cell') ? search?.matrices?.at(matrix)?.rows.at(index) : undefined;
    const cell = row?.cells.at(column);
    if (!row || cell?.state !== 'failed')
        return [];
    return [`The fault “${row.label}, ${cell.column.replaceAll('_', ' ')}” led to this finding. `
        + 'This run stands for all runs that failed in the same way, and may have other faults.'];
}

export function runContext(report: ReportData, index: number, view: View): RunContext {
    const { runs, suite, campaign, printed } = report;
    const { of, mood, seed } = runs[index];
    const scenario = of === undefined ? undefined : suite?.[of];
    const failure = scenario?.runs.find((run) => run.seed === seed && isFailed(run));
    const own = printed.scenarios.at(of ?? Infinity) ?? '';
    const isAll = !own || suite?.length === 1;
    return { index, others: runs.length > 1 || suite ? runs : [],
        failsWithOthers: failure !== undefined && mood !== 'bad',
        notices: [...cellNotice(report, view), ...failure && mood !== 'bad'
            ? [`This run passed by itself, but the scenario did not: ${failure.text ?? ''}`] : []],
        reservations: scenario && !campaign ? reservations(scenario) : '',
        printed: isAll ? (printed.messages ?? '') + own + (printed.summary ?? '') : own };
}
