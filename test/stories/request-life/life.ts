// Three companies are asked for a letter. This is what the test knows of each, and what every reader must then see.
import assert from 'node:assert/strict';
import { commitmentsOf } from '#evidence/public.ts';
import { campaignWords } from '#label/candidature/campaign/messages.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { sentNote } from '#label/candidature/council-note/documents.component.ts';
import { readNoteFacts } from '#label/candidature/council-note/facts.queries.ts';
import { receivedText } from '#label/candidature/council-note/supporters.rules.ts';
import { letterWords } from '#label/candidature/letters/messages.ts';
import { requestWords } from '#label/candidature/letters/requests/messages.ts';
import { apiAs } from '../../harness/api-client.ts';
import { waitAMinute } from '../../harness/publishing-steps.ts';
import { askFromTable, deliverLetterMail } from '../../harness/signatory-steps.ts';
import { storedRow } from '../../harness/stored.ts';
import { previewAnnouncement, startExternal } from '../../harness/support-steps.ts';
import type { Visitor } from '../../harness/visitor.ts';
import { filled } from '../../harness/wording.ts';
import type { World } from '../../harness/world.ts';

export interface Company {
  readonly name: string;
  readonly requestId: string;
  readonly contactId: string;
  slug: string;
  /** Its contact today. */
  person: string;
  email: string;
  /** The request is with that contact, and not with a predecessor. */
  isWithContact: boolean;
  link?: string;
  bounced: boolean;
  declined?: 'link' | 'team';
  offer?: { listed: boolean; name: string };
  letter?: { by: 'link' | 'team'; person: string; listed: boolean; pledges: boolean; isApart?: boolean };
  refusesMail?: boolean;
  isArchived?: boolean;
  isWithdrawn?: boolean;
}

export interface Life {
  readonly world: World;
  readonly api: Awaited<ReturnType<typeof apiAs>>;
  readonly dossier: string;
  readonly letters: string;
  readonly companies: Company[];
  readonly team: Visitor;
  pick<Choice>(...choices: Choice[]): Choice;
  nextNumber(): number;
}

const contacts = { Estival: 'Omar Sentis', Helvane: 'Sara Lenoir', Dalmire: 'Paule Rives' };

export async function startLife(world: World, pick: Life['pick']): Promise<Life> {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const dossier = await startExternal(team);
  await team.send((await previewAnnouncement(team, dossier)).form(campaignWords.publish));
  const companies: Company[] = [];
  for (const [name, person] of Object.entries(contacts)) {
    const bounced = name === 'Dalmire';
    const email = `${bounced ? 'inconnu' : person.split(' ')[0]}@${name}.invalid`.toLowerCase();
    const { id, slug } = await api.done('POST', '/actors', { name, kind: 'startup' });
    const contact = await api.done('POST', '/contacts', { actorId: id, name: person, email, main: true });
    await askFromTable(world, team, id);
    const request = await storedRow(world, 'label.letter_invitation', { actor_slug: slug });
    companies.push({
      name,
      slug,
      person,
      email,
      bounced,
      isWithContact: true,
      contactId: contact.id,
      requestId: String(request['id']),
    });
  }
  let number = 0;
  const life = {
    world,
    api,
    team,
    dossier,
    letters: `${dossier}/dossier/lettres`,
    companies,
    pick,
    nextNumber: () => ++number,
  };
  await deliver(life);
  return life;
}

/** Answers the companies whose contact got a link. It must never go to anybody else. */
export async function deliver({ world, companies }: Life): Promise<string[]> {
  const names = (await deliverLetterMail(world)).map(({ to, link }) => {
    const company = companies.find((one) => one.email === to) ?? assert.fail(`${to} is nobody’s address`);
    Object.assign(company, { link, bounced: false });
    return company.name;
  });
  waitAMinute(world);
  return names.sort();
}

export function stateOf({ isWithdrawn, letter, offer, declined, bounced }: Company) {
  if (isWithdrawn) return 'revoked';
  if (letter) return letter.isApart ? 'answered' : 'signed';
  if (offer) return 'offered';
  if (declined) return 'declined';
  return bounced ? 'undelivered' : 'awaited';
}

export function isReminded(company: Company): boolean {
  const { isWithContact, refusesMail, isArchived, email } = company;
  const isReached = isWithContact && !refusesMail && !isArchived && !email.startsWith('inconnu');
  return isReached && ['awaited', 'undelivered'].includes(stateOf(company));
}

export async function checkReaders({ world, team, dossier, letters, companies }: Life): Promise<void> {
  const list = await team.get(letters);
  for (const company of companies) {
    const shown = list.root.querySelector(`#lettre-${company.requestId} .badge`)?.text;
    const state = stateOf(company);
    const labels = state === 'awaited' ? (['awaited', 'invited', 'opened'] as const) : [state];
    assert.ok(
      labels.some((key) => letterWords[key].fr === shown),
      `${company.name} is ${state}, and shown as ${shown}`,
    );
  }
  const signed = companies.filter((one) => one.letter && !one.isWithdrawn);
  const count = signed.length;
  const counts = (['awaited', 'offered', 'undelivered', 'declined'] as const).flatMap((state) => {
    const { length } = companies.filter((one) => stateOf(one) === state);
    return length > 0 ? requestWords[state].fr(length) : [];
  });
  list.find('heading', [requestWords.received.fr(count), ...counts].join(' · '));

  const candidature = (await findCandidature(world.ctx, dossier.split('/')[2])) ?? assert.fail();
  const facts = await readNoteFacts(world.ctx, candidature);
  const { note } = sentNote({ council: 'Conseil', project: '', pledges: [] }, facts);
  const page = await world.visitor().get(dossier);
  const named = signed.filter((one) => one.letter?.listed).map((one) => one.name);
  const namesIn = (text = '') => companies.map((one) => one.name).filter((name) => text.includes(name));
  assert.deepEqual(
    {
      page: namesIn(page.root.querySelector('.campaign-supporters')?.text),
      note: namesIn(note),
      dossier: facts.draft.letters.flatMap((one) => namesIn(one.structure)).sort(),
      pledges: (await commitmentsOf(world.ctx, `label/candidature/${candidature.id}`)).length,
    },
    {
      page: named,
      note: named,
      dossier: signed.map((one) => one.name).sort(),
      pledges: signed.filter((one) => one.letter?.pledges).length,
    },
  );
  if (count === 0) return;
  page.shows(filled(campaignWords.supporterCount, count));
  assert.ok(note.includes(receivedText({ count, letterCount: count, named: [] })), note);
}
