// The eslint rules for all JavaScript in this repository. .ci/javascript/run applies them.
import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

const pages = 'tools/conclave-web/pages';
const client = 'tools/clients/typescript';

export default [
  js.configs.recommended,
  {
    languageOptions: { ecmaVersion: 'latest', sourceType: 'module', globals: globals.node },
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
  // Pages and the client package run in browsers. Text that members write must never become HTML or script.
  {
    files: [`${pages}/**/*.{ts,tsx}`, `${client}/src/**/*.ts`],
    languageOptions: { parser: typescript.parser, parserOptions: { project: true } },
    plugins: { '@typescript-eslint': typescript.plugin },
    rules: {
      ...typescript.configs.eslintRecommended.rules, // turns off what tsc checks
      'no-unused-vars': 'off',
      // Prettier does not wrap comments and strings.
      // A sentence stays one literal, and Prettier puts a space of JSX beyond the last column.
      'max-len': ['error', { code: 100, ignorePattern: String.raw`^\s*(one: |other: )?('.*'|".*"),?$|\{' '\}$` }],
      // No value has the type `any`, and nothing silences the type checker.
      ...Object.fromEntries(['no-explicit-any', 'no-non-null-assertion', 'no-unsafe-argument', 'no-unsafe-assignment',
        'no-unsafe-call', 'no-unsafe-function-type', 'no-unsafe-member-access', 'no-unsafe-return', 'no-wrapper-object-types',
        'use-unknown-in-catch-callback-variable'].map((rule) => [`@typescript-eslint/${rule}`, 'error'])),
      '@typescript-eslint/ban-ts-comment': ['error', { 'ts-expect-error': true }],
      'no-restricted-syntax': ['error', {
        selector: ':not(VariableDeclarator, ReturnStatement) > TSAsExpression[typeAnnotation.typeName.name!="const"]',
        message: 'Cast only a whole variable or return value, where data enters the pages.',
      }, {
        selector: 'JSXAttribute[name.name=/^(innerHTML|outerHTML|dangerouslySetInnerHTML)$/]',
        message: 'Text would become HTML: use JSX.',
      }, {
        selector: 'CallExpression[callee.name=/^tx?$/] > .arguments:first-child:not(Literal, ObjectExpression), '
          + 'CallExpression[callee.name=/^tx?$/] > ObjectExpression:first-child > Property[value.type!="Literal"]',
        message: 'Write the sentence as a literal, so that sentences.mjs finds it.',
      }, {
        selector: 'JSXElement:not([openingElement.name.name=/^(code|pre)$/]) > JSXText[value=/[A-Za-z]{2}/], JSXFragment > JSXText[value=/[A-Za-z]{2}/], '
          + 'JSXAttribute[name.name=/^(alt|aria-label|caption|help|label|note|placeholder|title)$/] > Literal[value=/[A-Za-z]{2}/]',
        message: 'Pass the text through t or tx, so that it can be translated.',
      }],
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'dangerouslySetInnerHTML']
        .map((property) => ({ property, message: 'Text would become HTML: use JSX.' }))],
    },
  },
  { files: [`${client}/src/answers.ts`], rules: { 'max-len': 'off' } }, // generated
  // Tests run in Node.js, but pass some functions to a browser, which runs them.
  { files: ['tests/web/**', 'tests/journeys/**'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
