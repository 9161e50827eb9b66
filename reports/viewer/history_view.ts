/* SPDX-License-Identifier: Apache-2.0 */
/* The client operations as bars, one row per client. Only the order of their beginnings and ends
 * matters for linearizability, so that is all the horizontal position shows. */
import type { View } from './address';
import { cycleDiagram } from './cycle_diagram';
import { button, element } from './element';
import type { Operation } from './report_data';
import type { Scene } from './scene';

const CONTEXT_MAX = 6; /* other operations beside those that conflict */
const SHOWN_MAX = 60;
const OUTCOMES = { ok: '', fail: ' · failed', info: ' · outcome unknown' };

/* The conflict, and the operations on its key that are closest to the culprit. */
function aroundConflict(all: Operation[]): Operation[] {
    const conflict = all.filter((op) => op.blame);
    const culprit = conflict.find((op) => op.blame === 'culprit') ?? conflict[conflict.length - 1];
    const context = all.filter((op) => !op.blame && op.key === culprit.key
        && op.outcome !== 'fail' && op.ended > conflict[0].invoked && op.invoked < culprit.ended);
    return [...conflict, ...context.slice(-CONTEXT_MAX)];
}

export class HistoryView {
    readonly root = element('section', 'history');
    private readonly heading = element('span');
    private readonly grid = element('div', 'operations');
    private showsConflict: boolean;
    private shown = '';

    constructor(private readonly scene: Scene, view: View) {
        const { operations } = scene.run.data.history;
        const hasConflict = operations.some((op) => op.blame);
        const label = () => this.showsConflict ? 'Show all in view' : 'Show the conflict';
        this.showsConflict = hasConflict && !view.isOpen('history');
        const toggle = button('more', () => {
            this.showsConflict = !this.showsConflict;
            view.setOpen('history', !this.showsConflict);
            toggle.textContent = label();
            this.update();
        }, label());
        toggle.hidden = !hasConflict;
        this.root.hidden = !operations.length;
        this.root.append(element('h2', '', this.heading, toggle), ...cycleDiagram(scene), this.grid,
                         ...this.lostItems());
    }

    private lostItems(): HTMLElement[] {
        const { run } = this.scene;
        const all = run.data.latencies.rows.filter((row) => row[3] === 'lost').length;
        const words = new Map(run.data.history.operations.map((op) => [op.record, op.words]));
        const items = Array.from(run.lostItems, (record) =>
            button('operation lost', () => { this.scene.choose(record, true); },
                   words.get(record) ?? run.words(record)));
        const listed = items.length < all ? `, ${String(items.length)} listed` : '';
        return all ? [element('h2', '', `Acknowledged, then lost (${String(all)}${listed})`),
            element('div', 'lost-items', ...items)] : [];
    }

    update(): void {
        const { run, window } = this.scene;
        const { operations, all } = run.data.history;
        const found = this.showsConflict ? aroundConflict(operations)
            : operations.filter((op) => op.to >= window.from && op.from <= window.to);
        const shown = found.slice(0, SHOWN_MAX);
        const kept = all > operations.length
            ? `; the report has ${String(operations.length)} of ${String(all)}` : '';
        const problem = run.lostItems.size ? 'contradict each other' : 'have no valid order';
        this.heading.textContent = this.showsConflict
            ? `History: the red operations ${problem} (${String(shown.length)} of `
                + `${String(all)} shown, in event order)`
            : `History: ${String(shown.length)} of ${String(found.length)} operations in view, `
                + `in event order${kept}`;
        const key = shown.map((op) => op.invoked).join();
        if (key !== this.shown)
            this.fill(shown);
        this.shown = key;
    }

    private fill(operations: Operation[]): void {
        const { run } = this.scene;
        const points = [...new Set(operations.flatMap((op) => [op.invoked, op.ended]))]
            .sort((a, b) => a - b);
        const clients = [...new Map(operations.map((op) => [op.client, op.lane]))]
            .sort((a, b) => a[1] - b[1] || a[0] - b[0]);
        this.grid.replaceChildren();
        clients.forEach(([client, lane], row) => {
            const name = element('b', '', run.lanes.find((one) => one.id === lane)?.name ?? '');
            name.style.gridArea = `${String(row + 1)} / 1`;
            this.grid.append(name);
            for (const op of operations.filter((one) => one.client === client)) {
                const bar = button(`operation ${op.outcome} ${op.blame ?? ''}`,
                                   () => { this.scene.choose(op.record, true); }, op.words ?? '',
                                   OUTCOMES[op.outcome],
                                   op.blame === 'culprit' ? ' · impossible' : '',
                                   run.lostItems.has(op.record) ? ' · lost' : '');
                bar.classList.toggle('lost', run.lostItems.has(op.record));
                const last = op.ended > op.invoked ? points.indexOf(op.ended) : points.length - 1;
                bar.title = `${run.timeText(op.from, 1e6)} to ${run.timeText(op.to, 1e6)}`;
                bar.style.gridArea = [row + 1, points.indexOf(op.invoked) + 2, row + 2, last + 3]
                    .join(' / ');
                this.grid.append(bar);
            }
        });
        const culprit = this.grid.querySelector<HTMLElement>('.culprit');
        if (culprit)
            this.grid.scrollLeft = culprit.offsetLeft + culprit.offsetWidth - this.grid.clientWidth;
    }
}
