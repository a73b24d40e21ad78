import { EntryBlock } from '@raft/base';
import type { LogPosition } from '../../log/terms.js';
import type { FetchRequest } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';

/** Maximum bytes of entries per response; a larger block is sent alone. */
const responseBytes = 256 * 1024;

/** `unanswered`: no peer responded. `missing`: no responding peer has them. */
export type NoEntries = 'unanswered' | 'missing';

/** Fetches lost entries from peers, and serves their requests. Needs no leader. */
export class PeerFetch {
  constructor(private readonly parts: ContextWith<'durable' | 'peerRpc' | 'capabilities'>) {
    parts.peerRpc.on('entries', (_, request: FetchRequest) => this.respond(request));
  }

  /**
   * Fetches the entries that follow `after`, at least one, from a peer whose log contains `upTo`. Peers have one
   * election timeout to respond.
   */
  ask(
    after: LogPosition,
    upTo: LogPosition,
    peers: readonly string[] = this.parts.replica.others(),
  ): Promise<readonly EntryBlock[] | NoEntries> {
    const { peerRpc, clock, options } = this.parts;
    return new Promise((resolve) => {
      let why: NoEntries = peers.length > 0 ? 'unanswered' : 'missing';
      const timer = clock.setTimer(() => resolve(why), options.electionTimeoutMinMs);
      for (const peer of peers) {
        peerRpc.ask(peer, 'entries', { after, upTo }, (respond: readonly string[]) => {
          const blocks = respond.map((text) => EntryBlock.decode(Buffer.from(text, 'base64')));
          why = 'missing';
          if (blocks[0]?.firstIndex !== after.index + 1) return;
          timer.cancel();
          resolve(blocks);
        });
      }
    });
  }

  private async respond({ after, upTo }: FetchRequest): Promise<readonly string[]> {
    const { log } = this.parts.replica;
    const isHere = (): boolean => log.matches(after.index, after.term) && log.matches(upTo.index, upTo.term);
    if (!isHere()) return [];
    // Base64 adds a third to the size.
    const maxBytes = 0.75 * this.parts.capabilities.limit.payloadBytes;
    const read = await this.parts.durable.read(
      after.index + 1,
      upTo.index - after.index,
      Math.min(responseBytes, maxBytes),
      log.sizes,
    );
    if ((read[0]?.byteLength ?? 0) > maxBytes) return [];
    const blocks = cutAt(read, upTo.index);
    // The log may have changed meanwhile, and the disk lags behind it.
    const isCurrent = isHere() && blocks.every(({ firstIndex, term }) => log.matches(firstIndex, term));
    return isCurrent ? blocks.map(({ bytes }) => bytes.toString('base64')) : [];
  }
}

/** The entries of `blocks` up to `last`. */
export function cutAt(blocks: readonly EntryBlock[], last: number): EntryBlock[] {
  return blocks
    .filter(({ firstIndex }) => firstIndex <= last)
    .map((block) => block.slice(block.firstIndex, Math.min(block.lastIndex, last)));
}
