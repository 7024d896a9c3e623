import { sliced } from "../../test/fixtures/length.ts";
import { describeIdioms } from "./fixtures/idioms.ts";

describeIdioms(sliced(60));
