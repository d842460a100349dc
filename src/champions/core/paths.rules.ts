import type { Owner } from './cohort.rules.ts';

/** Where each kind of owner finds its rule sets. */
export const toolPaths: Readonly<Record<Owner['kind'], string>> = {
  territory: '/champions/selections',
  programme: '/champions/programme',
};

export const cohortsPath = '/champions/cohortes';
export const editionsPath = '/champions/editions';
export const goalsPath = '/champions/objectifs';

export function ruleSetPath({ id }: { readonly id: string }): string {
  return `/champions/selections/${id}`;
}

/** The query parameter that names a tab of a selection or of a cohort. Without it, they open on their result. */
export const tabParameter = 'voir';

/** The working list of a selection's companies. */
export function companiesPath(ruleSet: { readonly id: string }): string {
  return `${ruleSetPath(ruleSet)}?${tabParameter}=entreprises`;
}

/** The form that picks or sets aside a selection of its companies. */
export function handDecisionPath(ruleSet: { readonly id: string }): string {
  return `${ruleSetPath(ruleSet)}/decision`;
}

export function publicationPath(ruleSet: { readonly id: string }): string {
  return `${ruleSetPath(ruleSet)}/publication`;
}

/** The form that starts a selection from a ready ranking. */
export function rankingPath(kind: Owner['kind']): string {
  return `${toolPaths[kind]}/classement`;
}
