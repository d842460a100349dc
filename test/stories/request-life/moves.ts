// Every way of answering a request, and every change of its contact.
import assert from 'node:assert/strict';
import { copyWords } from '#label/candidature/letters/copies/messages.ts';
import { listingWords } from '#label/candidature/letters/listing.messages.ts';
import { offerWords } from '#label/candidature/letters/offers/messages.ts';
import { pairWords } from '#label/candidature/letters/pairs/messages.ts';
import { refusalWords } from '#label/candidature/letters/refusals/messages.ts';
import { requestWords } from '#label/candidature/letters/requests/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { signPledge } from '../../harness/dossier-steps.ts';
import { mergeProfiles } from '../../harness/merge-steps.ts';
import { answerAllPairs, deliverLetterMail, sendLetterPdf } from '../../harness/signatory-steps.ts';
import { type Company, deliver, isReminded, type Life, stateOf } from './life.ts';

interface Move {
  readonly routes: readonly string[];
  isOffered(company: Company, life: Life): unknown;
  play(company: Company, life: Life): Promise<unknown>;
}

export const teamRoute = 'POST /candidatures/:slug/dossier/lettres';
const pledge = { promise: 'cash', promise_wording: 'Financer le lieu', promise_amount: '15000' };
const isOpen = (company: Company): boolean => !company.letter && !company.offer && !company.isWithdrawn;
const canMail = ({ email }: Company): boolean => !email.startsWith('inconnu');
const isListed = ({ isArchived }: Company): boolean => !isArchived;
const successors = ['Yann Kerbrat', 'Maud Perrin', 'Hugo Marel'];

async function writeContact(company: Company, { api, team, nextNumber }: Life, name: string): Promise<void> {
  const email = `${name.split(' ')[1]}${nextNumber()}@${company.name}.invalid`.toLowerCase();
  await api.done('PATCH', `/contacts/${company.contactId}`, { name, email });
  const path = '/territoire/adresses-a-verifier';
  const inputs = (await team.get(path)).root.querySelectorAll('input[value=same]');
  if (name === company.person && inputs.length > 0)
    await saveForm(team, path, Object.fromEntries(inputs.map((one) => [one.getAttribute('name'), 'same'])));
  Object.assign(company, { person: name, email, link: undefined });
}

