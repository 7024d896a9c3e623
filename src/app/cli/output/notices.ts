/** Shows the runner's notices on stderr. With `--json`, a command without an answer still prints one document on stdout. */

import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import { failureDocument } from "../../../reports/runs/failure-document.ts";
import { noticeLine, sendNoticesTo } from "../../runner/process/notices.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { argumentsBeforeDoubleDash } from "../options/option-words.ts";
import { hasPrinted, print, printError } from "./streams.ts";

/** Shows the notices of the command that was typed as `words`. */
export function installNoticePrinter(words: readonly string[]): void {
  const options = argumentsBeforeDoubleDash(words);
  const isDocumentDue = options.some(
    (word, i) =>
      ["--json", "--reporter=json"].includes(word) || (word === "json" && options[i - 1] === "--reporter"),
  );
  const remark = (text: string): void => printError(noticeLine(text));
  sendNoticesTo({
    remark,
    noAnswer(exitCode, message) {
      remark(message);
      if (isDocumentDue && !hasPrinted())
        print(jsonText(failureDocument({ tool: readToolVersion(), exitCode, message })));
    },
  });
}
