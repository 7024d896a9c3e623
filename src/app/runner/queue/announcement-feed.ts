/** A worker's list of the runs that are announced at a server. */

import { once } from "node:events";
import { ANNOUNCEMENT_CHANNEL, type DistributedRunAnnouncement, readAnnouncement } from "./announcement.ts";
import type { QueueServer } from "./server.ts";

const POLL_MILLISECONDS = 1000;
/** A run that is not announced again for this many polls counts as ended. */
const MAX_SILENT_POLLS = 10;

interface Notice {
  readonly announcement: DistributedRunAnnouncement;
  /** Polls since its last announcement. Elapsed time would mislead: this process may have been too busy to receive. */
  silentPolls: number;
  isTaken: boolean;
  readonly over: AbortController;
}

export class AnnouncementFeed {
  readonly #notices = new Map<string, Notice>();
  /** Aborted and replaced whenever a new run is announced. */
  #news = new AbortController();

  static async of(server: QueueServer): Promise<AnnouncementFeed> {
    const feed = new AnnouncementFeed();
    await server.listen(ANNOUNCEMENT_CHANNEL, (message) => feed.#hear(message));
    setInterval(() => feed.#clear(), POLL_MILLISECONDS).unref();
    return feed;
  }

  /** Waits for the oldest run that it has not returned yet; `undefined` once `signal` is aborted. */
  async next(signal: AbortSignal): Promise<DistributedRunAnnouncement | undefined> {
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
      known.silentPolls = 0;
      return;
    }
    const over = new AbortController();
    this.#notices.set(read.id, { announcement: read, silentPolls: 0, isTaken: false, over });
    const news = this.#news;
    this.#news = new AbortController();
    news.abort();
  }

  #end(id: string): void {
    this.#notices.get(id)?.over.abort();
    this.#notices.delete(id);
  }

  /** Ends the runs that are no longer announced. */
  #clear(): void {
    for (const [id, notice] of this.#notices) if (++notice.silentPolls > MAX_SILENT_POLLS) this.#end(id);
  }
}
