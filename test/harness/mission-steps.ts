// Steps on a mission abroad that an award funds. All companies and people are fictitious.
import assert from 'node:assert/strict';
import { type Fields, rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { companySideWords, requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import { saveForm } from './actor-steps.ts';
import { form, openCall, request } from './applying-steps.ts';
import { fills } from './funding-steps.ts';
import { investor, mailedLink } from './introduction-steps.ts';
import type { OwnProgramme } from './own-programme.ts';
import { outbox, type StoredMail, storedRow } from './stored.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const lisbon = '/international/missions/salon-de-lisbonne';
export const funder = 'Caisse du large (fictive)';

export interface FundedProgramme extends OwnProgramme {
  readonly manager: Visitor;
  readonly office: Visitor;
  /** The lead of the territory that holds the award. */
  readonly holder: Visitor;
  /** The award's address. */
  readonly award: string;
  readonly awardId: string;
}

/** On an empty instance: the main territory wins a grant for its pavilion, and accepts it. */
export async function fundPavilion(world: World): Promise<FundedProgramme> {
  const programme = await openCall(world, { purpose: 'event_abroad' }, { funder, axis: 'attractiveness' });
  const office = await programme.person('Odile', ['programme_office', 'office']);
  const holder = await programme.person('Anna', ['territory_lead', 'armor']);
  const filed = await fills(holder, form, { ...request, title: 'Pavillon Armor', siret: rehearsalSirets[1] });
  const award = filed.withStatus(200).path.split('?')[0] ?? '';
  const steps: [Visitor, string, Fields][] = [
    [
      programme.manager,
      'proposition',
      {
        met0: 'yes',
        'tranche-1-amount': '20 000',
        'tranche-1-day': '2027-04-15',
        'tranche-1-condition': 'Bilan du salon',
        finalReportOn: '2027-04-30',
      },
    ],
    [programme.manager, 'attribution', { act: 'Acte 2', reasons: 'Utile.' }],
    [holder, 'convention', { iban: rehearsalIbans[1], attests: 'yes' }],
  ];
  for (const [who, noun, fields] of steps) (await fills(who, `${award}/${noun}`, fields)).withStatus(200);
  return { ...programme, office, holder, award, awardId: award.split('/').at(-1) ?? '' };
}

/** Adds a company to the team's directory, with one contact. Answers its slug. */
export async function addCompany(world: World, team: Visitor, name: string, email: string): Promise<string> {
  (await saveForm(team, '/acteurs/nouveau', { name, kind: 'startup' })).withStatus(200);
  const slug = String((await storedRow(world, 'register.actor', { name }))['slug']);
  await saveForm(team, `/acteurs/${slug}/contacts/nouveau`, { name: `Contact ${name}`, email });
  return slug;
}

/** A buyer asks to meet a delegate in Lisbon, and confirms. With `contact`, the company accepts from its mail. */
export async function bookMeeting(world: World, slug: string, contact?: string): Promise<void> {
  const visitor = world.visitor();
  const page = await visitor.get(`/en/territoire/mise-en-relation?mission=salon-de-lisbonne&company=${slug}`);
  await visitor.send(page.form(submissionWords.send), investor);
  const press = async (to: string, button: typeof requestWords.confirm | typeof companySideWords.accept) =>
    (await visitor.send((await visitor.get(await mailedLink(world, { to }))).form(button))).withStatus(200);
  await press(investor.email, requestWords.confirm);
  if (contact) await press(contact, companySideWords.accept);
}

/** The mail that this work adds to the outbox. */
export async function mailsOf(world: World, work: () => Promise<unknown>): Promise<StoredMail[]> {
  const before = (await outbox(world)).length;
  world.at(new Date(world.ctx.now().getTime() + 1000).toISOString());
  await work();
  return (await outbox(world)).slice(before);
}

/** The paths that a mail links to. */
export function linksIn({ body }: StoredMail): string[] {
  const paths = [...body.matchAll(/https?:\/\/[^/\s]+(\/\S*)/g)].map((match) => match[1] ?? '');
  assert.ok(paths.length > 0, `no link in: ${body}`);
  return paths;
}
