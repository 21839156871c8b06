import js from "@eslint/js";
import globals from "globals";

/** @type {import("eslint").Linter.Config[]} */
export default [
  js.configs.recommended,
  { files: ["simulator/web/src/main/**"], languageOptions: { globals: globals.browser } },
  { ignores: ["simulator/web/src/main/**"], languageOptions: { globals: globals.node } },
];
