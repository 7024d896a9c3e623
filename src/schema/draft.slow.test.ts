import { describeRandomDrafts } from "./test-random-drafts.ts";

describeRandomDrafts(300);
