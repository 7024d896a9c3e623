/** The simulations and searches that go on at a server, as far as a worker has heard. */

import { once } from "node:events";
import { ANNOUNCEMENTS, type Announcement, readAnnouncement } from "./announcement.ts";
import type { Server } from "./server.ts";

const LOOK_MILLISECONDS = 1000;
/** A run of which nothing was heard between so many looks has ended without a word. */
const MOST_SILENT_LOOKS = 10;

interface Notice {
  readonly announcement: Announcement;
  /** Looks since it was heard of. Time would not do: this process may have been too busy to hear. */
  silentLooks: number;
  isTaken: boolean;
  readonly over: AbortController;
}

export class AnnouncementFeed {
  readonly #server: Server;
  readonly #notices = new Map<string, Notice>();
  /** Aborted, and another one, whenever there is a new notice. */
  #news = new AbortController();

  private constructor(server: Server) {
    this.#server = server;
  }

  static async of(server: Server): Promise<AnnouncementFeed> {
    const feed = new AnnouncementFeed(server);
    await server.listen(ANNOUNCEMENTS, (message) => feed.#hear(message));
    setInterval(() => feed.#clear(), LOOK_MILLISECONDS).unref();
    return feed;
  }

  /** The run that has gone on for longest and was not handed out; `undefined` once `signal` is aborted. */
  async next(signal: AbortSignal): Promise<Announcement | undefined> {
    while (!signal.aborted) {
      const notice = [...this.#notices.values()].find(({ isTaken }) => !isTaken);
      if (notice !== undefined) {
        notice.isTaken = true;
        return notice.announcement;
      }
      await once(AbortSignal.any([signal, this.#news.signal]), "abort");
    }
    return undefined;
  }

  /** Aborted when a run is over. */
  endOf(id: string): AbortSignal {
    return this.#notices.get(id)?.over.signal ?? AbortSignal.abort();
  }

  #hear(message: unknown): void {
    const read = readAnnouncement(message);
    if (read === undefined) return;
    if ("over" in read) {
      this.#end(read.over);
      return;
    }
    const known = this.#notices.get(read.id);
    if (known !== undefined) {
      known.silentLooks = 0;
      return;
    }
    const over = new AbortController();
    this.#notices.set(read.id, { announcement: read, silentLooks: 0, isTaken: false, over });
    const news = this.#news;
    this.#news = new AbortController();
    news.abort();
  }

  #end(id: string): void {
    this.#notices.get(id)?.over.abort();
    this.#notices.delete(id);
  }

  /** Ends what is silent, and removes what it has left at the server. */
  #clear(): void {
    for (const [id, notice] of this.#notices) {
      if (++notice.silentLooks <= MOST_SILENT_LOOKS) continue;
      this.#end(id);
      this.#server.remove(id).catch(() => {});
    }
  }
}
