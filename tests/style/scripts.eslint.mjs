/* SPDX-License-Identifier: Apache-2.0 */
import js from '@eslint/js';
import globals from 'globals';

export default [
    js.configs.recommended,
    { languageOptions: { globals: globals.node } },
    /* These also run functions in the page. */
    { files: ['tests/report/*'], languageOptions: { globals: globals.browser } },
];
