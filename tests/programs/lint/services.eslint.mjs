/* SPDX-License-Identifier: Apache-2.0 */
import js from '@eslint/js';

export default [
    js.configs.recommended,
    /* TypeScript knows the globals of Node, and finds what is undefined. */
    { languageOptions: { sourceType: 'commonjs' }, rules: { 'no-undef': 'off' } },
];
