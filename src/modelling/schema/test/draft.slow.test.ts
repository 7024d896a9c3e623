import { scaled } from "../../../test/fixtures/tiers.ts";
import { describeRandomDrafts } from "./fixtures/random-drafts.ts";

describeRandomDrafts(scaled(75));
