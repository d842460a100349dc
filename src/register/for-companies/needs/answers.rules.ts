// Between a company's needs and the answers of their forms.
import { parseCountry } from '#kit/base/countries.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { needCell, needKey } from '#register/actors/needs/cells.rules.ts';
import {
  hasLapsed,
  type Need,
  type NeedKind,
  needKinds,
  usualEnd,
} from '#register/actors/needs/need.rules.ts';

/** Under /mon-entreprise. */
export const needsTab = '/besoins';
/** Followed by the link's secret. */
export const needLinkPath = '/territoire/besoins';

/** The other answers are null unless the need is ticked. */
export interface NeedAnswer {
  readonly kind: NeedKind;
  readonly isWanted: boolean;
  readonly countries: readonly string[] | null;
  readonly audience: 'team' | 'public' | null;
  readonly endsOn: string | null;
  readonly note: string | null;
}

/** A lapsed need is not ticked, and keeps its texts for whoever ticks it again. */
export function answersOf(needs: readonly Need[], day: string): NeedAnswer[] {
  return needKinds.map((kind) => {
    const need = needs.find((one) => one.kind === kind);
    const open = need && !hasLapsed(need, day) ? need : null;
    return {
      kind,
      isWanted: open !== null,
      countries: need?.countries ?? [],
      audience: open?.isPublic ? 'public' : 'team',
      endsOn: open?.endsOn ?? usualEnd(day),
      note: need?.note ?? null,
    };
  });
}

export function wantedNeed({ kind, isWanted, countries, audience, endsOn, note }: NeedAnswer): Need | null {
  if (!isWanted || endsOn === null) return null;
  return { kind, isPublic: audience === 'public', endsOn, note, countries: countries ?? [] };
}

interface NeedEdit {
  readonly key: string;
  readonly value: CellValue;
}

/** A lapsed need that is left unticked stays as it is. */
export function editsOf(answers: readonly NeedAnswer[], stored: readonly Need[], day: string): NeedEdit[] {
  return answers
    .filter(
      ({ kind, isWanted }) => isWanted || stored.some((one) => one.kind === kind && !hasLapsed(one, day)),
    )
    .map((answer) => ({ key: needKey(answer.kind), value: needCell(wantedNeed(answer)) }));
}

/** What the team gives to a selection. All but `kinds` is null for a removal. */
export interface SelectionAnswer {
  readonly kinds: readonly NeedKind[];
  readonly change: 'set' | 'remove';
  readonly countries: readonly string[] | null;
  readonly audience: 'unchanged' | 'team' | 'public' | null;
  readonly endsOn: string | null;
  readonly note: string | null;
}

/** What is left blank keeps what an open need had. */
export function selectionEdits(given: SelectionAnswer, stored: readonly Need[], day: string): NeedEdit[] {
  return given.kinds.map((kind) => {
    const held = stored.find((one) => one.kind === kind && !hasLapsed(one, day));
    const kept = held?.isPublic ? 'public' : 'team';
    const countries = new Set([...(held?.countries ?? []), ...(given.countries ?? [])]);
    const need = wantedNeed({
      kind,
      isWanted: given.change === 'set',
      countries: kind === 'partners' ? [...countries].sort() : [],
      audience: given.audience === 'unchanged' ? kept : given.audience,
      endsOn: given.endsOn,
      note: given.note ?? held?.note ?? null,
    });
    return { key: needKey(kind), value: needCell(need) };
  });
}

/** « Allemagne, Japon et US ». A name may itself hold « et ». */
export function readCountries(text: string): { readonly codes: string[]; readonly unknown: string[] } {
  const names = text
    .split(/[,;/|\n]/)
    .flatMap((part) => (parseCountry(part) ? part : part.split(/ (?:et|and|&) /i)))
    .map((name) => name.trim())
    .filter((name) => name !== '');
  return {
    codes: [...new Set(names.flatMap((name) => parseCountry(name) ?? []))].sort(),
    unknown: names.filter((name) => parseCountry(name) === null),
  };
}