export const moves: Record<string, Move> = {
  'sign by the link': {
    routes: ['POST /lettres/:token', 'POST /lettres/:token/pdf'],
    isOffered: (company) => isOpen(company) && company.link && !company.declined,
    async play(company, life) {
      const { link = '', person } = company;
      const [visitor, listed, pledges] = [
        life.world.visitor(),
        life.pick(true, false),
        life.pick(true, false),
      ];
      const answers = { name: person, capacity: 'Direction', listed, ...(pledges && pledge) };
      if (life.pick('typed', 'PDF') === 'typed') await signPledge(visitor, await visitor.get(link), answers);
      else await sendLetterPdf(visitor, `${link}/pdf`, `${life.nextNumber()}`, answers);
      company.letter = { by: 'link', person, listed, pledges };
      assert.deepEqual(await deliver(life), [company.name]);
    },
  },
  'decline by the link, or take it back': {
    routes: ['POST /lettres/:token/refus'],
    isOffered: (company) => isOpen(company) && company.link,
    async play(company, { world }) {
      const visitor = world.visitor();
      await visitor.send(
        (await visitor.get(company.link ?? '')).form(refusalWords[company.declined ? 'takeBack' : 'decline']),
      );
      company.declined = company.declined ? undefined : 'link';
    },
  },
  'record a refusal, or correct it': {
    routes: [`${teamRoute}/refus`],
    isOffered: (company) => isOpen(company) && company.declined !== 'link',
    async play(company, { team, letters, companies }) {
      company.declined = company.declined ? undefined : 'team';
      const declined = companies
        .filter((one) => stateOf(one) === 'declined' && one.declined === 'team')
        .map((one) => one.requestId);
      await team.send((await team.get(letters)).form(refusalWords.save), { declined });
    },
  },
  'add a PDF': {
    routes: [`${teamRoute}/ajout`, `${teamRoute}/:id/pdf`, `${teamRoute}/doublons`],
    isOffered: isOpen,
    async play(company, { team, letters, pick, nextNumber }) {
      const [suffix, listed] = [pick('', ' SAS', ' Technologies'), pick(true, false)];
      const { person, email } = company;
      const path = `${letters}/${suffix === '' ? `${company.requestId}/pdf` : 'ajout'}`;
      const list = await sendLetterPdf(team, path, `${nextNumber()}`, {
        structure: company.name + suffix,
        name: person,
        email,
        listed,
      });
      const isApart = suffix === ' Technologies';
      if (isApart) await answerAllPairs(team, list, 'same');
      Object.assign(company, {
        letter: { by: 'team', person, listed, pledges: false, isApart },
        link: undefined,
      });
    },
  },
  'add the same letter again, and keep one as proposed': {
    routes: [],
    isOffered: ({ letter, isWithdrawn }) => letter?.by === 'link' && !letter.isApart && !isWithdrawn,
    async play({ name, letter }, { team, letters, nextNumber }) {
      const answers = { structure: `${name} SAS`, name: letter?.person, ...(letter?.pledges && pledge) };
      const list = await sendLetterPdf(team, `${letters}/ajout`, `${nextNumber()}`, answers);
      await team.send(list.form(pairWords.save));
    },
  },
  'offer a letter on the public page': {
    routes: ['POST /candidatures/:slug/soutenir', 'POST /lettres/propositions/:token'],
    isOffered: (company, { companies }) =>
      isOpen(company) && canMail(company) && !companies.some((one) => one.offer),
    async play(company, { world, dossier, pick }) {
      const [visitor, listed] = [world.visitor(), pick(true, false)];
      const { person: name, email } = company;
      const form = (await visitor.get(`${dossier}/soutenir`)).form(offerWords.send);
      await visitor.send(form, {
        structure: `${company.name} SAS`,
        name,
        capacity: 'Direction',
        email,
        listed,
      });
      const [{ link }] = await deliverLetterMail(world);
      await visitor.send((await visitor.get(link)).form(offerWords.confirm));
      company.offer = { listed, name };
    },
  },
  'accept the offer': {
    routes: [`${teamRoute}/propositions`],
    isOffered: ({ offer }) => offer,
    async play(company, life) {
      await life.team.send((await life.team.get(`${life.letters}/propositions`)).form(offerWords.accept));
      const { listed, name } = company.offer ?? assert.fail();
      Object.assign(company, {
        offer: undefined,
        isWithContact: true,
        letter: { by: 'link', person: name, listed, pledges: false },
      });
      assert.deepEqual(await deliver(life), [company.name]);
    },
  },
  'hide or show the name': {
    routes: ['POST /lettres/:token/affichage', `${teamRoute}/:id/affichage`],
    isOffered: ({ letter, link, isWithdrawn }) =>
      letter && !letter.isApart && !isWithdrawn && (link || letter.by === 'team'),
    async play({ letter = assert.fail(), link = '', requestId }, { world, team, letters }) {
      const isTeam = letter.by === 'team';
      const [visitor, path] = isTeam ? [team, `${letters}/${requestId}`] : [world.visitor(), link];
      const show = isTeam ? listingWords.showAgreed : listingWords.show;
      await visitor.send((await visitor.get(path)).form(letter.listed ? listingWords.hide : show));
      letter.listed = !letter.listed;
    },
  },
  'send the copy again': {
    routes: [`${teamRoute}/copies`],
    isOffered: ({ letter, isWithContact, isWithdrawn }) =>
      letter?.by === 'link' && isWithContact && !isWithdrawn,
    async play({ name, requestId }, life) {
      await life.team.send((await life.team.get(`${life.letters}/${requestId}`)).form(copyWords.send));
      assert.deepEqual(await deliver(life), [name]);
    },
  },
  'correct the contact’s address': {
    routes: [],
    isOffered: (company) => isListed(company) && !company.offer,
    play: (company, life) => writeContact(company, life, company.person),
  },
  'name a successor': {
    routes: [],
    isOffered: (company) => isListed(company) && !company.offer && !successors.includes(company.person),
    async play(company, life) {
      await writeContact(company, life, successors[life.companies.indexOf(company)]);
      Object.assign(company, { isWithContact: false, refusesMail: false });
    },
  },
  'ask the successor, as proposed': {
    routes: [`${teamRoute}/:id/adresse`],
    isOffered: (company) =>
      isOpen(company) && isListed(company) && !company.isWithContact && !company.refusesMail,
    async play(company, life) {
      await life.team.send(
        (await life.team.get(`${life.letters}/${company.requestId}/adresse`)).form(requestWords.sendNow),
      );
      Object.assign(company, { isWithContact: true, declined: undefined });
      assert.deepEqual(await deliver(life), [company.name]);
    },
  },
  unsubscribe: {
    routes: [],
    isOffered: (company) => isListed(company) && canMail(company) && !company.refusesMail,
    async play(company, { team }) {
      await saveForm(team, `/territoire/personnes/${company.contactId}`, { status: 'objected' });
      company.refusesMail = true;
    },
  },
  'archive or restore': {
    routes: [],
    isOffered: () => true,
    async play(company, { team }) {
      await team.post(`/acteurs/${company.slug}/${company.isArchived ? 'restaurer' : 'archiver'}`, {});
      company.isArchived = !company.isArchived;
    },
  },
  'merge into another profile': {
    routes: [],
    isOffered: (company) => isListed(company) && !company.slug.startsWith('groupe'),
    async play(company, { api, team, nextNumber }) {
      const kept = await api.done('POST', '/actors', { name: `Groupe ${nextNumber()}`, kind: 'startup' });
      (await mergeProfiles(team, [company.slug, kept.slug], kept.name)).withStatus(200);
      company.slug = kept.slug;
    },
  },
  withdraw: {
    routes: [`${teamRoute}/:id/revocation`],
    isOffered: ({ letter, offer }, { companies }) =>
      !letter?.isApart && !offer && !companies.some((one) => one.isWithdrawn),
    async play(company, { team, letters }) {
      await team.post(`${letters}/${company.requestId}/revocation`, {});
      company.isWithdrawn = true;
    },
  },
};

/** Names every request, at once or row by row: only those that are awaited and reachable may be mailed. */
export async function checkReminders(life: Life): Promise<void> {
  const { team, letters, companies } = life;
  const expected = companies.filter(isReminded).map((one) => one.name);
  const ids = companies.map((one) => one.requestId);
  if (life.pick('remind all', 'remind each') === 'remind all')
    await team.post(
      `${letters}/relance`,
      ids.map((id) => ['reminded', id]),
    );
  else for (const id of ids) await team.post(`${letters}/${id}/rappel`, {});
  assert.deepEqual(await deliver(life), expected.sort());
}
