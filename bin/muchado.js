#!/usr/bin/env node
// The command line.

require("./start.js")("cli/main.js", __filename);
