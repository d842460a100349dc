import assert from 'node:assert/strict';
import { juryWords } from '#jury/panels/messages.ts';
import { scoringWords } from '#jury/scoring/messages.ts';
import { hasLuhnKey } from '#kit/base/siren.ts';
import { call, form, linkSentTo, request } from './applying-steps.ts';
import { fills } from './funding-steps.ts';
import { outbox, storedRow } from './stored.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const jury = '/jurys/financements/amorcage';

function withKey(digits: string): string {
  return [...'0123456789'].map((key) => digits + key).find(hasLuhnKey) ?? '';
}

export const sirenOf = (number: number): string => withKey(String(90_000_000 + number));

/** « Société N » signs up as `societe-N@candidat.invalid`. */
export async function applicant(world: World, number: number): Promise<Visitor> {
  const [visitor, email] = [world.visitor(), `societe-${number}@candidat.invalid`];
  const siret = withKey(`${sirenOf(number)}0001`);
  await fills(visitor, `${call}/inscription`, {
    name: `Porteur ${number}`,
    email,
    organisation: `Société ${number}`,
    siret,
  });
  await fills(visitor, await linkSentTo(world, email), {});
  return visitor;
}

/** Submits « Projet N » to the call of `openCall`. Answers its id. */
export async function apply(world: World, number: number, who?: Visitor): Promise<string> {
  const title = `Projet ${number}`;
  await fills(who ?? (await applicant(world, number)), form, { ...request, title, asked: '20 000' });
  return String((await storedRow(world, 'funding.application', { title }))['id']);
}

/** The paths of the links mailed to a juror. */
export async function linksOf(world: World, email: string): Promise<string[]> {
  const mails = await outbox(world, { to: email });
  return mails.flatMap((mail) => /\/evaluation\/[\w-]+/.exec(mail.body)?.[0] ?? []);
}

export interface SeatedJuror {
  readonly visitor: Visitor;
  readonly path: string;
  /** The ids of the applications that their page lists. */
  ids(): Promise<string[]>;
  score(id: string, answers: Readonly<Record<string, string>>): Promise<SeenPage>;
}

/** Follows the mailed link, and promises confidentiality. */
export async function promised(
  world: World,
  email: string,
  answers: Record<string, string> = {},
): Promise<SeatedJuror> {
  const visitor = world.visitor();
  const [path = assert.fail(`no link was sent to ${email}`)] = await linksOf(world, email);
  const desk = await visitor.send((await visitor.get(path)).form(scoringWords.start), {
    promise: true,
    ...answers,
  });
  assert.equal(desk.status, 200);
  return {
    visitor,
    path,
    ids: async () =>
      (await visitor.get(path)).root
        .querySelectorAll('tbody a')
        .map((link) => link.getAttribute('href')?.split('/').at(-1) ?? ''),
    score: async (id, scores) =>
      visitor.send((await visitor.get(`${path}/${id}`)).form(scoringWords.saveAndNext), scores),
  };
}

export const criteria = {
  'criterion-1-name': 'Innovation',
  'criterion-1-weight': '3',
  'criterion-2-name': 'Équipe',
  'criterion-2-weight': '1',
};

export async function setUp(manager: Visitor, answers: Record<string, string>): Promise<SeenPage> {
  const page = await manager.follow(await manager.get(call), juryWords.jury);
  return manager.send(page.form(juryWords.invite), { ...criteria, ...answers });
}
