/** Random tests draw the same in every run, so that one that fails fails again. Set up for every test file. */

import fc from "fast-check";

fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 1 });
