/* SPDX-License-Identifier: Apache-2.0 */
import tseslint from 'typescript-eslint';

export default tseslint.config(
    tseslint.configs.strictTypeChecked,
    tseslint.configs.stylisticTypeChecked,
    {
        files: ['*.ts'],
        languageOptions: { parserOptions: { project: './tsconfig.json' } },
        rules: {
            'max-lines-per-function': ['error', 70],
            'max-lines': ['error', 600],
            'complexity': ['error', 20],
            'no-restricted-properties': ['error',
                { property: 'innerHTML', message: 'a trace is text: use element()' },
                { property: 'outerHTML', message: 'a trace is text: use element()' },
                { property: 'insertAdjacentHTML', message: 'a trace is text: use element()' }],
        },
    },
);
