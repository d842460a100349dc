export type StepKey = 'territory' | 'plan' | 'support' | 'answers' | 'documents';

export const importListPath = '/acteurs/imports/nouveau';
export const selectionsPath = '/champions/selections';

/** Names the candidature from which a page of the first step was opened. */
export const stepParameter = 'candidature';

const territoryPages =
  /^\/(acteurs\/(constats|comparaison|imports)|champions\/(selections|cohortes\/[^/]+$)|territoire\/perimetre\/modifier)(\/[^.]*)?$/;

/** The pages of other modules that make the first step. Takes a route's pattern or a path. */
export function isTerritoryPage(path: string): boolean {
  return territoryPages.test(path.replace(/[?#].*/s, ''));
}

export function withStepParameter(address: string, slug: string): string {
  const [page = '', anchor] = address.split('#');
  if (new URLSearchParams(page.split('?')[1]).has(stepParameter)) return address;
  return `${page}${page.includes('?') ? '&' : '?'}${stepParameter}=${slug}${anchor ? `#${anchor}` : ''}`;
}
