import type { FormationMessage, PeerAddress, Random } from '@raft/base';
import { drawBelow } from '../../../../../tooling/vitest/random.ts';
import { Formation } from '../../../src/node/bootstrap/formation.js';
import { addressOf } from './cluster.js';
import { contextWith } from './context.js';

interface Letter {
  readonly from: InitialMember;
  readonly incarnation: string;
  readonly to: string;
  readonly message: FormationMessage;
}

interface Write {
  readonly value: Uint8Array;
  readonly done: () => void;
}

/** A node with only the bootstrap protocol: its disk, and its view of the others. */
class InitialMember {
  formation!: Formation;
  incarnation = '';
  view: readonly PeerAddress[] = [];
  record: Uint8Array | undefined;
  writes: Write[] = [];
  timer: (() => void) | null = null;
  /** The cluster that it belongs to, and whether its log would survive a crash. */
  cluster: string | null = null;
  isDurable = false;
  configuration = {};
  private wipes = 0;

  constructor(
    readonly id: string,
    private readonly world: InitialMembers,
  ) {}

  async start(): Promise<void> {
    // The previous process's unwritten data never reach the disk, which this one has already read.
    this.writes = [];
    this.incarnation = `${this.id}${this.wipes}`;
    const { id, world, incarnation } = this;
    const isDead = (): boolean => this.formation !== formation;
    const formation: Formation = new Formation(
      contextWith({
        nodeId: id,
        incarnation,
        discovers: true,
        replica: this,
        storage: {
          get: async () => this.record,
          set: (_, value) => new Promise((done) => (isDead() ? undefined : this.writes.push({ value, done }))),
        },
        transport: {
          send: (to, message) => {
            if (!isDead() && message.type === 'formation') world.letters.push({ from: this, incarnation, to, message });
          },
        },
        mayPropose: () => true,
        clock: {
          wallNow: () => 0,
          setTimer: (callback) => {
            this.timer = callback;
            return { cancel: () => {} };
          },
        },
        options: { heartbeatIntervalMs: 1, bootstrapExpect: world.expected },
        initialMembers: () => this.view,
        discoveredPeers: () => world.nodes.map((node) => addressOf(node.id)),
        membersNow: () => [],
        onPromised: () => {},
        onRemoved: () => {},
        isFormed: () => this.cluster !== null,
        onFormedWithout: () => {},
        onFormed: ({ members, origin }) => {
          this.configuration = { origin };
          this.cluster = members.map((member) => member.incarnation).join();
          world.clusters.add(this.cluster);
        },
      }),
    );
    this.formation = formation;
    await formation.load();
    formation.start();
  }

  /** Crashes the node. Its disk keeps a random prefix of the unsynced writes. */
  async crash(random: Random): Promise<void> {
    this.record = this.writes.slice(0, drawBelow(random, this.writes.length + 1)).at(-1)?.value ?? this.record;
    if (!this.isDurable && random() < 0.5) this.cluster = null;
    await this.start();
  }

  async wipe(): Promise<void> {
    this.wipes++;
    this.record = undefined;
    this.cluster = null;
    this.isDurable = false;
    await this.start();
  }

  write(): void {
    const write = this.writes.shift();
    if (write === undefined) return;
    this.record = write.value;
    write.done();
  }
}

/** A bootstrap under seeded random faults and message orders. */
export class InitialMembers {
  readonly nodes: readonly InitialMember[];
  readonly letters: Letter[] = [];
  /** The clusters that were bootstrapped. */
  readonly clusters = new Set<string>();

  constructor(
    private readonly random: Random,
    ids: readonly string[],
    readonly expected: number,
  ) {
    this.nodes = ids.map((id) => new InitialMember(id, this));
  }

  async start(): Promise<void> {
    for (const node of this.nodes) await node.start();
  }

  async disturb(steps: number): Promise<void> {
    await this.start();
    for (let i = 0; i < steps; i++) await this.step();
  }

  /** Wipes the disk of one node. If more were wiped, nothing would be left to tell one cluster from another. */
  async wipe(): Promise<void> {
    await this.someone().wipe();
  }

  /** Gives all nodes the same view, and delivers every message until nothing more happens or `isEnough` is true. */
  async settle(isEnough: () => boolean = () => false): Promise<void> {
    for (const node of this.nodes) node.view = this.nodes.slice(0, this.expected).map(({ id }) => addressOf(id));
    for (let round = 0; round < 40; round++) {
      for (const node of this.nodes) node.timer?.();
      for (let turns = 0; this.letters.length > 0 || this.nodes.some(({ writes }) => writes.length > 0); turns++) {
        if (isEnough()) return;
        if (turns > 1_000) throw new Error('the nodes talk for ever');
        await this.deliver(this.letters.shift());
        for (const node of this.nodes) node.write();
        await turn();
      }
    }
  }

  private async step(): Promise<void> {
    const node = this.someone();
    const draw = this.random();
    if (draw < 0.06) node.view = this.someView();
    else if (draw < 0.07) await node.crash(this.random);
    else if (draw < 0.08) node.isDurable = node.cluster !== null;
    else if (draw < 0.33) node.write();
    else if (this.letters.length < 10) node.timer?.();
    else await this.deliver(this.draw());
    await turn();
  }

  private someone(): InitialMember {
    return this.nodes[drawBelow(this.random, this.nodes.length)]!;
  }

  /** Delivers a random message, sometimes leaving a duplicate for later. */
  private draw(): Letter | undefined {
    const at = drawBelow(this.random, this.letters.length);
    const letter = this.letters[at];
    if (this.random() < 0.9) this.letters.splice(at, 1);
    return letter;
  }

  private async deliver(letter: Letter | undefined): Promise<void> {
    const receiver = this.nodes.find(({ id }) => id === letter?.to);
    if (letter === undefined || receiver === undefined) return;
    const { from, incarnation, message } = letter;
    receiver.formation.receive({ id: from.id, incarnation, boot: 1, life: incarnation }, message);
  }

  /** A random view of the peers: all nodes except either the first, which would be the proposer, or the last. */
  private someView(): readonly PeerAddress[] {
    const missing = this.random() < 0.5 ? 0 : this.nodes.length - 1;
    return this.nodes.filter((_, at) => at !== missing).map(({ id }) => addressOf(id));
  }
}

/** Runs all pending promise callbacks. */
async function turn(): Promise<void> {
  for (let i = 0; i < 8; i++) await Promise.resolve();
}
