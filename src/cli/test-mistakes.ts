/** For tests: files with what can be wrong in them. */

import { counting, folder } from "./test-command.ts";

export function mistakenFolder(): string {
  return folder({
    "notes.txt": "",
    "kv.ado": "",
    "bad.ado": "ADO KV { shared kv : ; }",
    "empty.ts": "export const nothing = {};",
    "syntax.ts": "\n\nconst answer = = 42;",
    "import.ts": 'import { modle } from "muchado"; export default modle({});',
    "throws.ts":
      'interface Nothing {}\n\nfunction fail(): never {\n  throw new TypeError("no way \\x1b[2J");\n}\nfail();',
    "model.ts": counting(),
  });
}
