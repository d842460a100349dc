import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { XmlDocument, XmlValidateError, XsdValidator } from 'libxml2-wasm';
import { xmlRegisterFsInputProviders } from 'libxml2-wasm/lib/nodejs.mjs';
import { schemaPath } from './schemas.ts';

// A schema names its companions beside it.
xmlRegisterFsInputProviders();

const xmlImport = '<xsd:import namespace="http://www.w3.org/XML/1998/namespace"';

/** Word's schema uses `xml:space` without saying where it is defined. */
function withXmlNamespace(schema: Buffer): Buffer {
  if (!schema.includes(`${xmlImport}/>`)) return schema;
  const located = `${xmlImport} schemaLocation="${resolve('test/fixtures/xml-namespace.xsd')}"/>`;
  return Buffer.from(schema.toString().replace('<xsd:import', `${located}$&`));
}

/** What libxml2 finds against a document by an XML Schema of ../shared/schemas: one sentence per fault, none is []. */
export function xsdFaults(schema: string, document: Uint8Array): string[] {
  const url = schemaPath(schema);
  using source = XmlDocument.fromBuffer(withXmlNamespace(readFileSync(url)), { url });
  using validator = XsdValidator.fromDoc(source);
  using read = XmlDocument.fromBuffer(document);
  try {
    validator.validate(read);
    return [];
  } catch (error) {
    if (!(error instanceof XmlValidateError)) throw error;
    return error.details.map((one) => one.message.trim());
  }
}

/** The values that an XPath finds in a document; the prefix `n` stands for its own namespace. */
export function xpathValues(document: string, path: string, namespace: string): string[] {
  using read = XmlDocument.fromString(document);
  return read.find(path, { n: namespace }).map((node) => node.content);
}
