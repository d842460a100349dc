import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { addCandidature, addTerritory } from './other-file.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** The session that the example opens. */
export const session = '/jury/repetition';

export const expertId = (number: number) =>
  exampleId(number === 1 ? 'person/expert' : `person/expert-${number}`);
export const enterExpert = (world: World, number: number) =>
  world.enter(number === 1 ? 'mandate/expert' : `mandate/expert-${number}`);

/** Candidatures that the office proposed, each of its own territory: `mandate/<slug>-lead` is its team. */
export async function propose(world: World, ...slugs: readonly string[]): Promise<void> {
  for (const slug of slugs) {
    await addTerritory(world, slug);
    await addCandidature(world, { slug, territory: slug, state: 'proposed' });
  }
}

/** The office puts a dossier on the session, in Amiens unless said otherwise. */
export async function place(
  office: Visitor,
  slug: string,
  fields: Record<string, string> = {},
): Promise<SeenPage> {
  const form = await office.get(`${session}/dossiers/${slug}`);
  return office.submit(form, 'Enregistrer', {
    'SIREN des porteurs de la candidature': '732829320',
    'Territoire, en codes INSEE': '80021',
    ...fields,
  });
}

/** The office invites these experts, and each says yes. */
export async function seat(world: World, office: Visitor, ...numbers: readonly number[]): Promise<void> {
  for (const number of numbers) {
    const asked = await office.submit(await office.get(session), `Inviter, Expert ${number} (fictif)`);
    assert.equal(asked.status, 200, asked.text.slice(0, 600));
    const expert = await enterExpert(world, number);
    const page = await expert.get('/expertise');
    const { action } = page.form('Accepter l’invitation');
    const yes = await expert.post(action, { answer: 'accepted', promise: 'yes' });
    assert.match(yes.text, /Vous avez accepté/);
  }
}

/** The office entrusts what is proposed with these terms. */
export async function entrust(office: Visitor, terms = ''): Promise<SeenPage> {
  const page = await office.get(`${session}/affectation${terms}`);
  return office.submit(page, 'Confier ces dossiers');
}
