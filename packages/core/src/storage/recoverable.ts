import { BaseStorage } from './base.js';
import type { StorageEngine } from './engine.js';
import type { SideFiles } from './side-files.js';

/**
 * A store that detects lost writes with `SideFiles`, and can be opened without them.
 * @internal
 */
export abstract class RecoverableStorage<
  Engine extends StorageEngine & { readonly sideFiles: SideFiles | undefined },
> extends BaseStorage<Engine> {
  /** `allowsLoss` is for `SideFiles.checkLoss`. Default `false`. */
  protected abstract override openEngine(allowsLoss?: boolean): Promise<Engine>;

  openDamaged(): Promise<void> {
    return this.openSessionWith(async () => this.sessionOverEngine(await this.openEngine(true)));
  }

  async acceptLoss(): Promise<void> {
    // The caller's record of the loss must be durable before the loss is accepted.
    await this.batch([], { sync: true });
    await this.whileOpen((session) => session.write((engine) => engine.sideFiles?.acceptLoss()));
  }
}
