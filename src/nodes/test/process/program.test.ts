import { fileURLToPath } from "node:url";
import { program } from "../../hosts/process/program.ts";
import { testHost } from "../fixtures/host-suite.ts";

const script = fileURLToPath(new URL("../fixtures/sum-program.js", import.meta.url));

testHost("a program", () => program({ command: [process.execPath, script], callSeconds: 0.7 }));
