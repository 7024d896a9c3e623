import { describeIdioms } from "./test-idioms.ts";

describeIdioms(60);
