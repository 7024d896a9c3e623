// The child process in which `check()` and the MCP server check a named target. Its first argument, `check`, lets it share the
// code cache of that command.

require("./start.js")("app/runner/child-main.js", __filename);
