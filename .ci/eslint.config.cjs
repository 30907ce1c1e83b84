// The rules for all files that .ci/lint finds, also for those without an extension.
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  {
    files: [() => true],
    rules: js.configs.recommended.rules,
    languageOptions: {globals: globals.node},
  },
  {
    // The pages load these as scripts. Names that several of them share are declared with "global" and "exported".
    files: ['**/src/main/resources/**/*.js'],
    languageOptions: {sourceType: 'script', globals: globals.browser},
  },
];
