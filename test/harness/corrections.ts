import assert from 'node:assert/strict';
import { correctionWords } from '#evidence/corrections/messages.ts';
import type { SeenPage, Visitor } from './visitor.ts';

/** The first link of a page whose address contains this. */
export function linkWith(page: SeenPage, part: string): string {
  const path = page.root.querySelector(`main a[href*="${part}"]`)?.getAttribute('href');
  assert.ok(path, `no link to ${part} in: ${page.text}`);
  return path;
}

/** Presses a button of a correction page, with these fields changed. */
export async function correct(
  who: Visitor,
  path: string,
  button: 'save' | 'withdraw' | 'restore',
  fields: Record<string, string> = {},
): Promise<SeenPage> {
  const page = await who.get(path);
  assert.equal(page.status, 200, path);
  return who.post(path, {
    ...page.form(correctionWords[button].fr).fields,
    reason: 'Erreur de saisie',
    ...fields,
  });
}
