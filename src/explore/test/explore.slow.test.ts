import { describePackedSearches } from "./fixtures/packed-search.ts";

describePackedSearches(200);
