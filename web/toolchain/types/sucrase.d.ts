// Sucrase keeps the types of its inner modules in another folder.

declare module "sucrase/dist/esm/parser/traverser/base.js" {
  export { state } from "sucrase/dist/types/parser/traverser/base.js";
}
declare module "sucrase/dist/esm/parser/tokenizer/index.js" {
  export { IdentifierRole } from "sucrase/dist/types/parser/tokenizer/index.js";
}
declare module "sucrase/dist/esm/parser/tokenizer/types.js" {
  export { TokenType } from "sucrase/dist/types/parser/tokenizer/types.js";
}
declare module "sucrase/dist/esm/parser/tokenizer/state.js" {
  export { default } from "sucrase/dist/types/parser/tokenizer/state.js";
}
