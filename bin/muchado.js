#!/usr/bin/env node
// The command line.

require("./start.js")("app/cli/main.js", __filename);
