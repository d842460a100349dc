// Finds a list's columns of sectors by their values.
import { plainWords } from '#kit/base/text.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { headRows } from '#kit/tables/read-sheets.ts';
import { isListedLabel, namesSector } from '#register/actors/model/sector-labels.rules.ts';
import { partsOf } from '#register/actors/model/taxonomy.rules.ts';
import { type Changes, type Sample, shareOf } from './samples.rules.ts';

/** The territory's sectors and kinds, its own included. */
export interface KnownTerms {
  isSector(text: string): boolean;
  isKind(text: string): boolean;
}

const classifyingHeading =
  /\b(?:categor|field|sect|industr|vertical|domain|them|filiere|activit|univers\b|rubrique|marche|market\b)/;
/** Such columns name sectors too, but not the company's. */
const otherHeading =
  /\b(?:mots?|key ?words?|(?:hash)?tags?|etiquettes?|model\w*|besoins?|needs?|looking|cherche\w*|recherche\w*|clients?|customers?|cibles?|targets?|interets?|interests?|service|departement|department|fonction|role|poste|contact|source|origine|canal|channel|notes?|comment\w*|commission|programme?|competences?|skills?)\b/;
const businessModel =
  /^(?:(?:[bcd](?: ?(?:2|to) ?[bcg])+|saas|marketplace|abonnement|subscription|commission|freemium|licen[cs]e|licensing|advertising|publicite)s? ?)+$/;

const ownership = /^(?:public|publique|priv[ée]e?|private)$/i;

function isModel(cell: string): boolean {
  return businessModel.test(plainWords(cell));
}

/** What a company looks for is often a sector's name too. */
const need =
  /^(?:financements?|funding|recrutement|recruitment|hiring|talents?|formation|conseil|international)$/i;

/** Whether a cell holds a sector's whole name, alone or in a list. « Banque des Cimes » only mentions one. */
function listsSector(cell: string, { isSector }: KnownTerms): boolean {
  const parts = cell.split(/[,;|/&\n]| and | et /).map((part) => part.trim());
  if (parts.some((part) => part.split(' ').length > 4)) return false;
  return [cell, ...parts]
    .filter((part) => /\p{L}{2}/u.test(part) && !isModel(part) && !need.test(part))
    .some((part) => (isListedLabel(part) ? namesSector(part) : isSector(part)));
}

/** How well a column fits. Zero is not at all. Under a heading that classifies, most values may be new to Totem. */
function fit(sample: Sample, known: KnownTerms): number {
  const { field, words, cells } = sample;
  // « Catégorie » may be a kind or a sector, and « Activité » a description or a sector.
  const isActivity = field === 'summary_fr' && classifyingHeading.test(words);
  if ((field !== null && field !== 'kind' && !isActivity) || otherHeading.test(words)) return 0;
  // The path of a link may hold a sector's name.
  if (mostly('website', cells)) return 0;
  const isHeaded = classifyingHeading.test(words) && !isActivity;
  const share = shareOf(cells, (cell) => listsSector(cell, known) || (isHeaded && namesSector(cell)));
  if (share <= shareOf(cells, known.isKind) || shareOf(cells, isModel) > 0.5) return 0;
  if (isHeaded) return share >= 0.3 ? 1 + share : 0;
  // Of two columns of sectors, the better filled is the main one.
  return share >= (cells.length < 20 ? 0.6 : 0.4) && cells.length > 1 ? (share * cells.length) / headRows : 0;
}

const tagWords = /\b(?:mots?|key ?words?|(?:hash)?tags?|etiquettes?)\b/g;

/** Tags give the sectors where no other column does. A list with contacts may have the team's private tags, so more must name one. */
function tagColumn(samples: readonly Sample[], known: KnownTerms): Sample | undefined {
  const shareMin = samples.some(({ cells }) => mostly('email', cells)) ? 0.9 : 0.5;
  return samples.find((sample) => {
    const words = sample.words.replace(tagWords, 'sector');
    const tags = sample.cells.flatMap((cell) => partsOf(cell));
    return (
      words !== sample.words && fit({ ...sample, words }, known) > 0 && shareOf(tags, namesSector) >= shareMin
    );
  });
}

/** "Field_1" and "Field_2" are one list, as are « Secteur » and « Secteur secondaire ». */
function seriesOf({ words }: Sample): string {
  return words.replace(/\b(?:\d|principale?|secondaire|primary|secondary|main)\b| /g, '');
}

/** The columns headed as sectors, or else the one that fits best, with the others of their series. */
export function sectorColumns(samples: readonly Sample[], known: KnownTerms): Changes {
  const headed = samples.filter(({ field }) => field === 'domains');
  const models = headed.filter(
    ({ cells }) =>
      shareOf(cells, (cell) => (isModel(cell) && /2|to/i.test(cell)) || ownership.test(cell)) > 0.8,
  );
  const kept = headed.filter((one) => !models.includes(one));
  const fits = kept.length > 0 ? [] : samples.map((one) => fit(one, known));
  const best =
    samples[fits.indexOf(Math.max(Number.MIN_VALUE, ...fits))] ??
    (kept.length > 0 ? undefined : tagColumn(samples, known));
  const series = (best ? [best] : kept).map(seriesOf).filter(Boolean);
  const found = samples.filter(
    (one) => one === best || (one.field === null && series.includes(seriesOf(one))),
  );
  return [
    ...models.map(({ index }) => [index, null] as const),
    ...found.map(({ index }) => [index, 'domains'] as const),
  ];
}
