// Steps on a call that gives a place. All companies and people are fictitious.
import assert from 'node:assert/strict';
import { decidingWords } from '#jury/deciding/messages.ts';
import { hasLuhnKey } from '#kit/base/siren.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { callWords } from '#outreach/calls/messages.ts';
import { missionWords } from '#outreach/missions/messages.ts';
import { reviewWords } from '#outreach/review/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { fills } from './funding-steps.ts';
import { sirenOf } from './grant-jury-steps.ts';
import { outbox } from './stored.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const nameOf = (number: number): string => `Société ${String(number).padStart(2, '0')} (fictive)`;
export const emailOf = (number: number): string => `societe-${number}@candidat.invalid`;

export function siretOf(number: number): string {
  return [...'0123456789'].map((key) => `${sirenOf(number)}0001${key}`).find(hasLuhnKey) ?? '';
}

export const missionPlan = {
  nameFr: 'Salon de Lisbonne',
  place: 'Lisbonne, Portugal',
  startsOn: '2027-03-02',
  endsOn: '2027-03-05',
};

export async function announceMission(
  team: Visitor,
  listPath: string,
  changes: Record<string, string> = {},
): Promise<SeenPage> {
  const form = await team.follow(await team.get(listPath), missionWords.create);
  return team.send(form.form(missionWords.create), { ...missionPlan, ...changes });
}

export const callDetails = {
  titleFr: 'Cap sur Lisbonne',
  textFr: 'Un stand **partagé**.',
  closesOn: '2026-11-30',
};

/** Creates a call from the blank form, with one required question, `reply1`, and answers its page. */
export async function draftCall(
  team: Visitor,
  listPath: string,
  details: Record<string, string>,
): Promise<SeenPage> {
  const form = await team.get(`${listPath}/nouveau/edition`);
  const draft = await team.send(form.form(callWords.saveDraft), { ...callDetails, ...details });
  const editor = await team.get(`${draft.path}/questionnaire`);
  await team.send(editor.form(editorWords.addPasted), { list: 'Vos objectifs' });
  return team.get(draft.path);
}

export async function openPlaceCall(
  team: Visitor,
  listPath: string,
  details: Record<string, string>,
): Promise<string> {
  return (await team.send((await draftCall(team, listPath, details)).form(winnerWords.publishCall))).path;
}

export async function signUpLink(world: World, email: string): Promise<string> {
  const bodies = (await outbox(world, { to: email })).map((mail) => mail.body);
  return /\/inscriptions\/[\w-]+/.exec(bodies.join())?.[0] ?? assert.fail(`no link was sent to ${email}`);
}

export interface Company {
  readonly visitor: Visitor;
  /** Where the last step led. */
  readonly page: SeenPage;
}

/** Follows the call's link, signs up and confirms, which leads to the application form. */
export async function signUpFor(
  world: World,
  call: string,
  number: number,
  name = nameOf(number),
): Promise<Company> {
  const visitor = world.visitor();
  const form = await visitor.follow(await visitor.get(call), reviewWords.signUp);
  await fills(visitor, form.path, {
    name: `Porteur ${number}`,
    email: emailOf(number),
    organisation: name,
    siret: siretOf(number),
  });
  return { visitor, page: await fills(visitor, await signUpLink(world, emailOf(number)), {}) };
}

export async function applyFor(
  world: World,
  call: string,
  number: number,
  name?: string,
): Promise<Company & { id: string }> {
  const { visitor, page: form } = await signUpFor(world, call, number, name);
  const page = await visitor.send(form.form(applicationWords.submit), { reply1: `Objectif ${number}` });
  return { visitor, page, id: /dossiers\/([\w-]+)/.exec(page.path)?.[1] ?? assert.fail(page.text) };
}

/** Previews these choices, by application id, and confirms them. */
export async function decide(
  team: Visitor,
  call: string,
  choices: Record<string, string>,
): Promise<SeenPage> {
  const page = await team.get(`/jurys/places/${call.split('/').at(-1)}/decision`);
  const fields = Object.fromEntries(Object.entries(choices).map(([id, choice]) => [`choice-${id}`, choice]));
  const form = page.form(decidingWords.preview);
  const preview = await team.send(form, {
    ...fields,
    ...(page.root.querySelector('[name=lineOpen]') && { lineOpen: true }),
    refusalReasons: 'Trop peu de places.',
  });
  return preview.status === 200 ? team.send(preview.form(decidingWords.confirm)) : preview;
}
