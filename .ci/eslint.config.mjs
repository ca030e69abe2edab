import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["broker-node/features/console/src/main/console/**"], languageOptions: { globals: globals.browser } },
  { ignores: ["broker-node/features/console/src/main/console/**"], languageOptions: { globals: globals.node } },
  // Browser tests pass functions to the page.
  { files: ["system-tests/console/**"], languageOptions: { globals: globals.browser } },
];
