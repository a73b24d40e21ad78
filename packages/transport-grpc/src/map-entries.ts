import descriptor, { type IDescriptorProto, type IFileDescriptorProto } from 'protobufjs/ext/descriptor.js';

/**
 * Gives the entry type of each map in a file's descriptor the name that protoc gives it. `@grpc/proto-loader` calls that
 * of `values` `Values` instead of `ValuesEntry`, and Go's library, which grpcurl uses, then rejects the whole file.
 */
export function withStandardMapEntries(bytes: Uint8Array): Buffer {
  const file = descriptor.FileDescriptorProto.decode(bytes);
  // The library types a decoded descriptor as a message without fields.
  for (const message of (file as IFileDescriptorProto).messageType ?? []) renameEntries(message);
  return Buffer.from(descriptor.FileDescriptorProto.encode(file).finish());
}

function renameEntries({ field: fields = [], nestedType = [] }: IDescriptorProto): void {
  for (const nested of nestedType) {
    renameEntries(nested);
    const field = fields.find(({ typeName }) => typeName === nested.name);
    if (nested.options?.mapEntry !== true || field?.name === undefined) continue;
    nested.name = `${field.name.replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())}Entry`;
    field.typeName = nested.name;
  }
}
