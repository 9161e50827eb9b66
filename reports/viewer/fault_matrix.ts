/* SPDX-License-Identifier: Apache-2.0 */
/* The fault matrix of a scenario: how far the campaign got, and a table for each kind of row. */
import type { View } from './address';
import { button, element } from './element';
import type { Matrix, MatrixCell, MatrixRow } from './report_data';

/* Returns what opens the finding with this path, if the report has it. cell: its key. */
export type FindingOpener = (path: string, cell: string) => (() => void) | undefined;

const KINDS = { deployment: 'Drills', action: 'Actions', nodes: 'Nodes', leader: 'Leader',
    link: 'Links', call: 'Calls', file: 'File operations' };
const SIGNS = { passed: '✓', failed: '✕', not_judged: '?', not_run: '○', off: 'off' };
const STATES = { passed: 'passed', failed: 'failed', not_judged: 'tried, but not judged',
    not_run: 'not tried', off: 'off in this scenario' };
const REASONS: Partial<Record<string, string>> = {
    no_effect: 'The fault had no effect, or its runs were not judged.',
    other_shard: 'It belongs to another shard.' };
const STEPS: Partial<Record<string, [down: number, right: number]>> = {
    ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

function words(name: string): string {
    return name.replace(/_/g, ' ');
}

function legend(): HTMLElement {
    const entry = (className: string, sign: string, text: string) =>
        element('li', '', element('span', className, sign), text);
    return element('ul', 'faint',
        ...Object.entries(SIGNS).map(([state, sign]) => entry(`cell ${state}`, sign,
            state === 'not_run' ? 'not tried, or without effect'
                : STATES[state as MatrixCell['state']])),
        entry('cell', '', 'does not apply'));
}

/* Make a part of a table focusable, with a text for the pointer and the line below the tables. */
function explained(part: HTMLElement, text: string): HTMLElement {
    part.title = element('p', '', text).textContent;
    part.tabIndex = -1;
    return part;
}

function cellSign(row: MatrixRow, cell: MatrixCell, summary: string, key: string,
                  opener: FindingOpener): HTMLElement {
    const { column, state, input, earlier, reason, enable, finding } = cell;
    const open = finding ? opener(finding, key) : undefined;
    const sign = open ? button(`cell ${state}`, open, SIGNS[state])
        : element('span', `cell ${state}`, SIGNS[state]);
    sign.dataset.cell = key;
    if (open) /* with the focus, the details could grow over the button before it is released */
        sign.addEventListener('mousedown', (event) => { event.preventDefault(); });
    const outcome = [earlier ? 'tried only by an earlier campaign'
        : reason === 'no_effect' ? 'tried without effect' : STATES[state],
    input && `with input ${String(input)}`];
    const lines = [`${row.label}, ${column}: ${outcome.filter(Boolean).join(' ')}`, `${summary}.`,
        reason && (REASONS[reason] ?? `Why: ${reason}.`), enable && `To turn it on: ${enable}`,
        finding && `Finding: ${finding}`];
    return explained(sign, lines.filter(Boolean).join('\n'));
}

/* An arrow key moves to the next cell or column heading in its direction. */
function moveFocus(table: HTMLTableElement, event: KeyboardEvent): void {
    const step = STEPS[event.key];
    const from = (event.target as HTMLElement).closest<HTMLTableCellElement>('td, th');
    if (!step || !from || event.altKey || event.ctrlKey || event.metaKey)
        return;
    event.preventDefault();
    let [y, x] = [(from.parentElement as HTMLTableRowElement).rowIndex, from.cellIndex];
    let to: HTMLElement | null | undefined = null; /* undefined: beyond the edge */
    while (to === null) {
        [y, x] = [y + step[0], x + step[1]];
        to = table.rows.item(y)?.cells.item(x)?.querySelector<HTMLElement>('[tabindex]');
    }
    to?.focus();
}

function kindTable(matrix: Matrix, index: number, heading: string, rows: MatrixRow[],
                   opener: FindingOpener): HTMLElement {
    const used = new Set(rows.flatMap((row) => row.cells.map((cell) => cell.column)));
    const columns = matrix.columns.filter(({ name }) => used.has(name));
    const names = columns.map(({ name, summary }) =>
        explained(element('span', '', words(name)), `${name}\n${summary}.`));
    const keyOf = (row: MatrixRow, cell: MatrixCell) =>
        [index, matrix.rows.indexOf(row), row.cells.indexOf(cell)].join();
    const line = (row: MatrixRow) => element('tr', '', element('th', '', row.label),
        ...columns.map(({ name, summary }) => element('td', '',
            ...row.cells.filter((cell) => cell.column === name)
                .map((cell) => cellSign(row, cell, summary, keyOf(row, cell), opener)))));
    const table = element('table', '',
        element('thead', '', element('tr', '', element('th', '', heading),
                                     ...names.map((name) => element('th', '', name)))),
        element('tbody', '', ...rows.map(line)));
    /* Tab stops once in each table, where the focus last was. */
    let stop = names[0];
    stop.tabIndex = 0;
    table.addEventListener('focusin', ({ target }) => {
        stop.tabIndex = -1;
        stop = target as HTMLElement;
        stop.tabIndex = 0;
    });
    table.addEventListener('keydown', (event) => { moveFocus(table, event); });
    return table;
}

export function matrixSection(matrix: Matrix, index: number, opener: FindingOpener,
                              view: View): HTMLElement {
    const progress = `Planned faults: ${String(matrix.done)} of ${String(matrix.total)} tried`;
    const status = element('p', '', 'Each sign is one planned fault. Select it or a heading for'
        + ' details; the arrow keys move within a table. A failed one opens its finding.');
    status.setAttribute('role', 'status');
    const section = element('section', 'matrix',
                            element('h2', '', `Fault matrix of ${matrix.scenario}`),
                            element('p', 'why', progress), legend());
    for (const [kind, heading] of Object.entries(KINDS)) {
        const rows = matrix.rows.filter((row) => row.kind === kind);
        if (rows.length)
            section.append(kindTable(matrix, index, heading, rows, opener));
    }
    section.append(status);
    section.addEventListener('focusin', ({ target }) => {
        status.textContent = (target as HTMLElement).title;
        view.set({ cell: (target as HTMLElement).dataset.cell ?? '' });
    });
    return section;
}

/* Select the cell that the view names. The page must be in the document. */
export function restoreCell(view: View): void {
    document.querySelector<HTMLElement>(`[data-cell="${CSS.escape(view.get('cell'))}"]`)
        ?.focus({ preventScroll: scrollY > 0 });
}
