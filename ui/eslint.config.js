import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import globals from 'globals';
import ts from 'typescript-eslint';
import svelteConfig from './svelte.config.js';

export default ts.config(
  { ignores: ['dist', 'node_modules', 'src/generated'] },
  js.configs.recommended,
  ...ts.configs.strict,
  ...svelte.configs.recommended,
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    languageOptions: { parserOptions: { parser: ts.parser, svelteConfig } },
  },
  {
    rules: {
      'max-lines': ['error', { max: 500 }],
      'no-console': 'error',
      'no-undef': 'off',
      eqeqeq: 'error',
      '@typescript-eslint/no-unused-vars': ['error', { ignoreRestSiblings: true }],
      // Bookkeeping that nothing draws stays in plain maps and sets; what is drawn is $state of its own.
      'svelte/prefer-svelte-reactivity': 'off',
    },
  },
  {
    // Only the files that put the app together know all of it.
    ignores: ['src/main.ts', 'src/Root.svelte', 'src/commands/run.ts', '**/*.test.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '^([.]|.*/app)/app([.][jt]s)?$',
              message: 'Take only the part of the app that you need. See docs/internals/README.md.',
            },
          ],
        },
      ],
    },
  },
);
