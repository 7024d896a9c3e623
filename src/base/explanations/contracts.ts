/**
 * The contracts, each with its summary. A contract names the assumptions that come with a host or with a feature that the user has
 * chosen. They are the same in every such run, so a report names only the contract.
 */

export const ASSUMPTION_CONTRACTS = {
  javascript: "nodes of the host `javascript` have their own state, clock and timers",
  go: "nodes of `goProgram` keep all their state where the dump shows it",
  goroutines: "a Go node's goroutines and timers run in one fixed order for each input",
  java: "nodes of `javaProgram` run on Muchado's scheduler, and share no state",
  python: "nodes of `python` keep all their state where the dump shows it",
  rust: "nodes of `rustProgram` show all their state in `Debug`, and send JSON",
  program: "nodes of `program` share a process, and show their state in a dump",
  webassembly: "nodes of `webassembly` behave like your native build",
  nodes: "how the network, storage, clients and options of `nodeModel` behave",
  clients: "how the services, the clock and the code of `clientModel` behave",
  compiled: "code that is compiled to WebAssembly behaves like your native build",
  observer: "`withObserver` sees every leader, commit and change of members",
};

export type AssumptionContractId = keyof typeof ASSUMPTION_CONTRACTS;
