/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzzes the viewer's reader of settings, with a fixed seed and without a browser. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';

const ROUNDS = 5000;
const PIECES = ['{', '}', '[', ']', ', ', ',', ': ', ':', "'", '"', '\\', ' ', '.', 'a', 'é', '5ns',
    '7ppm', '9'.repeat(400)];

async function loadReader() {
    const code = execFileSync('esbuild', ['settings_reader.ts', '--bundle', '--format=esm']);
    return (await import(`data:text/javascript;base64,${code.toString('base64')}`)).readSettings;
}

function generator() {
    let state = 1;
    const below = (limit) => (state = state * 48271 % 2147483647) % limit;
    const several = (most, make) => Array.from({ length: below(most + 1) }, (_, i) => make(i));
    const text = (most) => several(most, () => PIECES[below(PIECES.length)]).join('');
    return { below, several, text };
}

const quoted = (text) => `'${text.replaceAll("'", "''")}'`;

/* Returns the text of a mapping, and adds to `expected` what it says. */
function mapping(random, path, expected) {
    const entries = random.several(3, (i) => {
        const key = `${i}${random.text(3)}`;
        const kind = random.below(path.length < 3 ? 3 : 2);
        if (kind === 2)
            return `${quoted(key)}: ${mapping(random, [...path, key], expected)}`;
        const value = kind === 0 ? `x${random.text(5)}`
            : `[${random.several(3, () => `{k: ${JSON.stringify(random.text(5))}}`).join(', ')}]`;
        expected.set([...path, key].join('.'), value);
        return `${quoted(key)}: ${kind === 0 ? quoted(value) : value}`;
    });
    return `{${entries.join(', ')}}`;
}

export const readerChecks = {
    async 'settings: signs in quoted texts stay text'() {
        const [readSettings, random] = [await loadReader(), generator()];
        for (let round = 0; round < ROUNDS; round++) {
            const expected = new Map();
            const text = mapping(random, [], expected);
            assert.deepEqual(readSettings(text), expected, text);
        }
    },

    async 'settings: a damaged text does not stop the page'() {
        const [readSettings, random] = [await loadReader(), generator()];
        for (let round = 0; round < ROUNDS; round++) {
            const text = random.text(20);
            assert.doesNotThrow(() => readSettings(text), text);
        }
    },
};
