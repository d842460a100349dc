import type { SeenPage, Visitor } from './visitor.ts';

/** Opens a form that has an « Enregistrer » button, changes these fields by name, and sends it. */
export async function saveForm(
  visitor: Visitor,
  path: string,
  changes: Readonly<Record<string, string>>,
  button = 'Enregistrer',
): Promise<SeenPage> {
  const { action, fields } = (await visitor.get(path)).form(button);
  return visitor.post(action, { ...fields, ...changes });
}

/** The names in an `acteurs.json` export. */
export async function listedNames(visitor: Visitor, path = '/acteurs.json'): Promise<string[]> {
  const { actors } = JSON.parse((await visitor.get(path)).body) as { actors: { name: string }[] };
  return actors.map((one) => one.name);
}

/** 162, for « 150 organisations, plus 12 fiches fictives ». */
export function listedTotal(text: string | null | undefined): number {
  const fictitious = /plus (\d+)\s(fiche|fictitious)/.exec(text ?? '')?.[1] ?? 0;
  return Number(/\d+/.exec(text ?? '')?.[0]) + Number(fictitious);
}
