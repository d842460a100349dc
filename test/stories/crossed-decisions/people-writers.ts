// What writes letters and contacts between a decision and its undo, and the routes that need no move.

import assert from 'node:assert/strict';
import { letterWords } from '#label/candidature/letters/messages.ts';
import { pairWords } from '#label/candidature/letters/pairs/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { signPledge } from '../../harness/dossier-steps.ts';
import { confirmImport, judgeList } from '../../harness/import-steps.ts';
import { sqlOn } from '../../harness/other-file.ts';
import {
  answerAllPairs,
  askFromTable,
  filedLetterNames,
  linkOpens,
  recordFiling,
  sendLetterPdf,
} from '../../harness/signatory-steps.ts';
import { storedRows } from '../../harness/stored.ts';
import { applyPreview, mailEverybody, uploadPeople } from '../../harness/subscriber-steps.ts';
import type { Move } from './people-decisions.ts';
import { type Life, mayBeMailed, newlyMailed, type Person, subscribe } from './people-life.ts';

const letters = 'POST /candidatures/:slug/dossier/lettres';

const requestOf = ({ request }: Life) => request ?? assert.fail('no request');
const isAwaited = ({ request }: Life): boolean => request !== null && request.answer === null;
const names = (people: readonly Person[]): string => people.map((one) => one.name).join(', ') || 'nobody';

/** A letter from the contact's address makes Totem ask whether it answers the request. Here it never does. */
async function denyMatches({ team, lettersPath }: Life): Promise<void> {
  const page = await team.get(lettersPath);
  if (page.has('region', pairWords.title)) await answerAllPairs(team, page, 'different');
}

async function checkReminder(life: Life, problems: string[]): Promise<void> {
  const { asked } = requestOf(life);
  const [mailed, expected] = [names(await newlyMailed(life)), names(mayBeMailed(life, asked) ? [asked] : [])];
  if (mailed !== expected) problems.push(`the reminder went to ${mailed}, not to ${expected}`);
}

/** The latest link of whoever was asked, if it opens. `problemsOf` checks those that must not. */
async function usableLink(life: Life): Promise<string | null> {
  const link = [...life.links].findLast(([, person]) => person === requestOf(life).asked)?.[0];
  return link && (await linkOpens(life.world, link)) ? link : null;
}

function recordLetter(life: Life, mark: string, signatory: Person, hasAddress: boolean): void {
  life.letters.push({ mark, signatory, hasAddress, isErased: false });
}

