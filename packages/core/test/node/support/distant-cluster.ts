import { memoryStorage, memoryTransport, type Storage } from '../../../src/index.js';
import { clock } from './clock.js';
import { addressOf, TestCluster } from './cluster.js';

export const defaultTiming = { heartbeatIntervalMs: 150, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 };

/** Nodes with slow links, whose messages and reads from the disk are recorded. */
export class DistantCluster extends TestCluster {
  roundTripMs = 2;
  optionsOfEach = () => ({});
  /** The links of the members that are further away than the others. Heartbeats queue behind entries there. */
  readonly links = new Map<
    string,
    { roundTripMs: number; bytesPerMs?: number; freeAt?: number; appendDelayMs?: number }
  >();
  readonly transportOf = new Map();
  /** The range reads of all stores. */
  reads: { id: string; bytes: number }[] = [];
  sent: { to: string; type: string; bytes: number }[] = [];

  async startAll() {
    await Promise.all(this.ids.map((id) => this.start(id)));
    const leader = await this.leader();
    await leader.barrier();
    return leader;
  }

  override make(id: string, overrides = {}) {
    if (!this.storages.has(id)) this.storages.set(id, this.recordingStorage(id));
    const transport = memoryTransport({ network: this.network, port: addressOf(id).port });
    const send = (to: string, message) => {
      const link = this.links.get(to);
      const bytes = (message.blocks ?? [message.data]).reduce((sum, part) => sum + (part?.byteLength ?? 0), 0);
      this.sent.push({ to, type: message.type, bytes });
      let delayMs = (link ?? this.links.get(id) ?? this).roundTripMs / 2;
      if (message.type === 'appendRequest') delayMs += link?.appendDelayMs ?? 0;
      if (link?.bytesPerMs !== undefined) {
        link.freeAt = Math.max(link.freeAt ?? 0, clock.now()) + (bytes + 1) / link.bytesPerMs;
        delayMs += link.freeAt - clock.now();
      }
      clock.setTimer(() => transport.send(to, message), delayMs);
    };
    this.transportOf.set(id, { ...transport, send });
    return super.make(id, { transport: this.transportOf.get(id), ...this.optionsOfEach(), ...overrides });
  }

  private recordingStorage(id: string): Storage {
    const storage = memoryStorage();
    const getRange = storage.getRange.bind(storage);
    storage.getRange = async (...args) => {
      const records = await getRange(...args);
      this.reads.push({ id, bytes: records.reduce((sum, { value }) => sum + value.length, 0) });
      return records;
    };
    return storage;
  }
}
