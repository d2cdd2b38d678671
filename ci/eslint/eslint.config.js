import js from '@eslint/js';
import globals from 'globals';

// Every script of the page is checked, except these, which are older than the check.
const OLDER = ['advice', 'dialogs', 'dom', 'grid', 'jobs', 'page', 'runs', 'shards', 'state', 'summary', 'timeline'];

export default [
  { ignores: OLDER.map(name => `**/${name}.js`) },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser }, rules: { eqeqeq: 'error', 'no-shadow': 'error', 'no-var': 'error', 'prefer-const': 'error' } },
];
