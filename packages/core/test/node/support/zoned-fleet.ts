import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { after, clock } from './clock.js';
import { ofGuide } from './fleet.js';
import { RandomFleet } from './random-fleet.js';

/** A fleet whose instances are told their zones. A message takes no time within a zone, 1 ms between zones, and 20 ms to the zone `far`. */
export class ZonedFleet extends RandomFleet {
  /** Where each instance runs, whatever it was told. */
  readonly zones = new Map<string, string>();
  /** Each election that an instance has won. */
  readonly elected: string[] = [];
  /** Changes the messages that an instance sends. Null drops one. */
  rewrite = (_from: string, message, _to: string) => message;

  /** The first instances are i1, i2, … in these zones. i1 is the leader, and a sync takes 2 ms. */
  static async in(zones: Iterable<string>, settings = ofGuide, optionsOf = (_id: string) => ({})): Promise<ZonedFleet> {
    const fleet = new ZonedFleet(seededRandom(1), settings);
    fleet.syncMs = () => 2;
    await fleet.form([...zones], optionsOf);
    await fleet.node('i1').transferLeadership('i1');
    fleet.elected.length = 0;
    return fleet;
  }

  async form(zones: readonly string[], optionsOf = (_id: string) => ({})): Promise<void> {
    const first = { bootstrapExpect: zones.length };
    await Promise.all(zones.map((zone, i) => this.deployIn(zone, { ...first, ...optionsOf(`i${i + 1}`) })));
  }

  deployIn(zone: string, overrides = {}): Promise<string> {
    this.zones.set(`i${this.zones.size + 1}`, zone);
    return this.deploy({ zone, ...overrides });
  }

  /** Starts one instance after another. */
  async grow(zones: Iterable<string>): Promise<string[]> {
    const ids: string[] = [];
    for (const zone of zones) ids.push(await this.deployIn(zone));
    return ids;
  }

  /** Kills the instance, and starts it on its disk. */
  async restart(id: string, overrides = {}): Promise<void> {
    await this.crash(id);
    await after(2_000);
    await this.up(id, { ...this.settings, autoRejoin: true, zone: this.zones.get(id), ...overrides });
  }

  inZone(zone: string): string[] {
    return [...this.live].filter((id) => this.zones.get(id) === zone);
  }

  async loseZone(zone: string): Promise<void> {
    await Promise.all(this.inZone(zone).map((id) => this.lose(id)));
  }

  /** The number of voters in the zones a, b and c. */
  get votes(): number[] {
    return [...'abc'].map((zone) => this.configuration.voters.filter((id) => this.zones.get(id) === zone).length);
  }

  get leaderId(): string | undefined {
    return [...this.live].find((id) => this.node(id).isLeader);
  }

  get moves() {
    return this.lines.filter(({ message }) => message === 'a vote moves to another zone').map(({ fields }) => fields);
  }

  /** Whether any running instance can write, once an election has had its time. */
  async canWrite(): Promise<boolean> {
    await after(5_000);
    const attempts = [...this.live].map((id) => this.node(id).barrier({ timeoutMs: 10_000 }));
    return Promise.any(attempts).then(
      () => true,
      () => false,
    );
  }

  override make(id: string, { transport, ...overrides }) {
    const send = (to: string, given) => {
      const message = this.rewrite(id, given, to);
      if (message === null) return;
      const ends = [this.zones.get(id), this.zones.get(to)];
      if (ends[0] === ends[1]) transport.send(to, message);
      else clock.setTimer(() => transport.send(to, message), ends.includes('far') ? 20 : 1);
    };
    const node = super.make(id, { ...overrides, transport: { ...transport, send } });
    node.on('role.leader', () => this.elected.push(id));
    return node;
  }
}
