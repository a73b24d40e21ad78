import forge from 'node-forge';
import { unitOf } from '../access/certificate-role.js';
import type { GrantedRole } from '../access/roles.js';

/** Encodes as UTF8String: forge's default, PrintableString, has no underscore. */
function field(name: string, value: string): forge.pki.CertificateField {
  // Forge's typings declare a tag class here, but its code expects a tag type.
  return { name, value, valueTagClass: forge.asn1.Type.UTF8 as unknown as forge.asn1.Class };
}

/** A distinguished name. An empty common name is left out. */
export function nameFields(commonName: string, role?: GrantedRole): forge.pki.CertificateField[] {
  const fields = commonName === '' ? [] : [field('commonName', commonName)];
  if (role !== undefined) fields.push(field('organizationalUnitName', unitOf(role)));
  return fields;
}
