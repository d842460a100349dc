// How a row says who it was taken for, or who it may be.
import type { Match, Recognised, Sought } from '#register/actors/actors/known-actor.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { ReadRow } from '../read-row.rules.ts';

/** The line that creates this actor, from the slug or the id that a plan gives it. Null for a stored actor. */
export function lineOfActor(actor: string): number | null {
  return actor.startsWith('line:') ? Number(actor.slice(5)) : null;
}

/** Where a list has a column of towns, an address, which may be a branch's, does not tell two organisations apart in its place. */
export function withTrustedTown(row: ReadRow, columns: readonly MappedColumn[]): ReadRow {
  const towns = columns.filter(
    ({ field }) => field === 'commune' || field === 'commune_code' || field === 'postcode',
  );
  const isEmpty = towns.length > 0 && towns.every(({ index }) => !row.cells[index]);
  return isEmpty ? { ...row, communeCode: null } : row;
}

export function soughtOfRow(row: ReadRow, slug: string): Sought {
  const { name, formerNames, siren, website, email, communeCode, departments, values } = row;
  const otherNames = values
    .filter(({ field }) => field === 'other_names')
    .map(({ content }) => String(content));
  const country = countryOf(row);
  return { slug, name, formerNames, otherNames, siren, website, email, communeCode, country, departments };
}

export function countryOf({ values }: ReadRow): string | null {
  const content = values.find(({ field }) => field === 'country')?.content;
  return typeof content === 'string' ? content : null;
}

/** A match by slug or by SIREN needs no second look. */
export function identityRemarks(found: Recognised): RowRemark[] {
  if (found.as === 'refused') return [];
  if (found.as === 'known' && found.actor.state !== 'withdrawn') {
    const { actor, reason } = found;
    return actor.state === 'listed' && reason && reason !== 'SIREN'
      ? [matchRemark('MATCHED', { actor, reason })]
      : [];
  }
  const [doubt, ...others] = found.doubts ?? [];
  if (!doubt) return [];
  const candidates = others.flatMap(({ actor }) => (actor === doubt.actor ? [] : actor.slug)).slice(0, 20);
  return [{ ...matchRemark('MAY_BE_KNOWN', doubt), ...(candidates.length > 0 && { candidates }) }];
}

export function matchRemark(code: 'MATCHED' | 'MAY_BE_KNOWN', { actor, reason }: Match): RowRemark {
  return { code, actors: [actor.name], slug: actor.slug, reason };
}

export function doubtOf(remarks: readonly RowRemark[]): RowRemark | undefined {
  return remarks.find(({ code }) => code === 'MAY_BE_KNOWN');
}

export function withoutMatch(remarks: readonly RowRemark[]): readonly RowRemark[] {
  return remarks.filter(({ code }) => code !== 'MATCHED');
}

/** Only a near spelling suggests the match, so the row's name may be a typing mistake. */
export function isNearSpelling(reason: RowRemark['reason']): boolean {
  return reason === 'SPELLING' || reason === 'PREVIOUS_EDITION';
}
