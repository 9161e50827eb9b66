/* SPDX-License-Identifier: Apache-2.0 */
/* Text from and for the terminal: what the command has printed, and commands to copy. */
import { button, element } from './element';

/* Charts and tables keep their columns; other lines wrap. */
export function terminalText(text: string): HTMLElement {
    const root = element('div', 'terminal', ...text.trimEnd().split('\n').map((line) => {
        const row = element('div', /\S {3,}\S|[─█▼▲]/.test(line) ? 'columns' : '', line);
        row.style.setProperty('--indent', `${String(line.search(/\S|$/) + 2)}ch`);
        return row;
    }));
    root.tabIndex = 0;
    return root;
}

export function command(text: string): HTMLElement {
    const shown = element('pre', '', text);
    /* A page that is served without TLS has no clipboard, so the text is selected too. */
    const write = async () => {
        getSelection()?.selectAllChildren(shown);
        await navigator.clipboard.writeText(shown.textContent);
    };
    const copy = button('tool', () => {
        write().then(() => { copy.textContent = 'Copied'; },
                     () => { copy.textContent = 'Selected: press Ctrl+C'; });
    }, 'Copy');
    shown.tabIndex = 0;
    return element('div', 'command', shown, copy);
}

/* A word as a shell takes it. */
export function quoted(word: string): string {
    return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
