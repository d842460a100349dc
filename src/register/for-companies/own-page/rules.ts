import { addsUp } from '#register/actors/actors/values.rules.ts';
import type { FactContent } from '#register/actors/figures/data/fact.rules.ts';
import { isDenial } from '#register/actors/model/actor-fields.rules.ts';
import type { StoredFigure } from '#register/actors/publishing/rules.ts';
import type { AskedChange, CorrectedField } from '#register/actors/updates/corrections.rules.ts';
import type { PageAnswers } from '#register/actors/updates/page-answers.rules.ts';
import type { CompanyVisit } from '#register/community/companies/company.rules.ts';

/** Under /mon-entreprise. */
export const ownPageTab = '/page';

export const ownFiguresTab = '/chiffres';

/** The others say which company it is, or whether it counts in the territory's totals, so the team always reviews them. */
const directFields: readonly CorrectedField[] = [
  'summary_fr',
  'summary_en',
  'website',
  'links',
  'commune',
  'domains',
];

export function mustWait({ field }: AskedChange, reviewsEdits: boolean): boolean {
  return reviewsEdits || !directFields.includes(field);
}

/** What the form holds for the waiting changes of fields that have several values. */
export function waitingListAnswers(waiting: readonly AskedChange[]): PageAnswers {
  const added: Record<string, string> = {};
  const removed: Record<string, string[]> = {};
  for (const { field, after } of waiting) {
    if (field === 'links' || !addsUp(field)) continue;
    const name = `remove-${field}`;
    if (typeof after === 'string') added[field] = after;
    else if (isDenial(after) && after.not !== null) removed[name] = [...(removed[name] ?? []), after.not];
  }
  return { ...added, ...removed };
}

/** `mixed`: some figures are confidential, but not the whole group with its later figures. */
export type FigureState = 'public' | 'confidential' | 'mixed';

export function stateOf(
  figures: readonly Pick<StoredFigure, 'hiddenBy'>[],
  chosen: FigureState | null,
): FigureState | null {
  if (figures.length === 0) return chosen;
  if (chosen === 'confidential' && figures.every((one) => one.hiddenBy !== null)) return 'confidential';
  return figures.some((one) => one.hiddenBy !== null) ? 'mixed' : 'public';
}

/** « Public » is never preselected, since it also covers later figures. Posting `mixed` changes nothing. */
export function proposedState(held: FigureState | null): FigureState | null {
  return held === 'public' ? 'mixed' : held;
}

export function hostOf(url: string): string {
  return (URL.canParse(url) && new URL(url).hostname.replace(/^www\./, '')) || url;
}

/** What an application's answers would change on the page of the company whose person files it. */
export interface OwnCorrection {
  readonly visit: CompanyVisit;
  readonly changes: readonly AskedChange[];
  readonly figures: readonly FactContent[];
}
