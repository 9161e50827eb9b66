/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the page's address behind #: which page is open, and what is in view. A link with it
 * opens the report at the same place. */
import { element } from './element';

export type Address = Record<string, string>;

let overview: Address | undefined; /* what was last in view on the page of all runs */

function readAddress(): Address {
    return Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
}

export function link(address: Address): string {
    return `#${new URLSearchParams(address).toString()}`;
}

/* A link to the page of all runs as it was left. unseen: where it leads until that was open. */
export function allRunsLink(text = '‹ All runs', unseen: Address = { all: '' }): HTMLElement {
    const back = element('a', 'back', text);
    back.href = link(overview ? { ...overview, all: '' } : unseen);
    return back;
}

/* Open another page. The browser's Back returns to this one. */
export function go(address: Address): void {
    location.hash = link(address);
}

/* What is in view on the open page. Its parts read their state from here and note each change, so
 * that a link, a reload and Back restore all of it. */
export class View {
    private readonly address = readAddress();
    private hash = location.hash;
    private timer = 0;

    /* signal: the page's; once that page is left, nothing is written. */
    constructor(readonly signal: AbortSignal) {
        for (const leaving of ['click', 'change'])
            addEventListener(leaving, () => { this.write(); }, { signal, capture: true });
    }

    /* This is the page of all runs, to which others link. */
    keepAsOverview(): void {
        overview = this.address;
    }

    has(key: string): boolean {
        return Object.hasOwn(this.address, key);
    }

    get(key: string): string {
        return this.has(key) ? this.address[key] : '';
    }

    /* Undefined unless it is a number. */
    number(key: string): number | undefined {
        const value = Number(this.get(key) || NaN);
        return Number.isFinite(value) ? value : undefined;
    }

    /* An empty value removes its key. This adds no entry to the browser's history. It is written
     * when the view rests, because browsers limit how often a page may do that. */
    set(changes: Address): void {
        for (const [key, value] of Object.entries(changes)) {
            if (value)
                this.address[key] = value;
            else
                Reflect.deleteProperty(this.address, key);
        }
        clearTimeout(this.timer);
        this.timer = setTimeout(() => { this.write(); }, 250);
    }

    /* The names of the parts that are open, which have no commas. */
    isOpen(name: string): boolean {
        return this.get('open').split(',').includes(name);
    }

    setOpen(name: string, isOpen: boolean): void {
        const others = this.get('open').split(',').filter((one) => one && one !== name);
        this.set({ open: (isOpen ? [...others, name] : others).join() });
    }

    /* Restore an element from the view, and note its changes. */
    keepOpen(name: string, details: HTMLDetailsElement): HTMLDetailsElement {
        details.open = this.isOpen(name);
        details.addEventListener('toggle', () => { this.setOpen(name, details.open); });
        return details;
    }

    keepValue(key: string, field: HTMLInputElement | HTMLSelectElement): void {
        field.value = this.get(key);
        if (field instanceof HTMLSelectElement && field.selectedIndex < 0)
            field.selectedIndex = 0;
        field.addEventListener('input', () => { this.set({ [key]: field.value }); });
    }

    private write(): void {
        /* A link changes the address at once, but `hashchange` may come after the timer. */
        if (!this.timer || this.signal.aborted || location.hash !== this.hash)
            return;
        clearTimeout(this.timer);
        this.timer = 0;
        history.replaceState(null, '', link(this.address));
        this.hash = location.hash;
    }
}
