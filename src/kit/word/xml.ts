// One XML part as a tree. Names take Word's usual prefixes, whichever the file declares.
import { Parser } from 'saxen';
import { unescaped } from '../formats/xml-entities.ts';
import { refuseIf, WordRefused } from './model.ts';

export interface Xml {
  readonly name: string;
  /** By name without its prefix, except for `r:id` and the other relationships. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly Xml[];
  readonly text: string;
}

type OpenXml = { -readonly [Key in keyof Xml]: Key extends 'children' ? Xml[] : Xml[Key] };
type Prefixes = ReadonlyMap<string, string>;

const depthMax = 200;
const noAttributes = {};
const noChildren: Xml[] = [];

/** The transitional and the strict namespaces. Any other keeps the prefix that the file gives it. */
const namespaces: readonly (readonly [RegExp, string])[] = [
  [/\/wordprocessingml\/(2006\/)?main$/, 'w'],
  [/\/officeDocument\/(2006\/)?relationships$/, 'r'],
  [/\/officeDocument\/(2006\/)?math$/, 'm'],
  [/\/drawingml\/(2006\/)?main$/, 'a'],
  [/\/drawingml\/(2006\/)?picture$/, 'pic'],
  [/\/drawingml\/(2006\/)?wordprocessingDrawing$/, 'wp'],
  [/\/markup-compatibility\/2006$/, 'mc'],
  [/\/word\/2010\/wordml$/, 'w14'],
  [/\/wordprocessingShape$/, 'wps'],
  [/\/wordprocessingGroup$/, 'wpg'],
  [/\/wordprocessingCanvas$/, 'wpc'],
  [/:vml$/, 'v'],
  [/:office:office$/, 'o'],
];

/** `allowance` is shared by the parts of one file. Entities that a document declares are never expanded. */
export function parseXml(bytes: Uint8Array, allowance: { elements: number }): Xml {
  const root: OpenXml = { name: '', attributes: noAttributes, children: [], text: '' };
  const open: { element: OpenXml; prefixes: Prefixes }[] = [{ element: root, prefixes: new Map() }];
  const addText = (text: string): void => {
    const element = open.at(-1)?.element;
    if (element?.children.length === 0) element.text += text;
  };
  new Parser()
    .on('openTag', (name, readAttributes) => {
      allowance.elements -= 1;
      refuseIf(allowance.elements < 0, 'tooLarge');
      refuseIf(open.length > depthMax, 'tooDeep');
      const parent = open.at(-1);
      if (!parent) throw new WordRefused('damaged');
      const written = Object.entries(readAttributes());
      const prefixes = withDeclared(parent.prefixes, written);
      const attributes = attributesOf(written, prefixes);
      const element = { name: usualName(name, prefixes), attributes, children: noChildren, text: '' };
      if (parent.element.children === noChildren) parent.element.children = [element];
      else parent.element.children.push(element);
      open.push({ element, prefixes });
    })
    .on('closeTag', () => open.pop())
    .on('text', (text) => addText(unescaped(text)))
    .on('cdata', addText)
    .on('error', () => {
      throw new WordRefused('damaged');
    })
    .write(new TextDecoder(encodingOf(bytes)).decode(bytes))
    .end();
  const [first] = root.children;
  if (!first || open.length !== 1) throw new WordRefused('damaged');
  return first;
}

function encodingOf([first]: Uint8Array): string {
  if (first === 0xff) return 'utf-16le';
  return first === 0xfe ? 'utf-16be' : 'utf-8';
}

function withDeclared(outer: Prefixes, attributes: readonly [string, string][]): Prefixes {
  const declared = attributes.filter(([name]) => name.startsWith('xmlns'));
  if (declared.length === 0) return outer;
  const prefixes = new Map(outer);
  for (const [name, address] of declared) {
    const prefix = name.slice('xmlns:'.length);
    prefixes.set(prefix, namespaces.find(([pattern]) => pattern.test(address))?.[1] ?? prefix);
  }
  refuseIf(prefixes.size > 200, 'damaged');
  return prefixes;
}

function usualName(name: string, prefixes: Prefixes): string {
  const colon = name.indexOf(':');
  const written = name.slice(0, Math.max(0, colon));
  const prefix = prefixes.get(written) ?? written;
  return prefix === written ? name : `${prefix}:${name.slice(colon + 1)}`;
}

function attributesOf(written: readonly [string, string][], prefixes: Prefixes): Record<string, string> {
  const kept = written.filter(([name]) => !/^xmlns|:rsid|:paraId$|:textId$/.test(name));
  if (kept.length === 0) return noAttributes;
  return Object.fromEntries(
    kept.map(([name, value]) => {
      const usual = usualName(name, prefixes);
      return [usual.startsWith('r:') ? usual : name.slice(name.indexOf(':') + 1), unescaped(value)];
    }),
  );
}

/** Follows a path of names, taking the first child of each. */
export function child(element: Xml | undefined, ...path: string[]): Xml | undefined {
  return path.reduce((parent, name) => parent?.children.find((one) => one.name === name), element);
}

export function childrenNamed(element: Xml | undefined, name: string): Xml[] {
  return element?.children.filter((one) => one.name === name) ?? [];
}

/** The `val` attribute at the end of a path. */
export function valueAt(element: Xml | undefined, ...path: string[]): string | undefined {
  return child(element, ...path)?.attributes['val'];
}

/** It does not look inside those that it finds. */
export function descendants(element: Xml | undefined, name: string): Xml[] {
  return element?.children.flatMap((one) => (one.name === name ? one : descendants(one, name))) ?? [];
}

export function integer(text: string | undefined): number | undefined {
  return /^-?\d{1,9}$/.test(text ?? '') ? Number(text) : undefined;
}

const understood = new Set(['wps', 'wpg', 'wpc', 'w14', 'wp14', 'a14']);

/** Its children, with one branch of each `mc:AlternateContent`. One that has none to read stays, as an unknown element. */
export function shownChildren(element: Xml | undefined): Xml[] {
  return (element?.children ?? []).flatMap((one) => {
    if (one.name !== 'mc:AlternateContent') return one;
    const branch = one.children.find(
      ({ name, attributes }) =>
        name === 'mc:Fallback' ||
        attributes['Requires']?.split(' ').every((prefix) => understood.has(prefix)),
    );
    return branch ? shownChildren(branch) : one;
  });
}
