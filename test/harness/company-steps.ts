import assert from 'node:assert/strict';
import { peopleWords } from '#company/people/messages.ts';
import { signInWords } from '#people/core/messages.ts';
import { invitationWords } from '#register/for-companies/access/messages.ts';
import { saveForm } from './actor-steps.ts';
import { outbox, storedRow } from './stored.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export interface SignedIn {
  readonly visitor: Visitor;
  /** Where the sign-in led. */
  readonly home: SeenPage;
}

export interface TestCompany {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  /** Of the manager, who is also the main contact. */
  readonly email: string;
  readonly manager: Visitor;
  readonly home: SeenPage;
  /** The territory's lead. */
  readonly team: Visitor;
}

interface Options {
  readonly name?: string;
  readonly person?: string;
  readonly email?: string;
  /** More fields of the form that adds an organisation, such as `siren` or `website`. */
  readonly fields?: Record<string, string>;
  readonly team?: Visitor;
}

/** Signs in by the latest sign-in link mailed to this address. Without `answers`, the page's own are sent. */
export async function followSignInLink(world: World, email: string, answers = {}): Promise<SignedIn> {
  const links = (await outbox(world, { to: email })).flatMap(
    ({ body }) => /\/connexion\/[\w-]{43}/.exec(body)?.[0] ?? [],
  );
  const visitor = world.visitor();
  for (const link of links.toReversed()) {
    const page = await visitor.get(link);
    if (page.status === 200)
      return { visitor, home: await visitor.send(page.form(signInWords.use), answers) };
  }
  return assert.fail(`no open sign-in link was sent to ${email}`);
}

/** Asks for a sign-in link, and follows it. */
export async function signInAs(world: World, email: string, answers = {}): Promise<SignedIn> {
  await world.visitor().post('/connexion', { email });
  return followSignInLink(world, email, answers);
}

/** The team invites the contacts of the organisation with this name. */
export async function inviteCompany(
  world: World,
  team: Visitor,
  name: string,
  answers = {},
): Promise<SeenPage> {
  const { rank } = await storedRow(world, 'register.actor', { name });
  const form = await team.get(`/territoire/acteurs/selection/invitation?ligne=${rank}`);
  return team.send(form.form(invitationWords.send), answers);
}

/** A new company of the main territory, whose main contact was invited by the team and is signed in as its manager. */
export async function companyWithManager(world: World, options: Options = {}): Promise<TestCompany> {
  const {
    name = 'Brassik (fictive)',
    person = 'Zoé Martin (fictive)',
    email = 'zoe@brassik.invalid',
  } = options;
  const team = options.team ?? (await world.enter('mandate/territory-lead'));
  const added = await saveForm(team, '/acteurs/nouveau', { name, kind: 'startup', ...options.fields });
  assert.equal(added.status, 200, added.text.slice(0, 500));
  const { id, slug } = (await storedRow(world, 'register.actor', { name })) as { id: string; slug: string };
  await saveForm(team, `/acteurs/${slug}/contacts/nouveau`, { name: person, email });
  await inviteCompany(world, team, name);
  const { visitor: manager, home } = await followSignInLink(world, email);
  return { id, slug, name, email, manager, home, team };
}

/** Opens the form of the person with this name, from a list of people. */
export function openPerson(visitor: Visitor, list: SeenPage, name: string): Promise<SeenPage> {
  return visitor.follow(list, (lang) => `${peopleWords.edit[lang]} (${name})`);
}

/** A manager adds somebody to their only company: as a member, unless `access` says otherwise. */
export async function addColleague(
  manager: Visitor,
  answers: Record<string, string | boolean>,
): Promise<SeenPage> {
  const form = await manager.follow(await manager.get('/mon-entreprise/equipe'), peopleWords.add);
  return manager.send(form.form(peopleWords.add), answers);
}
