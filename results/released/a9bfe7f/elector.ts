import { defineNode, type Env, javascript, nodeModel } from "muchado/nodes";

class Elector {
  leads = false;

  constructor(
    private env: Env,
    public term = 0,
  ) {
    setInterval(() => this.#campaign(), 150);
  }

  /** Votes at most once in a term. */
  vote(term: number): boolean {
    if (term <= this.term) return false;
    [this.term, this.leads] = [term, false];
    this.env.store({ term });
    return true;
  }

  #campaign(): void {
    const term = this.term + 1;
    this.vote(term);
    this.env.peers.forEach(async (peer) => {
      // Among three nodes, one more vote is a majority.
      if ((await this.env.call(peer, term)) && term === this.term) this.leads = true;
    });
  }
}

export const node = defineNode({
  start: (env) => new Elector(env, Number(env.stored.term ?? 0)),
  receive: (elector, term: number) => elector.vote(term),
  timers: { election: (_, env) => env.fire() },
  observe: ({ term, leads }) => ({ term, leads }),
  dump: ({ term, leads }) => [term, leads],
});

export default nodeModel({
  name: "election",
  about: "an election by remote calls",
  host: javascript(import.meta.url),
  timers: { election: 2 },
});
