/* SPDX-License-Identifier: Apache-2.0 */
/* Light and dark. The colours stand in style.css; the chart reads them from there. */

const NAMES = ['paper', 'panel', 'rule', 'ink', 'faint', 'lead', 'on-lead', 'alarm', 'on-alarm',
    'alarm-band', 'idle', 'pause', 'cut', 'ill', 'store', 'on-store', 'found', 'after',
    'nobody', 'good'] as const;

export type ColorName = typeof NAMES[number];
export type Colors = Record<ColorName, string>;

export function readColors(): Colors {
    const style = getComputedStyle(document.documentElement);
    return Object.fromEntries(NAMES.map((name) =>
        [name, style.getPropertyValue(`--${name}`).trim()])) as Colors;
}

const dark = matchMedia('(prefers-color-scheme: dark)');
const watchers = new Set<() => void>();

function setTheme(isDark: boolean): void {
    document.documentElement.dataset.theme = isDark ? 'dark' : 'light';
    for (const changed of watchers)
        changed();
}

/* Store the reader's choice if one is given, and return it. Some viewers forbid all storage. */
function storedTheme(choice?: string): string | null {
    try {
        if (choice)
            localStorage.setItem('muster-theme', choice);
        return localStorage.getItem('muster-theme');
    } catch {
        return null;
    }
}

export function toggleTheme(): void {
    const isDark = document.documentElement.dataset.theme !== 'dark';
    storedTheme(isDark === dark.matches ? 'system' : isDark ? 'dark' : 'light');
    setTheme(isDark);
}

/* Call `changed` after every change of the colours, until the signal aborts. */
export function watchTheme(changed: () => void, signal: AbortSignal): void {
    watchers.add(changed);
    signal.addEventListener('abort', () => watchers.delete(changed));
}

export function startTheme(): void {
    const apply = () => {
        const stored = storedTheme();
        setTheme(stored === 'dark' || (stored !== 'light' && dark.matches));
    };
    apply();
    dark.addEventListener('change', apply);
}
