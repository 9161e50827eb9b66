/* SPDX-License-Identifier: Apache-2.0 */
/* A searchable table of the whole run that follows the selected instant. Only the rows on the
 * screen exist. */
import type { View } from './address';
import { button, element, prose } from './element';
import { placeRows, rowList } from './row_list';
import { firstIndex } from './run_index';
import type { Scene } from './scene';

const ROW_HEIGHT = 23; /* as in style.css */
const BEYOND = 8;
const INSTANT_AT = 0.75; /* of the height: what led to the instant matters most */
const CYCLE_MAX = 20; /* a row is a repetition if one of so many before it has its pattern */
const FOLD_MIN = 4;

export interface TableRow {
    lanes: number[];
    cells: string[];
    marks: string; /* class names */
    isNotable: boolean;
}

export interface Table {
    name: string;
    columns: string[]; /* after the time; in lower case, they are class names */
    records: number[]; /* ascending */
    row: (i: number) => TableRow;
    notable: string; /* the label of the button that shows only such rows; '': it has none */
    omitted: string;
    hiddenText?: () => Promise<(record: number) => string>; /* also searched */
    pattern?: (i: number) => string; /* rows that repeat a pattern are folded */
}

interface Shown {
    record: number;
    index: number; /* -1: a landmark */
    folded?: Shown[]; /* the rows that this one stands for; it has the record of the first */
}

/* Replace each series of repetitions by one row. Its last row stays, and a landmark ends it. */
function fold(rows: Shown[], pattern: (i: number) => string): Shown[] {
    const shown: Shown[] = [];
    const lastSeen = new Map<string, number>();
    let series: Shown[] = [];
    const endSeries = (): void => {
        const folded = series.length > FOLD_MIN ? series.splice(0, series.length - 1) : [];
        shown.push(...folded.length ? [{ ...folded[0], folded }] : [], ...series);
        series = [];
    };
    rows.forEach((row, i) => {
        const key = row.index < 0 ? '' : pattern(row.index);
        if (i - (lastSeen.get(key) ?? -Infinity) <= CYCLE_MAX) {
            series.push(row);
        } else {
            endSeries();
            shown.push(row);
        }
        if (row.index < 0)
            lastSeen.clear();
        else
            lastSeen.set(key, i);
    });
    endSeries();
    return shown;
}

/* Where room is short, the directories of a path give way to the name of its file. */
function pathParts(path: string): HTMLElement[] {
    const name = Math.max(0, path.lastIndexOf('/'));
    return [element('span', 'directories', path.slice(0, name)),
        element('span', 'name', path.slice(name))];
}

export class TableView {
    readonly root: HTMLElement;
    readonly tools = element('span', 'filters');
    private readonly input = element('input', 'tool');
    private readonly node = element('select', 'tool', new Option('All nodes', ''));
    private readonly status = element('span', 'faint');
    private readonly rows = element('div', 'rows');
    private readonly scroller: HTMLElement;
    private readonly key: string; /* in the view */
    private shown: Shown[] | null = null;
    private tops = [0]; /* of each row that is shown, and the end of the last, in pixels */
    private width = 0; /* at which they were measured */
    private onlyNotable: boolean;
    private followed = -1;
    private drawn = '';

    constructor(private readonly scene: Scene, private readonly table: Table,
                private readonly view: View) {
        this.key = table.name.toLowerCase();
        this.onlyNotable = view.has(`${this.key}-only`) && table.notable !== '';
        this.scroller = rowList(table.name, this.rows, () => { this.drawRows(); });
        const head = element('div', 'line head', element('time', '', 'Time'), element('i'),
            ...table.columns.map((name) => element('span', name.toLowerCase(), name)));
        this.root = element('section', `table ${this.key}`, head, this.scroller);
        if (table.omitted)
            this.root.append(element('p', 'omitted', table.omitted));
        this.input.type = 'search';
        this.input.placeholder = this.input.ariaLabel = `Filter ${this.key}`;
        this.node.ariaLabel = 'Node';
        this.node.append(...scene.run.members.map(({ name, id }) => new Option(name, String(id))));
        view.keepValue(`${this.key}-filter`, this.input);
        view.keepValue(`${this.key}-node`, this.node);
        const notable = button('tool', () => {
            this.onlyNotable = !this.onlyNotable;
            notable.ariaPressed = String(this.onlyNotable);
            view.set({ [`${this.key}-only`]: this.onlyNotable ? '1' : '' });
            void this.filter();
        }, table.notable);
        notable.ariaPressed = String(this.onlyNotable);
        notable.hidden = !table.notable;
        this.status.role = 'status';
        this.tools.append(this.status, notable, this.node, this.input);
        this.tools.addEventListener('input', () => { void this.filter(); });
    }

    /* isFresh: the table has just become visible, or its rows have changed. */
    update(isFresh = false): void {
        if (!this.shown) {
            void this.filter();
            return;
        }
        const { chosen } = this.scene;
        this.unfold(this.shown.find((row) => row.folded?.some((one) => one.record === chosen)));
        if (this.scroller.clientWidth !== this.width)
            this.setRows(this.shown);
        const top = this.tops[this.pastCount()];
        const { scrollTop, clientHeight } = this.scroller;
        const isVisible = top > scrollTop && top < scrollTop + clientHeight + ROW_HEIGHT / 2;
        if (isFresh || (this.followed !== this.scene.instant && !isVisible))
            this.scroller.scrollTop = top - clientHeight * INSTANT_AT;
        this.followed = this.scene.instant;
        this.drawRows();
    }

