import assert from 'node:assert/strict';
import type { Fields } from '#funding/example/example.ts';
import { fills } from './funding-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';

/** Drafts an amendment with these fields changed, and approves it. Answers the approval's page. */
export async function amends(
  manager: Visitor,
  file: string,
  fields: Fields,
  filename?: string,
): Promise<SeenPage> {
  const drafted = await fills(manager, `${file}/avenant`, { reasons: 'Erreur de saisie.', ...fields });
  assert.equal(drafted.status, 200, drafted.text);
  return fills(manager, `${file}/approbation-avenant`, { act: 'Décision 12' }, filename);
}

export const claimFields = {
  reference: 'T-42',
  calculation: '60 % des dépenses rejetées.',
  capacity: 'La directrice',
};

/** Sends a notice, then issues the claim on a reply received by post. */
export async function claims(manager: Visitor, file: string, amount: string): Promise<void> {
  await fills(manager, `${file}/recouvrement`, { amount, grounds: 'Salon annulé.' });
  const page = await fills(manager, `${file}/titre`, { ...claimFields, reply: 'Accord par courrier.' });
  assert.equal(page.status, 200, page.text);
}
