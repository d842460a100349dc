// The funders that one cell names, such as « Métropole 60 %, Région 40 % ».
import { readAmount } from '#kit/base/money.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { tidyValue } from '#kit/base/text.ts';
import { saysUnknown } from './cells.rules.ts';

export interface Payer {
  readonly name: string;
  readonly cents?: number;
  /** Of the action's cost. */
  readonly percent?: number;
}

const separator = /[;+\n]| \/ |,(?!\d| (?:de |des |du |d[’']))|(?<=[%€)]) (?:et|and) /;
const figure = /(?<figure>(?:\d{1,3}(?: \d{3})+|\d+)(?:[.,]\d\d?)? ?(?:%|[kKM]?€|euros))/.source;
const layouts = [`^(?<name>.+?)[ :(–-]+${figure}\\)?$`, `^${figure}[ :–-]+(?<name>.+)$`].map(
  (source) => new RegExp(source),
);
/** The figure beside such a name is a range, a bound or a rate. */
const qualified =
  /[%€<>~/]|\b(?!20\d\d\b)\d+\b|(^| |['’])(à|a|to|environ|about|max\S*|min|moins|plus|par|per)( |$)/i;

/** A figure that could be read in two ways stays in the name. */
function payerOf(text: string): Payer {
  const { name, figure } = layouts.map((layout) => layout.exec(text)).find(Boolean)?.groups ?? {};
  if (!name || !figure || qualified.test(name)) return { name: text };
  if (figure.endsWith('%')) return { name, percent: numberIn(figure.slice(0, -1), 'number', null, 2) };
  const cents = readAmount(figure);
  return cents.ok && cents.value !== null ? { name, cents: Number(cents.value) } : { name: text };
}

export function payersIn(cell: string): Payer[] {
  const texts = cell.split(separator).map(tidyValue);
  return texts.filter((text) => !saysUnknown(text)).map(payerOf);
}
