import { describeIdioms } from "./fixtures/idioms.ts";

describeIdioms(60);
