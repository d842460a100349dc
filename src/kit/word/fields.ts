// Fields: Word shows their stored result and never their code. Some have no result, and are drawn from their code.
import type { WordNotice } from './messages.ts';
import { isOn } from './styles.ts';
import { drawnText, signOf } from './symbols.ts';
import { child, childrenNamed, integer, valueAt, type Xml } from './xml.ts';

export interface Field {
  code: string;
  /** False while its code is being read. */
  isInResult: boolean;
  hasResult: boolean;
  /** The `w:ffData` of a form's field. */
  readonly form: Xml | undefined;
}

export const fieldCodeMax = 4000;

/** They mark a place or set something, and show nothing, even with a stored result. */
const unseen = /^(XE|TC|TA|RD|SET|ASK|PRIVATE)$/;
const needsNoResult = /^(ADDIN|ADVANCE|PRINT|NEXT|FORMTEXT|HYPERLINK|)$/;

const dates = /^(TIME|(SAVE|PRINT|CREATE)?DATE)$/;
const properties =
  /^(TITLE|SUBJECT|COMMENTS|KEYWORDS|AUTHOR|LASTSAVEDBY|DOCPROPERTY|FILENAME|REVNUM|NUM(PAGES|WORDS|CHARS))$/;

export function kindOf({ code }: Field): string {
  return /^\s*(=|\w*)/.exec(code)?.[1]?.toUpperCase() ?? '';
}

/** For a field whose saved result may not be the one that a word processor shows on opening. */
export function updateNotice(field: Field): WordNotice | undefined {
  if (dates.test(kindOf(field))) return 'dates';
  return field.hasResult && properties.test(kindOf(field)) ? 'properties' : undefined;
}

export function hidesText(field: Field): boolean {
  return !field.isInResult || unseen.test(kindOf(field));
}

export function linkOf(field: Field): string | undefined {
  if (kindOf(field) !== 'HYPERLINK') return undefined;
  const [, quoted, bare] = /^\s*\w+\s+(?:"([^"]*)"|([^\s\\"]+))/.exec(field.code) ?? [];
  const anchor = /\\l\s+"([^"]*)"/.exec(field.code)?.[1];
  return (quoted ?? bare ?? '') + (anchor ? `#${anchor}` : '');
}

/** What Word draws for a field that ends. */
export function drawnField(field: Field, notices: Set<WordNotice>): string {
  const { code, form, hasResult } = field;
  const kind = kindOf(field);
  if (hasResult) return '';
  const [box, choices] = [child(form, 'w:checkBox'), child(form, 'w:ddList')];
  if (box) return isOn(child(box, 'w:checked') ?? child(box, 'w:default')) ? '☒' : '☐';
  if (choices) {
    const chosen = integer(valueAt(choices, 'w:result') ?? valueAt(choices, 'w:default')) ?? 0;
    return valueAt(childrenNamed(choices, 'w:listEntry')[chosen]) ?? '';
  }
  if (kind === 'MACROBUTTON' || kind === 'GOTOBUTTON') return code.replace(/^\s*\S+\s+\S+\s*/, '').trim();
  if (kind === 'SYMBOL') {
    const font = /\\f\s+"([^"]*)"/.exec(code)?.[1] ?? /\\f\s+(\w+)/.exec(code)?.[1] ?? '';
    const sign = drawnText(signOf(Number(code.trim().split(/\s+/)[1])), font);
    if (!sign.isKnown) notices.add('symbols');
    return sign.text;
  }
  const isUnseen = unseen.test(kind) || needsNoResult.test(kind) || (kind === 'SEQ' && code.includes('\\h'));
  if (!isUnseen) notices.add(kind === 'TOC' ? 'contents' : 'fields');
  return '';
}
