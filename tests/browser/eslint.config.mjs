// Lints the page of the workbench, and the scripts that drive browsers. Run from the root of the repository.
import { createRequire } from 'node:module'
import { resolve } from 'node:path'

const require = createRequire(resolve('target/tools/node/package.json'))
const globals = require('globals')

export default [
  require('@eslint/js').configs.recommended,
  { rules: { 'no-unused-vars': ['error', { varsIgnorePattern: '^_', argsIgnorePattern: '^_' }], 'prefer-const': 'error', 'max-len': ['error', 160] } },
  { files: ['**/*.js'], languageOptions: { globals: globals.browser } },
  { files: ['**/*.mjs'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
]
