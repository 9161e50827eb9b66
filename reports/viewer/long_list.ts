/* SPDX-License-Identifier: Apache-2.0 */
/* A list that shows its first items, and a button for more. A link keeps it as long as it was. */
import type { View } from './address';
import { button, expand } from './element';

const GROWTH = 10; /* each press shows this many times as many items as the last */

/* The elements of the first `count` items, and the button if there are others.
 * name: the list's own on its page. */
export function longList<T>(view: View, name: string, items: T[], count: number,
                            show: (item: T) => HTMLElement): HTMLElement[] {
    const first = items.slice(0, count).map(show);
    if (items.length <= count)
        return first;
    const key = `${name.replaceAll(',', '')}-${String(count)}`;
    const rest = () => longList(view, name, items.slice(count), GROWTH * count, show);
    if (view.isOpen(key))
        return [...first, ...rest()];
    const more = button('more', () => { expand(more, rest()); view.setOpen(key, true); },
                        `${String(items.length - count)} more`);
    return [...first, more];
}
