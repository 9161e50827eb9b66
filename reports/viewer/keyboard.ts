/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of a run's page. */

export interface KeyActions {
    pan: (share: number) => void;
    zoom: (factor: number) => void;
    neighbour: (by: 1 | -1) => void;
    step: (number: number) => void;
    failure: () => void;
    whole: () => void;
    cause: () => void;
    lane: () => void;
    shift: (share: number) => void;
    search: () => void;
    leave: () => void;
}

/* Fields take all keys, and texts that scroll take the arrows. */
function needsKey({ target, key }: KeyboardEvent): boolean {
    return target instanceof Element && (target.matches('input, select')
        || (key.startsWith('Arrow') && target.matches('.terminal, pre'))
        || (['ArrowUp', 'ArrowDown'].includes(key) && target.closest('.details') !== null));
}

/* Listen until the signal aborts. */
export function listenToKeys(actions: KeyActions, signal: AbortSignal): void {
    const keys: Record<string, () => void> = {
        'ArrowLeft': () => { actions.pan(-0.15); },
        'ArrowRight': () => { actions.pan(0.15); },
        'ArrowUp': () => { actions.neighbour(-1); },
        'ArrowDown': () => { actions.neighbour(1); },
        '+': () => { actions.zoom(0.7); },
        '=': () => { actions.zoom(0.7); },
        '-': () => { actions.zoom(1 / 0.7); },
        '0': actions.whole,
        'f': actions.failure,
        'c': actions.cause,
        'n': actions.lane,
        ',': () => { actions.shift(-0.02); },
        '.': () => { actions.shift(0.02); },
        '/': actions.search,
        'Escape': actions.leave,
    };
    for (let number = 1; number <= 9; number++)
        keys[String(number)] = () => { actions.step(number); };
    addEventListener('keydown', (event) => {
        const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
        if (event.ctrlKey || event.metaKey || event.altKey || !(key in keys) || needsKey(event))
            return;
        event.preventDefault();
        keys[key]();
    }, { signal });
}
