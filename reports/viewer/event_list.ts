/* SPDX-License-Identifier: Apache-2.0 */
/* The events in view as text, in step with the chart; also for those who cannot see it. Only the
 * rows on the screen exist, so that a list of 100,000 scrolls as well as one of ten. */
import { element } from './element';
import { eventRow } from './event_row';
import { placeRows, rowList } from './row_list';
import { firstIndex, HEADLINE } from './run_index';
import type { Scene } from './scene';

const ENOUGH = 400; /* a list of up to this many events shows them in more detail */
const BEYOND = 8; /* rows that exist above and below the visible ones */
const WHAT = ['Every message in view', 'Events in view', 'Main events in view',
    'Headlines in view'];

export class EventList {
    readonly root = element('section', 'events');
    private readonly heading = element('h2');
    private readonly rows = element('div', 'rows');
    private readonly scroller = rowList('Events', this.rows, () => { this.drawRows(); });
    private records = new Int32Array();
    private rowHeight = 26;
    private shown = '';
    private followed: number; /* the instant that the list was last scrolled to */

    constructor(private readonly scene: Scene) {
        this.followed = scene.run.failedAt === null ? scene.instant : -1; /* a pass opens on top */
        this.root.setAttribute('aria-label', 'Events in view');
        this.root.append(this.heading, this.scroller);
        this.rows.addEventListener('pointerover', (event) => { this.point(event.target); });
        this.rows.addEventListener('pointerleave', () => { this.point(null); });
    }

    /* Called when a row is pointed at, to mark its event in the chart. */
    onPoint: () => void = () => undefined;

    /* List what is in view now. */
    update(): void {
        const { run, window, instant } = this.scene;
        const before = this.records;
        let least = 0;
        while (least < HEADLINE && run.between(window.from, window.to, least).length > ENOUGH)
            least++;
        this.records = run.between(window.from, window.to, least) as Int32Array<ArrayBuffer>;
        const hasChanged = before.length > 0
            && (before[0] !== this.records[0] || before.length !== this.records.length);
        this.heading.textContent = `${WHAT[least]} (${this.records.length.toLocaleString('en')})`;
        if (!this.root.isConnected)
            return;
        this.rowHeight = parseFloat(getComputedStyle(this.scroller).getPropertyValue('--row'));
        this.rows.style.height = `${String(this.records.length * this.rowHeight)}px`;
        /* New rows are above the instant when the view has grown, and gone when it has shrunk. */
        const time = run.time[instant];
        if (instant !== this.followed || (hasChanged && time >= window.from && time <= window.to))
            this.reveal();
        this.followed = instant;
        this.shown = '';
        this.drawRows();
    }

    /* The next or previous event of the list, counted from the instant; -1: none. */
    neighbour(by: 1 | -1): number {
        const { chosen } = this.scene;
        const now = this.rowAtInstant();
        if (chosen < 0 && !this.rows.querySelector('.now')) /* begin with the rows on the screen */
            return this.records[Math.ceil(this.scroller.scrollTop / this.rowHeight)] ?? -1;
        const isOnRow = chosen >= 0 && this.records[now] === chosen;
        const isLast = chosen < 0 && now === this.records.length - 1;
        return this.records[by > 0 && !isLast ? now + 1 : now - Number(isOnRow)] ?? -1;
    }

    private rowAtInstant(): number {
        const { run, instant } = this.scene;
        return firstIndex(this.records.length,
                          (i) => run.numberOf(this.records[i]) > run.numberOf(instant)) - 1;
    }

    private reveal(): void {
        const at = Math.max(0, this.rowAtInstant());
        const top = at * this.rowHeight;
        const { scrollTop, clientHeight } = this.scroller;
        if (top < scrollTop || top > scrollTop + clientHeight - this.rowHeight)
            this.scroller.scrollTop = top - clientHeight / 2;
    }

    private drawRows(): void {
        const { scrollTop, clientHeight } = this.scroller;
        const first = Math.max(0, Math.floor(scrollTop / this.rowHeight) - BEYOND);
        const last = Math.min(this.records.length,
                              Math.ceil((scrollTop + clientHeight) / this.rowHeight) + BEYOND);
        const now = `${String(first)} ${String(last)}`;
        if (now === this.shown)
            return;
        this.shown = now;
        const { span } = this.scene.window;
        placeRows(this.rows, Array.from(this.records.subarray(first, last), (record) => {
            const row = eventRow(this.scene, record, span);
            row.dataset.record = String(record);
            return row;
        }), first, (i) => i * this.rowHeight, this.rowAtInstant());
    }

    private point(target: EventTarget | null): void {
        const row = target instanceof Element ? target.closest<HTMLElement>('[data-record]') : null;
        const record = row ? Number(row.dataset.record) : -1;
        if (record === this.scene.pointed)
            return;
        this.scene.pointed = record;
        this.onPoint();
    }
}
