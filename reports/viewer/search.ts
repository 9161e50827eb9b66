/* SPDX-License-Identifier: Apache-2.0 */
/* Searches the events: first their words, and if none has the text, the lines of the trace. */
import { button, element } from './element';
import type { Run } from './run_index';
import type { Scene } from './scene';

const PAUSE_MS = 120; /* without a key before the search begins */

function searchWords(run: Run, wanted: string): number[] {
    const { texts, words } = run.data.records;
    const matching = texts.map((text) => text.toLowerCase().includes(wanted));
    return Array.from(run.between(-Infinity, Infinity, 0)).filter((i) =>
        run.isRecorded(i) ? matching[words[i]] : run.words(i).toLowerCase().includes(wanted));
}

export class Search {
    readonly input = element('input');
    readonly root: HTMLElement;
    private readonly status = element('span', 'found');
    private sought = ''; /* the text that `scene.found` belongs to */
    private at = -1;
    private timer = 0;

    constructor(private readonly scene: Scene, private readonly changed: () => void) {
        this.input.type = 'search';
        this.input.placeholder = 'Search  /';
        this.input.setAttribute('aria-label', 'Search events');
        this.status.setAttribute('role', 'status');
        this.root = element('span', 'search', this.status, this.input);
        for (const [by, sign, name] of [[-1, '‹', 'Previous'], [1, '›', 'Next']] as const)
            this.root.append(Object.assign(button('tool', () => { void this.next(by); }, sign),
                                           { ariaLabel: `${name} match` }));
        this.input.addEventListener('input', () => {
            clearTimeout(this.timer);
            this.timer = setTimeout(() => { void this.find(this.input.value); }, PAUSE_MS);
        });
        this.input.addEventListener('keydown', (event) => { void this.press(event); });
    }

    async find(text: string): Promise<void> {
        const wanted = text.trim().toLowerCase();
        if (this.input.value !== text)
            this.input.value = text;
        [this.at, this.sought] = [-1, ''];
        this.scene.found = wanted ? searchWords(this.scene.run, wanted) : [];
        let where = '';
        if (wanted && !this.scene.found.length) {
            const found = await this.scene.run.search(wanted);
            if (this.input.value !== text)
                return; /* something else is wanted by now */
            this.scene.found = found;
            where = this.scene.found.length ? ' in the trace' : '';
        }
        this.sought = text;
        this.status.textContent = wanted
            ? `${this.scene.found.length.toLocaleString('en')} found${where}` : '';
        this.changed();
    }

    /* Go to the next or previous event that was found. */
    private async next(by: 1 | -1): Promise<void> {
        clearTimeout(this.timer);
        if (this.sought !== this.input.value)
            await this.find(this.input.value);
        const { found } = this.scene;
        if (!found.length)
            return;
        this.at = this.at < 0 && by < 0 ? found.length - 1
            : (this.at + by + found.length) % found.length;
        this.status.textContent =
            `${(this.at + 1).toLocaleString('en')} of ${found.length.toLocaleString('en')}`;
        this.scene.choose(found[this.at], true);
    }

    private async press(event: KeyboardEvent): Promise<void> {
        event.stopPropagation();
        if (event.key === 'Enter') {
            await this.next(event.shiftKey ? -1 : 1);
        } else if (event.key === 'Escape') {
            this.input.blur();
            await this.find('');
        }
    }
}
