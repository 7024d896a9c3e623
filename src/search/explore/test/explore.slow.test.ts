import { scaled } from "../../../test/fixtures/tiers.ts";
import { describePackedSearches } from "./fixtures/packed-search.ts";

describePackedSearches(scaled(100));
