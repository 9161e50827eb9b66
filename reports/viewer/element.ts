/* SPDX-License-Identifier: Apache-2.0 */
/* Creates elements. Text comes into the page only here, and only as text: nothing in a trace can
 * become markup. */

/* Spell out control and bidirectional characters, which could hide or reorder text. */
function inert(text: string): string {
    return text.replace(/(?![\t\n]|\r\n)[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu,
                        (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

export function element<K extends keyof HTMLElementTagNameMap>(
    tag: K, className = '', ...content: (Node | string)[]
): HTMLElementTagNameMap[K] {
    const e = document.createElement(tag);
    if (className)
        e.className = className;
    e.append(...content.map((part) => typeof part === 'string' ? inert(part) : part));
    return e;
}

export function button(className: string, press: () => void,
                       ...content: (Node | string)[]): HTMLButtonElement {
    const b = element('button', className, ...content);
    b.type = 'button';
    b.addEventListener('click', press);
    return b;
}

/* A text in which code stands in backquotes. One that has no partner stays as it is. */
export function prose(text: string): (Node | string)[] {
    return text.split(/`([^`]+)`/).map((part, i) => i % 2 ? element('code', '', part) : part);
}

/* The likely causes of a failure. Indented ones quote calls and log lines. */
export function clueLines(clues: string[] = []): HTMLElement[] {
    return clues.map((clue) => clue.startsWith(' ') ? element('p', 'clue quoted', clue.trimStart())
        : element('p', 'clue', ...prose(clue)));
}

/* Replace a part of the page. If it has the focus, the first new link or button gets that. */
export function expand(old: HTMLElement, parts: HTMLElement[]): void {
    const hadFocus = old.contains(document.activeElement);
    const [first] = parts;
    old.replaceWith(...parts);
    if (hadFocus)
        (first.querySelector<HTMLElement>('a, button') ?? first).focus({ preventScroll: true });
}

/* A shape of a small drawing. */
export function shape(tag: string, attributes: Record<string, string | number>,
                      ...content: Node[]): SVGElement {
    const e = document.createElementNS('http://www.w3.org/2000/svg', tag);
    for (const [name, value] of Object.entries(attributes))
        e.setAttribute(name, String(value));
    e.append(...content);
    return e;
}
