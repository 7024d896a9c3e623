import { sliced } from "../../test/fixtures/length.ts";
import { describePackedSearches } from "./fixtures/packed-search.ts";

describePackedSearches(sliced(200, 2));
