/**
 * Format 1 has one record per key, in ascending order:
 *
 *     lengths   8     key (u32), value (u32)
 *     version   8     u64
 *     key, value      UTF-8; the value is JSON text
 */
import { MapState } from '../map-state.js';
import { type KvRecord, plainRecord } from '../store/record.js';
import { portableOf } from '../store/value.js';
import { TreeBuilder } from '../tree/builder.js';
import type { TreeView } from '../tree/view.js';
import type { BlockReader, RecordDecoder } from './block-reader.js';
import { corrupt } from './format.js';
import { SnapshotWriter, section } from './writer.js';

/** Encodes lazily, one block at a time. */
export function* encodeVersion1(view: TreeView<KvRecord>): Generator<Uint8Array> {
  const writer = new SnapshotWriter();
  yield writer.start(1);
  yield* section(writer, view, (_, key, { text, version }) => writer.pair(key, portableOf(text), version));
  yield* writer.finish();
}

export class Version1Decoder implements RecordDecoder {
  readonly #builder = new TreeBuilder<KvRecord>();
  readonly #map = new MapState();

  read(reader: BlockReader): void {
    const keyLength = reader.u32();
    const textLength = reader.u32();
    const version = reader.u64();
    const key = reader.text(keyLength);
    const record = plainRecord(key, reader.text(textLength), version);
    if (!this.#builder.add(key, record)) throw corrupt('its keys are not in order');
    this.#map.load(key, record);
  }

  finish(): MapState {
    this.#map.store.tree = this.#builder.build();
    return this.#map;
  }
}
