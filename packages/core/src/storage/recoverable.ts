import { BaseStorage } from './base.js';
import type { StorageEngine } from './engine.js';
import type { SideFiles } from './side-files.js';

/**
 * A store that detects when synced writes were lost (see `SideFiles`), and can still be opened with the data that
 * remain.
 */
export abstract class RecoverableStorage<
  Engine extends StorageEngine & { readonly sideFiles: SideFiles | undefined },
> extends BaseStorage<Engine> {
  /**
   * Opens the storage library. A store that has lost synced writes is rejected unless `allowsLoss` is true. Default
   * `false`.
   */
  protected abstract override openEngine(allowsLoss?: boolean): Promise<Engine>;

  openDamaged(): Promise<void> {
    return this.openSessionWith(async () => this.sessionOverEngine(await this.openEngine(true)));
  }

  async acceptLoss(): Promise<void> {
    // Sync first. Whatever the caller has written in response to the lost writes must be durable before the store stops
    // reporting them.
    await this.batch([], { sync: true });
    await this.whileOpen((session) => session.write((engine) => engine.sideFiles?.acceptLoss()));
  }
}
