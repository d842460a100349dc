// A company that is asked for a letter, a model of its people, and what must hold after each move.
import assert from 'node:assert/strict';
import { saveForm } from '../../harness/actor-steps.ts';
import { type ApiClient, apiAs } from '../../harness/api-client.ts';
import { sqlOn } from '../../harness/other-file.ts';
import { letterWithPdf, linkOpens, mailedLetterLinks, sendLetterPdf } from '../../harness/signatory-steps.ts';
import { storedRow, storedRows } from '../../harness/stored.ts';
import { join } from '../../harness/subscriber-steps.ts';
import { startExternal } from '../../harness/support-steps.ts';
import { tablesWith } from '../../harness/tables-with.ts';
import type { Visitor } from '../../harness/visitor.ts';
import type { World } from '../../harness/world.ts';

export interface Person {
  readonly name: string;
  email: string;
  /** Every address that they have had. */
  readonly addresses: string[];
  isContact: boolean;
  subscribes: boolean;
  refusesMail: boolean;
  isErased: boolean;
}

interface Request {
  readonly id: string;
  readonly asked: Person;
  /** `link` or `team`: how its letter came. */
  answer: 'link' | 'team' | null;
}

interface Letter {
  readonly mark: string;
  readonly signatory: Person;
  /** Without it, only a tick may erase the letter. */
  readonly hasAddress: boolean;
  isErased: boolean;
}

export interface Profile {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
}

export interface Life {
  readonly world: World;
  team: Visitor;
  readonly api: ApiClient;
  readonly dossier: string;
  readonly lettersPath: string;
  /** The profile that was asked, and the one that shows it: they differ while it is merged into another. */
  readonly company: Profile;
  shown: Profile;
  isArchived: boolean;
  /** How many of its merges stand. */
  merges: number;
  readonly contactId: string;
  /** Whom the main contact's row describes. Every decision is about them. */
  contact: Person;
  readonly people: Person[];
  readonly director: Person;
  request: Request | null;
  readonly letters: Letter[];
  readonly links: Map<string, Person>;
  /** The names in the filed zip, by mark. */
  filed: Record<string, string> | null;
  bystanderRows: unknown;
  pick<Choice>(...choices: Choice[]): Choice;
  /** Another one at each call. */
  nextNumber(): number;
}

export function newPerson(name: string, email: string, isContact = true): Person {
  return {
    name,
    email,
    addresses: [email],
    isContact,
    subscribes: false,
    refusesMail: false,
    isErased: false,
  };
}

export async function subscribe(world: World, person: Person): Promise<void> {
  await join(world, { email: person.email, lastName: person.name });
  person.subscribes = true;
}

const colleagueEmail = 'camille@ubrac.invalid';
const namesakeEmail = 'zblanc@rive.invalid';

async function bystanderRows(world: World): Promise<unknown> {
  return sqlOn(
    world,
    `select to_jsonb(row) - 'first_merge' - 'main' - 'actor_id' as row from register.contact as row where email in ($1, $2)
     union all select to_jsonb(row) from register.membership as row where email = $2
     union all select to_jsonb(row) from register.subscriber as row where email = $2
     union all select cells from register.change where strpos(cells::text, $2) > 0 order by 1`,
    [colleagueEmail, namesakeEmail],
  );
}

