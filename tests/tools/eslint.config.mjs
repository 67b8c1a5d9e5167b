// For scripts/lint-scripts.sh. Paths count from the root of the checkout.
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  // The tests run in Node, and hand functions to a browser.
  { ignores: ['src/console/**'], languageOptions: { globals: globals.node } },
];