export const writers: Record<string, Move> = {
  ask: {
    routes: ['POST /territoire/acteurs/selection/soutien'],
    isOffered: (life) => !life.isArchived && life.filed === null,
    async play(life, problems) {
      const { world, request } = life;
      await denyMatches(life);
      await askFromTable(world, life.team, life.shown.id);
      const [asked, ...others] = await newlyMailed(life);
      const isFree = request === null || (request.answer === null && !request.asked.isContact);
      // Mail goes to the main contact alone, so nobody is asked once they refuse it.
      const isBarred = !asked && life.contact.isContact && life.contact.refusesMail;
      if ((isFree !== Boolean(asked) && !isBarred) || others.length > 0)
        problems.push(isFree ? 'nobody can be asked' : 'it is asked twice');
      if (!asked) return;
      if (!mayBeMailed(life, asked)) problems.push(`${asked.name} is asked`);
      const [{ id }] = await sqlOn<{ id: string }>(
        world,
        'select id from label.letter_invitation order by at desc limit 1',
      );
      life.request = { id, asked, answer: null };
    },
  },
  'remind one': {
    routes: [`${letters}/:id/rappel`],
    isOffered: isAwaited,
    async play(life, problems) {
      await denyMatches(life);
      await life.team.post(`${life.lettersPath}/${requestOf(life).id}/rappel`, {});
      await checkReminder(life, problems);
    },
  },
  'remind all': {
    routes: [`${letters}/relance`],
    isOffered: isAwaited,
    async play(life, problems) {
      await denyMatches(life);
      await life.team.post(`${life.lettersPath}/relance`, { reminded: requestOf(life).id });
      await checkReminder(life, problems);
    },
  },
  'sign a typed letter': {
    routes: ['POST /lettres/:token'],
    isOffered: isAwaited,
    async play(life) {
      const [link, visitor] = [await usableLink(life), life.world.visitor()];
      if (!link) return;
      await signPledge(visitor, await visitor.get(link), {
        name: requestOf(life).asked.name,
        capacity: 'Direction',
      });
      requestOf(life).answer = 'link';
      assert.deepEqual(await newlyMailed(life), [requestOf(life).asked]);
    },
  },
  'send a PDF by the link': {
    routes: ['POST /lettres/:token/pdf'],
    isOffered: isAwaited,
    async play(life) {
      const [link, request] = [await usableLink(life), requestOf(life)];
      if (!link) return;
      const isOwn = life.pick('their own', 'the director’s') === 'their own';
      const [signatory, mark] = [isOwn ? request.asked : life.director, `link ${life.nextNumber()}`];
      await sendLetterPdf(life.world.visitor(), `${link}/pdf`, mark, { name: signatory.name });
      recordLetter(life, mark, signatory, isOwn);
      request.answer = 'link';
      assert.deepEqual(await newlyMailed(life), [request.asked]);
    },
  },
  'add the director’s PDF': {
    routes: [`${letters}/:id/pdf`, `${letters}/ajout`],
    isOffered: isAwaited,
    async play(life, problems) {
      const { team, director, lettersPath } = life;
      const [request, mark] = [requestOf(life), `team ${life.nextNumber()}`];
      const path =
        life.pick('from the row', 'as a new letter') === 'from the row' ? `${request.id}/pdf` : 'ajout';
      const hasAddress = life.pick('without an address', 'with his address') === 'with his address';
      await sendLetterPdf(team, `${lettersPath}/${path}`, mark, {
        structure: life.company.name,
        name: director.name,
        ...(hasAddress && { email: director.email }),
      });
      recordLetter(life, mark, director, hasAddress);
      request.answer = 'team';
      if (await usableLink(life))
        problems.push(`the link of ${request.asked.name} opens the director’s letter`);
    },
  },
  'add the contact’s PDF for another organisation': {
    routes: [`${letters}/ajout`],
    isOffered: ({ contact }) => contact.isContact,
    async play(life) {
      const { name, email } = life.contact;
      const mark = `Club ${life.nextNumber()}`;
      const hasAddress = life.pick('with their address', 'without an address') === 'with their address';
      await sendLetterPdf(life.team, `${life.lettersPath}/ajout`, mark, {
        structure: mark,
        name,
        email: hasAddress ? email : '',
      });
      recordLetter(life, mark, life.contact, hasAddress);
    },
  },
  'invite the director, and withdraw it': {
    routes: [letters, `${letters}/retrait`],
    isOffered: () => true,
    async play(life) {
      const { world, team, director } = life;
      const structure = `Fondation ${life.nextNumber()}`;
      await team.send((await team.get(life.lettersPath)).form(letterWords.invite), {
        structure,
        email: director.email,
      });
      assert.deepEqual(await newlyMailed(life), [director]);
      const [{ id }] = await storedRows(world, 'label.letter_invitation', { structure_name: structure });
      (await team.post(`${life.lettersPath}/retrait`, { withdrawn: String(id) })).withStatus(200);
    },
  },
  withdraw: {
    routes: [`${letters}/:id/revocation`],
    isOffered: ({ request }) => request !== null,
    async play(life) {
      (await life.team.post(`${life.lettersPath}/${requestOf(life).id}/revocation`, {})).withStatus(200);
      life.request = null;
    },
  },
  file: {
    routes: ['POST /candidatures/:slug/externe/depot'],
    isOffered: ({ filed }) => filed === null,
    async play(life) {
      await recordFiling(life.team, life.dossier);
      life.filed = await filedLetterNames(life.team, life.dossier);
    },
  },
  'import the contact’s first details': {
    routes: ['POST /acteurs/imports/:id/application'],
    isOffered: ({ people: [first], isArchived }) => !isArchived && (first.isErased || first.isContact),
    async play({ team, shown, people: [first] }) {
      const email = first.isErased ? first.addresses[0] : first.email;
      const page = await judgeList(
        team,
        `Nom;Nom du contact;E-mail du contact\n${shown.name};${first.name};${email}\n`,
      );
      if (page.root.querySelector('form[action$="/application"] button')) await confirmImport(team, page);
    },
  },
  subscribe: {
    routes: ['POST /territoire/rejoindre', 'POST /territoire/rejoindre/:token'],
    isOffered: ({ contact }) => contact.isContact && !contact.subscribes && !contact.refusesMail,
    play: ({ world, contact }) => subscribe(world, contact),
  },
  'import the first contact as a subscriber': {
    routes: ['POST /territoire/personnes/import', 'POST /territoire/personnes/import/apercu'],
    isOffered: () => true,
    async play({ team, people: [first] }) {
      const email = first.subscribes ? first.addresses[0] : first.email;
      const file = `Nom;Email\n${first.name};${email}\n`;
      await applyPreview(
        team,
        await uploadPeople(team, '/territoire/personnes/import', file, { agreed: 'site' }),
      );
      first.subscribes ||= !first.isErased && !first.refusesMail;
    },
  },
  'write to everybody': {
    routes: ['POST /territoire/personnes/selection/courriel'],
    isOffered: () => true,
    async play(life, problems) {
      const mailed = await mailEverybody(life.world, life.team, `Nouvelles ${life.nextNumber()}`);
      for (const person of life.people) {
        const isReached = mayBeMailed(life, person) || (person.subscribes && !person.refusesMail);
        const count = mailed.filter((address) => person.addresses.includes(address)).length;
        if (count !== Number(isReached)) problems.push(`${person.name} gets ${count} messages`);
      }
    },
  },
  'add a contact elsewhere': {
    routes: ['POST /api/v1/contacts', 'POST /acteurs/:slug/contacts/nouveau'],
    isOffered: () => true,
    async play({ api, team, pick, nextNumber }) {
      const number = nextNumber();
      const { id, slug } = await api.done('POST', '/actors', { name: `Studio ${number}`, kind: 'startup' });
      const details = { name: 'Zoé Blanc', email: `zoe@studio-${number}.invalid` };
      if (pick('API', 'form') === 'API') await api.done('POST', '/contacts', { actorId: id, ...details });
      else await saveForm(team, `/acteurs/${slug}/contacts/nouveau`, details);
    },
  },
};

