// The address of the page that shows an organisation: its own page, or a list with the panel open.

/** They say what was just done, and must not outlive the next action. */
const noticeParameters = [
  'enregistre',
  'successeur',
  'supprime',
  'modification',
  'suppression',
  'envoyes',
  'decision',
  'fait',
  'de',
];

export interface Place {
  readonly path: string;
  readonly url: { readonly search: string };
}

/** The same page and view, without its notices, and with these parameters. */
export function sameView({ path, url }: Place, added: Readonly<Record<string, string>> = {}): string {
  const query = new URLSearchParams(url.search);
  for (const name of noticeParameters) query.delete(name);
  for (const [name, value] of Object.entries(added)) query.set(name, value);
  return query.size > 0 ? `${path}?${query}` : path;
}
