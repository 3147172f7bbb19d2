// The rules for files that tests/lint/exempt.txt does not list. `./test lint` runs ESLint in the root folder.
import js from '@eslint/js';
import reactHooks from 'eslint-plugin-react-hooks';
import globals from 'globals';
import typescript from 'typescript-eslint';

export default [
  js.configs.recommended,
  ...typescript.configs.recommended,
  reactHooks.configs.flat['recommended-latest'],
  { files: ['**/*.{js,jsx,mjs,cjs}'], languageOptions: { globals: { ...globals.browser, ...globals.node } } },
];
