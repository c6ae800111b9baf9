// The eslint rules for all JavaScript in this repository. .ci/javascript/run applies them.
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    languageOptions: { ecmaVersion: 2024, sourceType: 'module', globals: globals.node },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      eqeqeq: 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-implicit-coercion': ['error', { boolean: false }],
      'no-throw-literal': 'error',
      'no-unused-vars': ['error', { args: 'after-used', caughtErrors: 'none' }],
      'no-empty': ['error', { allowEmptyCatch: false }],
    },
  },
  // Scripts must run with Debian 12's Node.js 18.
  {
    files: ['**/*.mjs'],
    rules: {
      'no-restricted-properties': ['error', ...['with', 'toSorted', 'toReversed', 'toSpliced', 'groupBy', 'withResolvers']
        .map((property) => ({ property, message: 'Node.js 18 does not have it.' }))],
    },
  },
  // Pages run in browsers. Text that members write must never become HTML or script.
  {
    files: ['tools/conclave-web/pages/**/*.js'],
    languageOptions: { globals: globals.browser },
    rules: {
      'max-len': ['error', { code: 160, ignoreUrls: true, ignoreTemplateLiterals: true }],
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'dangerouslySetInnerHTML']
        .map((property) => ({ property, message: 'Text would become HTML: use a template (lib/html.js).' }))],
    },
  },
  // Tests run in Node.js, but pass some functions to a browser, which runs them.
  { files: ['tests/web/**'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