const offers = 'An offer makes its letter with `ownAddress`, as a link does: see signatories.story.test.ts';
const requestLife = 'It adds no signatory: see ../request-life/';
const sameRefusal = 'It stores the refusal that "unsubscribe" stores';

export const withoutMove: Record<string, string> = {
  [`${letters}/:id/affichage`]: 'It only shows or hides an organisation’s name',
  'POST /lettres/:token/affichage': 'It only shows or hides an organisation’s name',
  [`${letters}/refus`]: requestLife,
  [`${letters}/copies`]: requestLife,
  [`${letters}/doublons`]: requestLife,
  [`${letters}/:id/adresse`]: requestLife,
  'POST /lettres/:token/refus': requestLife,
  'POST /lettres/:token/lien': requestLife,
  [`${letters}/modele`]: 'The model letter names nobody',
  [`${letters}/:id/effacement`]:
    'It erases one signatory of the letter that its page shows: see signatories.story.test.ts',
  [`${letters}/propositions`]: offers,
  'POST /candidatures/:slug/soutenir': offers,
  'POST /lettres/propositions/:token': offers,
  'POST /territoire/contacts': 'It only saves a view of the list',
  'POST /territoire/contacts/selection/suppression': 'It bins contacts as the API does',
  'POST /territoire/contacts/annulation': 'It restores contacts as the bin does',
  'POST /territoire/contacts/corbeille/selection/effacement':
    'It removes contacts that already count as gone',
  'POST /territoire/contacts/selection/enquete': 'It invites to a survey, and changes no contact or letter',
  'POST /territoire/contacts/selection/envois': sameRefusal,
  'POST /territoire/personnes': 'It undoes an import: see people-import.story.test.ts',
  'POST /territoire/personnes/nouvelle': 'It is a path of ../people-on-every-path.test.ts',
  'POST /territoire/personnes/:id/organisation': 'It bins one contact and adds another, as the API does',
  'POST /territoire/personnes/selection/etiquettes': 'A tag changes no address, consent or refusal',
  'POST /territoire/personnes/selection/retrait': 'It deletes a consent, and changes no contact or letter',
  'POST /territoire/personnes/selection/envois': sameRefusal,
  'POST /territoire/personnes/refus': sameRefusal,
  'POST /territoire/personnes/refus/apercu': sameRefusal,
  'POST /api/v1/mail-statuses': sameRefusal,
  'PATCH /api/v1/mail-statuses/:id': sameRefusal,
  'DELETE /api/v1/mail-statuses/:id': sameRefusal,
  'POST /donnees-personnelles/:id/export': 'It only reads',
  'POST /donnees-personnelles/conservation': 'It sets periods, and no life lasts as long as the shortest',
};
