import { describePackedSearches } from "./test-packed-search.ts";

describePackedSearches(200);
