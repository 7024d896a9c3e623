import { javascript } from "../../nodes.ts";
import { testHost } from "../fixtures/host-suite.ts";

testHost("the JavaScript host", () =>
  javascript(new URL("./fixtures/sum.js", import.meta.url), { callSeconds: 0.3 }),
);
