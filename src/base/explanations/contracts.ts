/**
 * The contracts, each with its summary. A contract names the assumptions that come with a host or with a feature that the user has
 * chosen. They are the same in every such run, so a report names only the contract.
 */

export const CONTRACTS = {
  javascript: "nodes of the host `javascript` have their own state, clock and timers",
  go: "nodes of `goProgram` keep their state where the dump sees it",
  goroutines: "goroutines and timers of Go run in one order within an input",
  java: "nodes of `javaProgram` run on the kit's scheduler, and share nothing",
  python: "nodes of `python` keep their state where the dump sees it",
  rust: "nodes of `rustProgram` show their state by `Debug`, and send JSON",
  program: "nodes of `program` share a process, and show their state in a dump",
  webassembly: "nodes of `webassembly` do the same as your native build",
  nodes: "how the network, storage, clients and options of `nodeModel` behave",
  compiled: "compiled code with one struct of state does the same as your native build",
  observer: "`withObserver` sees every leader, commit and change of members",
};

export type ContractId = keyof typeof CONTRACTS;
