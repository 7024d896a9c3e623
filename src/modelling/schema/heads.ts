/** The parameter domain for receiving from FIFO channels: the first message of each channel. */

import type { Domain } from "./domain.ts";
import type { GeneratedCodeUnit } from "./drafts/code-unit.ts";
import type { PackedAddress } from "./drafts/layout.ts";
import type { Scalar } from "./drafts/type.ts";
import type { Fifo, MutableListType } from "./types/list.ts";
import { RecordValueType } from "./types/record-values.ts";
import type { MutableNestedArrayType } from "./types/rows.ts";
import { NodeType, type RangeType } from "./types/values.ts";

/** The first message of a channel, with the channel's ends. */
export interface Head<V> {
  readonly from: number;
  readonly to: number;
  readonly message: V;
}

/** The first message of each channel that is not empty. */
export class ChannelHeadsDomain<V> implements Domain<Head<V>> {
  readonly numbering = undefined;
  readonly within: MutableNestedArrayType<readonly (readonly V[])[], readonly Fifo<V>[]>;

  constructor(channels: MutableNestedArrayType<readonly (readonly V[])[], readonly Fifo<V>[]>) {
    this.within = channels;
  }

  get type(): Scalar<Head<V>> {
    const { fifo, from, to } = this.#parts;
    return new RecordValueType(Object.entries({ from, to, message: fifo.item }));
  }

  loopSource(
    unit: GeneratedCodeUnit,
    words: string,
    address: PackedAddress,
    body: (code: string, value: string) => string,
  ): string {
    const { fifo, from, to } = this.#parts;
    const decode = (code: string): string => fifo.item.decoderSource(unit, code);
    return (address as readonly PackedAddress[])
      .flatMap((row, i) =>
        (row as readonly PackedAddress[]).map((channel, j) => {
          const pair = i * to.size + j;
          return fifo.headSource(words, channel, (head) => {
            const ends = `from: ${from.decode(i)}, to: ${to.decode(j)}`;
            return body(
              `(${head} * ${from.size * to.size} + ${pair})`,
              `{ ${ends}, message: ${decode(head)} }`,
            );
          });
        }),
      )
      .join("\n");
  }

  choices(current: unknown): readonly Head<V>[] {
    const { from, to } = this.#parts;
    return (current as readonly (readonly (readonly V[])[])[]).flatMap((row, i) =>
      row.flatMap((channel, j) =>
        channel.length === 0 ? [] : [{ from: from.decode(i), to: to.decode(j), message: channel[0]! }],
      ),
    );
  }

  print({ from, to, message }: Head<V>): string {
    const parts = this.#parts;
    return `${parts.from.print(from)}→${parts.to.print(to)} ${parts.fifo.item.print(message)}`;
  }

  nodesIn({ to }: Head<V>): readonly string[] {
    const receiver = this.#parts.to;
    return receiver instanceof NodeType ? [receiver.print(to)] : [];
  }

  get #parts(): { from: RangeType; to: RangeType; fifo: MutableListType<V, Fifo<V>> } {
    const row = this.within.row as unknown as MutableNestedArrayType<readonly V[], Fifo<V>>;
    return { from: this.within.index, to: row.index, fifo: row.row as MutableListType<V, Fifo<V>> };
  }
}
