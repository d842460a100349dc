import type { CompanyVisit } from '../companies/company.rules.ts';
import type { FactContent } from '../figure-data/fact.rules.ts';
import type { StoredFigure } from '../publishing/rules.ts';
import type { AskedChange, CorrectedField } from '../updates/corrections.rules.ts';

/** Under /mon-entreprise. */
export const ownPageTab = '/page';

/** These say which company it is, so the team always reviews them. */
const identityFields: readonly CorrectedField[] = ['name', 'siren', 'active_from'];

export function mustWait({ field }: AskedChange, reviewsEdits: boolean): boolean {
  return reviewsEdits || identityFields.includes(field);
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

export function hostOf(url: string): string {
  return (URL.canParse(url) && new URL(url).hostname.replace(/^www\./, '')) || url;
}

/** What an application's answers would change on the page of the company whose person files it. */
export interface OwnCorrection {
  readonly visit: CompanyVisit;
  readonly changes: readonly AskedChange[];
  readonly figures: readonly FactContent[];
}
