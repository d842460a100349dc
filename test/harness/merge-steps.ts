import type { SeenPage, Visitor } from './visitor.ts';

/** Two profiles compared, then merged as one company, with all their people, by the button that names the one kept; answers the page that follows. */
export async function mergeProfiles(
  visitor: Visitor,
  slugs: readonly [string, string],
  keptName: string,
): Promise<SeenPage> {
  const page = await visitor.get(`/acteurs/doublons/${slugs.join('/')}`);
  const button = `Fusionner en gardant « ${keptName} »`;
  const people = Object.keys(page.form(button).fields).filter((name) => name.startsWith('access.'));
  return visitor.send(page.form(button), {
    ...Object.fromEntries(people.map((name) => [name, 'keep'])),
    ...(page.root.querySelector('[name=sameCompany]') && { sameCompany: true }),
  });
}

/** Undoes the merge of this profile, which was merged into another. */
export async function separateProfile(visitor: Visitor, slug: string): Promise<SeenPage> {
  return visitor.submit(await visitor.get(`/acteurs/${slug}/separation`), 'Séparer les deux organisations');
}
