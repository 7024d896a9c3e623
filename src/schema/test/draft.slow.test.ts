import { describeRandomDrafts } from "./fixtures/random-drafts.ts";

describeRandomDrafts(300);
