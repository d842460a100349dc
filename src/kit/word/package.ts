// Opens a Word file, or says why it is none, and finds its parts through their relationships.
import { strFromU8 } from 'fflate';
import { refuseIf, WordRefused, wordBytesMax } from './model.ts';
import { parseXml, type Xml } from './xml.ts';
import { zipParts } from './zip.ts';

const xmlBytesMax = 20_000_000;
const fileBytesMax = 60_000_000;
const elementsMax = 500_000;

export interface Relationship {
  /** The last word of its type, such as `styles`. */
  readonly type: string;
  /** A part's name, or an address outside the file. */
  readonly target: string;
  readonly isExternal: boolean;
}

export interface Part {
  readonly root: Xml;
  readonly relationships: ReadonlyMap<string, Relationship>;
}

export interface WordPackage {
  readonly main: Part;
  part(name: string): Part | undefined;
  file(name: string): Uint8Array | undefined;
}

export function openPackage(bytes: Uint8Array): WordPackage {
  checkFormat(bytes);
  const entries = zipParts(bytes);
  const allowance = { xml: xmlBytesMax, files: fileBytesMax, elements: elementsMax };
  const unpack = (name: string, kind: 'xml' | 'files'): Uint8Array | undefined => {
    const entry = entries.get(name) ?? entries.get(name.replaceAll('%20', ' '));
    allowance[kind] -= entry?.size ?? 0;
    refuseIf(allowance[kind] < 0, 'tooLarge');
    return entry?.read();
  };
  const xmlOf = (name: string): Xml | undefined => {
    const content = unpack(name, 'xml');
    return content && parseXml(content, allowance);
  };
  const relationshipsOf = (name: string): Map<string, Relationship> =>
    readRelationships(xmlOf(name.replace(/[^/]*$/, '_rels/$&.rels')), name);
  const part = once((name): Part | undefined => {
    const root = xmlOf(name);
    return root && { root, relationships: relationshipsOf(name) };
  });
  const declared = [...relationshipsOf('').values()].find(({ type }) => type === 'officeDocument');
  const name = declared?.target ?? 'word/document.xml';
  const main = /^(xl|ppt)\//.test(name) ? undefined : part(name);
  if (main?.root.name === 'w:document') return { main, part, file: once((one) => unpack(one, 'files')) };
  throw new WordRefused([...entries.keys()].some((one) => one.startsWith('word/')) ? 'damaged' : 'notWord');
}

function checkFormat(bytes: Uint8Array): void {
  refuseIf(bytes.length > wordBytesMax, 'tooLarge');
  refuseIf(bytes.length === 0, 'empty');
  const start = strFromU8(bytes.subarray(0, 5), true);
  refuseIf(start === '{\\rtf', 'oldFormat');
  if (start.startsWith('\xd0\xcf\x11\xe0')) {
    // Word puts an encrypted DOCX in the container of a .doc, whose streams have names in UTF-16.
    const names = new TextDecoder('utf-16le').decode(bytes);
    refuseIf(names.includes('EncryptedPackage'), 'protected');
    refuseIf(names.includes('WordDocument'), 'oldFormat');
  }
  refuseIf(!start.startsWith('PK'), 'notWord');
}

function readRelationships(list: Xml | undefined, from: string): Map<string, Relationship> {
  return new Map(
    list?.children.map(({ attributes: { Id = '', Type = '', Target = '', TargetMode } }) => {
      const isExternal = TargetMode === 'External';
      const target = isExternal ? Target : resolved(Target.replaceAll('\\', '/').toLowerCase(), from);
      return [Id, { type: Type.slice(Type.lastIndexOf('/') + 1), target, isExternal }];
    }),
  );
}

function resolved(target: string, from: string): string {
  const path = target.startsWith('/') ? [] : from.split('/').slice(0, -1);
  for (const step of target.split('/')) {
    if (step === '..') path.pop();
    else if (step !== '' && step !== '.') path.push(step);
  }
  return path.join('/');
}

function once<Value>(load: (name: string) => Value): (name: string) => Value | undefined {
  const loaded = new Map<string, Value>();
  return (name) => {
    if (!loaded.has(name)) loaded.set(name, load(name));
    return loaded.get(name);
  };
}
