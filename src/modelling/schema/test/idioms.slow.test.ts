import { scaled } from "../../../test/fixtures/tiers.ts";
import { describeIdioms } from "./fixtures/idioms.ts";

describeIdioms(scaled(15));
