import { sliced } from "../../test/fixtures/length.ts";
import { describeRandomDrafts } from "./fixtures/random-drafts.ts";

describeRandomDrafts(sliced(300));
