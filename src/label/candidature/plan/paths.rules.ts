/** The forms below the plan that are not a record's. A record's is at its id. */
export const planForms = {
  head: 'ambition',
  action: 'nouvelle-action',
  funding: 'nouveau-financement',
  target: 'nouvelle-cible',
  removed: 'retraits',
} as const;

export function planPath(slug: string, below?: string): string {
  return `/candidatures/${slug}/dossier/plan${below ? `/${below}` : ''}`;
}