    /* The record of the row after or before the instant; -1: none. */
    neighbour(by: 1 | -1): number {
        const past = this.pastCount();
        const isOnRow = this.shown?.[past - 1]?.record === this.scene.chosen;
        return this.shown?.[by > 0 ? past : past - (isOnRow ? 2 : 1)]?.record ?? -1;
    }

    /* A row that tells of damage has as many lines as its text needs, so it is measured. */
    private setRows(shown: Shown[]): void {
        this.shown = shown;
        this.width = this.scroller.clientWidth;
        const tall = new Map(shown.filter((row) => this.scene.run.isDamage(row.record))
            .map((row) => [row, this.line(row)]));
        const trial = element('div', '', ...tall.values());
        this.rows.append(trial);
        this.tops = [0];
        for (const [i, row] of shown.entries())
            this.tops.push(this.tops[i] + Math.max(ROW_HEIGHT, tall.get(row)?.offsetHeight ?? 0));
        trial.remove();
        this.rows.style.height = `${String(this.tops[shown.length])}px`;
        this.drawn = '';
    }

    private unfold(row?: Shown): void {
        if (!row || !this.shown)
            return;
        this.view.setOpen(String(row.record), true);
        this.setRows(this.shown.flatMap((one) => one === row ? one.folded ?? one : one));
    }

    private pastCount(): number {
        const shown = this.shown ?? [];
        const { run, instant } = this.scene;
        return firstIndex(shown.length,
                          (i) => run.numberOf(shown[i].record) > run.numberOf(instant));
    }

    /* A row must contain every word or "quoted phrase", and none that follows a minus. */
    private async filter(): Promise<void> {
        const { table, scene: { run } } = this;
        const hidden = this.input.value ? await table.hiddenText?.() : undefined;
        const terms = [...this.input.value.toLowerCase().matchAll(/(-?)(?:"([^"]+)"(?!\S)|(\S+))/g)]
            .map(([, minus, phrase, word]) => ({ wanted: !minus, text: phrase || word }));
        const lane = this.node.value;
        let found = table.records.map((record, index) => ({ record, index }));
        const isFiltered = terms.length > 0 || lane !== '' || this.onlyNotable;
        if (isFiltered)
            found = found.filter(({ record, index }) => {
                const row = table.row(index);
                const all = `${row.cells.join(' ')}\n${hidden?.(record) ?? ''}`.toLowerCase();
                return (!lane || row.lanes.includes(Number(lane)))
                    && (row.isNotable || !this.onlyNotable)
                    && terms.every(({ wanted, text }) => all.includes(text) === wanted);
            });
        this.status.textContent = isFiltered ? `${found.length.toLocaleString('en')} found` : '';
        const rows = found.concat(run.landmarks().map((record) => ({ record, index: -1 })))
            .sort((a, b) => run.numberOf(a.record) - run.numberOf(b.record))
            .filter((one, i, all) => one.record !== all[i - 1]?.record);
        this.setRows(!table.pattern || terms.length ? rows : fold(rows, table.pattern)
            .flatMap((one) => this.view.isOpen(String(one.record)) ? one.folded ?? one : one));
        this.update(true);
    }

    private foldLine(row: Shown, count: number): HTMLElement {
        const { run } = this.scene;
        return button('line fold', () => { this.unfold(row); this.drawRows(); },
            element('time', '', run.timeText(run.time[row.record], 1e8)), element('i', '', '▸'),
            element('span', 'message', `${count.toLocaleString('en')} more lines like these`));
    }

    private line({ record, index }: Shown): HTMLElement {
        const { run, instant, chosen } = this.scene;
        const row = index < 0 ? null : this.table.row(index);
        const step = run.steps.findIndex((one) => one.record === record);
        const cells = row?.cells.map((text, i) => {
            const column = this.table.columns[i].toLowerCase();
            return element('span', column, ...run.isDamage(record) ? prose(text)
                : column === 'path' ? pathParts(text) : [text]);
        });
        const words = step < 0 ? run.words(record)
            : [run.steps[step].words, run.steps[step].more].filter(Boolean).join(': ');
        const line = button(`line ${row ? `entry ${row.marks}` : 'landmark'}`,
            () => { this.scene.choose(record, true); },
            element('time', '', run.timeText(run.time[record], 1e8)),
            element('i', '', step < 0 ? '' : element('span', 'number', String(step + 1))),
            ...cells ?? [element('span', 'message', words)]);
        line.classList.toggle('hot', step >= 0 && run.steps[step].hot === true);
        line.classList.toggle('future', run.numberOf(record) > run.numberOf(instant));
        line.style.setProperty('--hue', String((row?.lanes[0] ?? 0) * 137 - 20));
        line.ariaPressed = String(record === chosen);
        return line;
    }

    private drawRows(): void {
        const { scrollTop, clientHeight } = this.scroller;
        const rowAt = (y: number) => firstIndex(this.tops.length, (i) => this.tops[i] >= y);
        const first = Math.max(0, rowAt(scrollTop) - BEYOND);
        const last = rowAt(scrollTop + clientHeight) + BEYOND;
        const state = [first, last, this.scene.instant, this.scene.chosen].join();
        if (state === this.drawn || !this.shown)
            return;
        this.drawn = state;
        placeRows(this.rows, this.shown.slice(first, last).map((row) =>
            row.folded ? this.foldLine(row, row.folded.length) : this.line(row)),
        first, (i) => this.tops[i], this.pastCount() - 1);
    }
}
