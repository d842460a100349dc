// Whether a file is a list of organisations, or of their deals and figures.

import { sampleRows } from '#kit/imports/propose.ts';
import { type Choices, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import type { SheetHead } from '#kit/tables/read-sheets.ts';
import { exitKinds } from '#register/actors/figures/data/fact.rules.ts';
import { namesBuyers } from '../facts/acquisitions.rules.ts';
import { holdsDealAmounts } from '../facts/column-values.rules.ts';
import { groupOfHeading, isFactType, readTypeOrKind } from '../facts-target.rules.ts';
import { holdsBrackets, stageField } from './figure-columns.rules.ts';
import { type Sample, sampleOf, shareOf } from './samples.rules.ts';

export interface Reading {
  readonly sheet: SheetHead;
  readonly choices: Choices;
}

export function samplesIn({ sheet, choices }: Reading): Sample[] {
  const rows = sampleRows(sheet, choices.headerLine);
  return choices.columns.map(({ index, heading, field }) => sampleOf(index, heading, field, rows));
}

/** Whether each row is one dated round, however well it describes its company. A company's last round or total is not. */
function listsRounds(samples: readonly Sample[]): boolean {
  const find = (...names: readonly string[]): Sample | undefined =>
    samples.find(({ field }) => names.includes(field ?? ''));
  const [amounts, dates] = [find('value', 'round'), find('date', 'month', 'year')];
  if (!amounts || !dates) return false;
  const isSummed = /\b(?:last|latest|derni\w+|total|cumul\w*|each)\b/.test(`${amounts.words} ${dates.words}`);
  const rowCount = Math.max(...samples.map(({ cells }) => cells.length));
  if (isSummed || dates.cells.length < rowCount * 0.9 || amounts.cells.length * 2 < rowCount) return false;
  return (
    find('kind', 'parties') !== undefined ||
    /\b(?:lev|rais|round)/.test(amounts.words) ||
    shareOf(amounts.cells, (cell) => /\d ?m/i.test(cell)) > 0.5 ||
    (dates.field === 'date' && holdsDealAmounts(amounts.cells))
  );
}

/** Whether nearly every row has a buyer and a date. In a portfolio, only some do. */
function listsAcquisitions(samples: readonly Sample[]): boolean {
  const rowCount = Math.max(...samples.map(({ cells }) => cells.length));
  const filled = samples.filter(({ cells }) => cells.length >= rowCount * 0.75);
  return namesBuyers(filled) && filled.some(({ field }) => field === 'date' || field === 'year');
}

/** A list of acquisitions often has no amounts. */
function namesExits({ field, cells }: Sample): boolean {
  return (
    field === 'type' && shareOf(cells, (cell) => Object.hasOwn(exitKinds, readTypeOrKind(cell) ?? '')) > 0.5
  );
}

/** A file holds facts if it lists rounds, or figures and nothing that describes an organisation. `namesListed`: its companies are in the directory. */
export function looksLikeFacts(
  asFacts: Reading,
  asActors: Choices,
  actors: ImportTarget,
  namesListed: boolean,
): boolean {
  const count = (fields: RegExp): number =>
    asActors.columns.filter(({ field }) => field !== stageField && fields.test(field ?? '')).length;
  if (count(/^(?:version$|dues:)/) > 0) return false;
  const samples = samplesIn(asFacts);
  const hasContacts = asActors.columns.some(
    ({ field, index }) => /^contact_(?:email|phone)$/.test(field ?? '') && samples[index]?.cells.length,
  );
  if (listsAcquisitions(samples) || (!hasContacts && listsRounds(samples))) return true;
  const has = (...names: readonly string[]): boolean =>
    samples.some(({ field }) => names.includes(field ?? ''));
  // A list of companies may also give their stage and the date of their last round.
  const described = count(/^(?:website|domains|summary|active_from|contact_|column:)/);
  if (described >= (namesListed ? 3 : 1)) return false;
  if ((has('value', 'kind') || samples.some(namesExits)) && has('date', 'year')) return true;
  const figures = samples.filter(({ field }) => isFactType(field));
  // Only a list of organisations takes a bracket.
  if (figures.length === 0 || figures.some(({ cells }) => holdsBrackets(cells))) return false;
  const isOnlyNames = asActors.columns.every(
    (column) =>
      [null, 'name', 'siren', 'siret', 'slug', 'unit'].includes(column.field) ||
      fieldOf(actors, column)?.creates,
  );
  const findsCompanies = namesListed || has('siren', 'slug');
  return (isOnlyNames && findsCompanies) || has('year') || figures.some((one) => groupOfHeading(one.heading));
}