export async function startLife(world: World, pick: Life['pick']): Promise<Life> {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const contact = newPerson('Zoé Blanc', 'zoe@ubrac.invalid');
  const colleague = newPerson('Camille Roy', colleagueEmail);
  const namesake = newPerson(contact.name, namesakeEmail, false);
  const director = newPerson('Gaston Vidal', 'gaston@ubrac.invalid', false);
  const company = await api.done('POST', '/actors', { name: 'Ubrac', kind: 'startup' });
  const bank = await api.done('POST', '/actors', { name: 'Rive', kind: 'startup' });
  const add = ({ id }: Profile, { name, email }: Person, main: boolean) =>
    api.done('POST', '/contacts', { actorId: id, name, email, main });
  const { id: contactId } = await add(company, contact, true);
  await add(company, colleague, false);
  await saveForm(team, `/acteurs/${bank.slug}/contacts/nouveau`, {
    name: namesake.name,
    email: namesakeEmail,
  });
  const { id } = await api.done('POST', '/memberships', {
    actorId: bank.id,
    year: 2026,
    name: namesake.name,
    email: namesakeEmail,
    paid: true,
    paidOn: '2026-11-02',
    paymentReference: 'VIR BLANC ZOE',
  });
  await storedRow(world, 'register.membership', { id, payment_reference: 'VIR BLANC ZOE' });
  await subscribe(world, namesake);
  if (pick('a subscriber', 'no subscriber') === 'a subscriber') await subscribe(world, contact);
  const dossier = await startExternal(team);
  const lettersPath = `${dossier}/dossier/lettres`;
  const hasAddress = pick('with an address', 'without an address') === 'with an address';
  await sendLetterPdf(team, `${lettersPath}/ajout`, 'namesake', {
    structure: bank.name,
    name: namesake.name,
    email: hasAddress ? namesakeEmail : '',
  });
  let number = 0;
  return {
    ...{ world, team, api, dossier, lettersPath, company, contactId, contact, director, pick },
    shown: company,
    isArchived: false,
    merges: 0,
    people: [contact, colleague, namesake, director],
    request: null,
    letters: [{ mark: 'namesake', signatory: namesake, hasAddress, isErased: false }],
    links: new Map(),
    filed: null,
    bystanderRows: await bystanderRows(world),
    nextNumber: () => ++number,
  };
}

export function mayBeMailed({ isArchived }: Life, { isContact, refusesMail }: Person): boolean {
  return !isArchived && isContact && !refusesMail;
}

/** Who got a link since the last call. It must have gone to their present address. */
export async function newlyMailed(life: Life): Promise<Person[]> {
  const fresh = (await mailedLetterLinks(life.world)).filter(({ link }) => !life.links.has(link));
  return fresh.map(({ to, link }) => {
    const person = life.people.find((one) => one.email === to) ?? assert.fail(`${to} is a former address`);
    life.links.set(link, person);
    return person;
  });
}

/** What is wrong now. */
export async function problemsOf(life: Life): Promise<string[]> {
  const { world } = life;
  const problems: string[] = [];
  for (const { mark, signatory, isErased } of life.letters) {
    const [name, isStored] = await letterWithPdf(world, mark);
    if (isErased && (name !== null || isStored)) problems.push(`the erased letter "${mark}" is still there`);
    if (!isErased && (name !== signatory.name || !isStored))
      problems.push(`the letter "${mark}", signed by ${signatory.name} (${signatory.email}), is deleted`);
  }
  if (JSON.stringify(await bystanderRows(world)) !== JSON.stringify(life.bystanderRows))
    problems.push('the rows of the colleague or of the namesake have changed');
  const stored = (await storedRows(world, 'register.subscriber')).filter(
    (row) => row['consent_source'] !== null,
  );
  const [actual, expected] = [
    stored.map((row) => row['email']),
    life.people.flatMap((one) => (one.subscribes ? one.email : [])),
  ];
  if (actual.sort().join() !== expected.sort().join())
    problems.push(`the subscribers are ${actual}, not ${expected}`);
  for (const [link, person] of life.links)
    if (!person.isContact && person !== life.director && (await linkOpens(world, link)))
      problems.push(`a link of ${person.name}, who is no longer a contact, still opens`);
  return problems;
}

/** Searches every table, so it runs once for each erasure. */
export async function tracesOf({ world }: Life, { addresses }: Person): Promise<string[]> {
  return (await tablesWith(world, ...addresses)).map((table) => `${table} keeps an erased address`);
}
