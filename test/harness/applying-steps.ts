import assert from 'node:assert/strict';
import { editDraftQuestionnaire } from '#funding/calls/drafts.actions.ts';
import { managedDrafts } from '#funding/calls/drafts.queries.ts';
import { type Fields, played, rehearsalIbans, rehearsalSirets, Stage } from '#funding/example/example.ts';
import { ok, present } from '#kit/base/result.ts';
import type { QuestionItem } from '#kit/questionnaire/definition.ts';
import { mandatesInForce } from '#people/public.ts';
import { smallPdf } from '../browser/walk.ts';
import { fills, says } from './funding-steps.ts';
import { ownProgramme } from './own-programme.ts';
import { outbox, storedRow } from './stored.ts';
import { SeenPage, type Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const call = '/financements/appels/amorcage';
export const form = `${call}/demande`;

export const request = {
  territory: 'Brest',
  title: 'Capteurs marins',
  description: 'Un prototype.',
  cost: '400 000',
  asked: '200 000',
  answer0: 'Créée en 2025.',
  reply1: 'Les ports.',
  deMinimis: '0',
  attests: 'yes',
};

/** A required long text, or a required file if its key starts with `d`. */
export function question(key: string, fr: string): QuestionItem {
  return {
    kind: 'question',
    key,
    label: { fr, en: fr },
    required: true,
    type: key.startsWith('d') ? 'file' : 'long',
  };
}

/** Gives Bruno's only draft call these questions, under their own keys. Answers its id. */
async function setQuestions(world: World, items: readonly QuestionItem[]): Promise<string> {
  const personId = `${(await storedRow(world, 'people.person', { name: 'Bruno' }))['id']}`;
  const mandates = await mandatesInForce(world.ctx, personId);
  const viewer = { personId, name: null, acting: mandates[0] ?? null, mandates };
  const stage = new Stage(world.ctx);
  const hand = { ctx: world.ctx, viewer, today: stage.day(0), publicUrl: null };
  const draft = present((await managedDrafts(hand))[0], 'it was just saved');
  return played(await editDraftQuestionnaire(hand, draft, stage.sent({}), (held) => ok({ ...held, items })));
}

/** A programme of its own with one call, open until 30 November 2026. It asks `reply1`, then the `others`. */
export async function openCall(
  world: World,
  changes: Fields = {},
  envelope: Fields = {},
  others: readonly QuestionItem[] = [],
) {
  const programme = await ownProgramme(world);
  const operator = await programme.person('Chloé', ['operator', 'operator']);
  const manager = await programme.person('Bruno', ['fund_manager', 'fund']);
  const opened = await fills(operator, '/financements/enveloppes/nouvelle', {
    nameFr: 'Fonds',
    axis: 'other',
    amount: '900 000',
    act: 'Acte 1',
    funder: 'Cap',
    manager: programme.ids.get('fund') ?? '',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    ...envelope,
  });
  says(opened, 200);
  const fields = {
    titleFr: 'Amorçage',
    descriptionFr: 'Pour les **jeunes** pousses <b>.',
    contact: 'aides@cap.invalid',
    purpose: 'project',
    closesOn: '2026-11-30',
    grant: 'yes',
    de_minimis: 'yes',
    'check-1-textFr': 'Moins de trois ans',
    'track-1-name': 'Tous',
    'track-1-max': '250 000,50',
    ...changes,
  };
  says(await fills(manager, `${opened.path}/appel`, { ...fields, act: 'draft' }), 200);
  const items = [question('1', 'Qui sont vos clients ?'), ...others];
  const draft = await setQuestions(world, items);
  const published = await fills(manager, `${opened.path}/appel`, { ...fields, draft });
  says(published, 200, 'Amorçage');
  return { ...programme, manager };
}

export async function mailsTo(world: World, email: string): Promise<string[]> {
  return (await outbox(world, { to: email })).map((mail) => mail.body);
}

export async function linkSentTo(world: World, email: string): Promise<string> {
  const link = /\/financements\/inscriptions\/[\w-]+/.exec((await mailsTo(world, email)).join());
  assert.ok(link, `no link was sent to ${email}`);
  return link[0];
}

export function asksAccount(who: Visitor, email: string): Promise<SeenPage> {
  const fields = {
    name: email.split('@')[0] ?? '',
    email,
    organisation: 'Ondine',
    siret: rehearsalSirets[1],
  };
  return fills(who, `${call}/inscription`, fields);
}

/** Signs up as the company Ondine, and confirms. */
export async function signUp(world: World, email: string): Promise<Visitor> {
  const visitor = world.visitor();
  says(await asksAccount(visitor, email), 200, 'Consultez votre messagerie');
  says(await fills(visitor, await linkSentTo(world, email), {}), 200, 'Enregistrer le brouillon');
  return visitor;
}

/** Presses a button of a page, with these fields and, if named, a PDF. */
export async function presses(
  who: Visitor,
  page: SeenPage,
  button: string,
  fields: Fields = {},
  filename?: string,
): Promise<SeenPage> {
  const label = page.root
    .querySelectorAll('main form button')
    .find((one) => one.text.split(',')[0] === button);
  const { action, fields: held } = page.form(label?.text.replace(/\s/g, ' ') ?? button);
  const all = { ...held, ...fields };
  if (!('files' in held)) return who.post(action, all);
  const body = new FormData();
  for (const [name, value] of Object.entries(all)) if (name !== 'files') body.set(name, value);
  if (filename) body.set('files', new Blob([new Uint8Array(smallPdf())]), filename);
  const answer = await who.raw(action, { method: 'POST', body });
  const next = answer.headers.get('location');
  return next ? who.get(next) : new SeenPage(answer.status, action, await answer.text(), answer.headers);
}
