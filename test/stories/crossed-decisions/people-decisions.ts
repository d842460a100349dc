// What the team or a person decides about a contact or their company. A decision may answer its undo.
import assert from 'node:assert/strict';
import { privacyWords } from '#people/privacy/messages.ts';
import { deletedWords } from '#register/community/contacts/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { openLink } from '../../harness/claim-steps.ts';
import { acceptCorrection } from '../../harness/inbox-steps.ts';
import { mergeProfiles, separateProfile } from '../../harness/merge-steps.ts';
import { mailAllContacts, unsubscribeAddress } from '../../harness/person-steps.ts';
import { openErasure } from '../../harness/signatory-steps.ts';
import { externalDossier } from '../../harness/support-steps.ts';
import { rowsOf, save, undo } from '../../harness/table-steps.ts';
import { type Life, newPerson, tracesOf } from './people-life.ts';

export type Undo = () => Promise<unknown>;

export interface Move<Result = unknown> {
  readonly routes: readonly string[];
  isOffered(life: Life): boolean;
  /** `problems` takes what is wrong, if the life can go on. */
  play(life: Life, problems: string[]): Promise<Result>;
}

const hasContact = ({ contact, isArchived }: Life): boolean => contact.isContact && !isArchived;
const isListed = ({ isArchived }: Life): boolean => !isArchived;

const contactRoutes = [
  'POST /acteurs/:slug/contacts/:id',
  'PATCH /api/v1/contacts/:id',
  'POST /territoire/acteurs/cellules.json',
  'POST /territoire/acteurs/annulation.json',
];

/** By form, cells or API. Answers how to put the former details back. */
async function writeContact(life: Life, name: string, email: string): Promise<Undo> {
  const { team, api, shown, contactId } = life;
  const before = { name: life.contact.name, email: life.contact.email };
  const patch = (details: object) => api.done('PATCH', `/contacts/${contactId}`, details);
  const path = life.pick('form', 'cells', 'API');
  if (path === 'cells') {
    const row = (await rowsOf(team)).find((one) => one.id === shown.id) ?? assert.fail('no row');
    const answer = await save(team, [
      { ...row, cells: {} },
      { contact: name, contact_email: email },
    ]);
    assert.deepEqual(answer.rows[0]?.faults, {});
    return () => undo(life.team, answer);
  }
  if (path === 'API') await patch({ name, email });
  else
    (await saveForm(team, `/acteurs/${shown.slug}/contacts/${contactId}`, { name, email })).withStatus(200);
  return () => patch(before);
}

async function writeCard(life: Life, email: string): Promise<Undo> {
  const save = async (address: string): Promise<unknown> =>
    (
      await saveForm(life.team, `/territoire/personnes/${life.contactId}/modifier`, { email: address })
    ).withStatus(200);
  const former = life.contact.email;
  await save(email);
  return () => save(former);
}

async function confirmSamePerson({ team }: Life): Promise<void> {
  const path = '/territoire/adresses-a-verifier';
  const inputs = (await team.get(path)).root.querySelectorAll('input[value=same]');
  if (inputs.length > 0)
    await saveForm(team, path, Object.fromEntries(inputs.map((one) => [one.getAttribute('name'), 'same'])));
}

function restoreCompany(life: Life): Undo {
  life.isArchived = true;
  return async () => {
    (await life.team.post(`/acteurs/${life.shown.slug}/restaurer`, {})).withStatus(200);
    life.isArchived = false;
  };
}

const successors = ['Yann Kerbrat', 'Maud Perrin', 'Hugo Marel', 'Lise Orvanne'];

export const decisions: Record<string, Move<Undo | null>> = {
  'correct the address': {
    routes: [
      ...contactRoutes,
      'POST /territoire/adresses-a-verifier',
      'POST /territoire/personnes/:id/modifier',
    ],
    isOffered: hasContact,
    async play(life) {
      const { contact } = life;
      const former = contact.email;
      const mailbox = life.pick(contact.name.split(' ')[1].toLowerCase(), 'direction');
      const email = `${mailbox}${life.nextNumber()}@ubrac.invalid`;
      const byCard = life.pick('as a contact', 'as a contact', 'on the card') === 'on the card';
      const putBack = await (byCard ? writeCard(life, email) : writeContact(life, contact.name, email));
      await confirmSamePerson(life);
      contact.email = email;
      contact.addresses.push(email);
      return async () => {
        await putBack();
        await confirmSamePerson(life);
        contact.email = former;
      };
    },
  },
  'name a successor': {
    routes: contactRoutes,
    isOffered: hasContact,
    async play(life) {
      const former = life.contact;
      const name = successors[life.people.length % successors.length];
      const successor = newPerson(name, `${name.split(' ')[0].toLowerCase()}@ubrac.invalid`);
      const putBack = await writeContact(life, name, successor.email);
      life.people.push(successor);
      [life.contact, former.isContact] = [successor, false];
      return async () => {
        await putBack();
        [life.contact, former.isContact, successor.isContact] = [former, true, false];
      };
    },
  },
  'delete the contact': {
    routes: ['DELETE /api/v1/contacts/:id', 'POST /territoire/contacts/corbeille/selection/restauration'],
    isOffered: hasContact,
    async play(life) {
      const { api, contact, contactId } = life;
      await api.done('DELETE', `/contacts/${contactId}`);
      contact.isContact = false;
      return async () => {
        const page = await life.team.get(
          '/territoire/contacts/corbeille/selection/restauration?selection=tout',
        );
        (await life.team.send(page.form(deletedWords.restore))).withStatus(200);
        contact.isContact = true;
      };
    },
  },
  unsubscribe: {
    routes: [
      'POST /desabonnement/:token',
      'POST /territoire/contacts/selection/courriel',
      'POST /territoire/personnes/:id',
    ],
    isOffered: (life) => hasContact(life) && !life.contact.refusesMail,
    async play(life) {
      const { world, team, contact, contactId, pick, nextNumber } = life;
      contact.refusesMail = true;
      if (pick('by link', 'by the team') === 'by link') {
        await mailAllContacts(world, team, `Lettre ${nextNumber()}`);
        await unsubscribeAddress(world, contact.email);
        return null;
      }
      await saveForm(team, `/territoire/personnes/${contactId}`, { status: 'objected' });
      return async () => {
        (await saveForm(life.team, `/territoire/personnes/${contactId}`, { status: 'allowed' })).withStatus(
          200,
        );
        contact.refusesMail = false;
      };
    },
  },
  'archive the company': {
    routes: ['POST /acteurs/:slug/archiver', 'POST /acteurs/:slug/restaurer'],
    isOffered: isListed,
    async play(life) {
      (await life.team.post(`/acteurs/${life.shown.slug}/archiver`, {})).withStatus(200);
      return restoreCompany(life);
    },
  },
  'the company leaves': {
    routes: [],
    // The inbox refuses the request until the merges are undone.
    isOffered: (life) => hasContact(life) && life.merges === 0,
    async play(life) {
      const visitor = life.world.visitor();
      const page = await openLink(visitor, life.shown.slug, life.contact.email);
      await visitor.submit(page, 'Demander le retrait de l’annuaire', { Pourquoi: 'Nous déménageons.' });
      (await acceptCorrection(life.team)).withStatus(200);
      life.isArchived = true;
      return null;
    },
  },
  'merge the company': {
    routes: ['POST /acteurs/doublons/:a/:b/fusion', 'POST /acteurs/:slug/separation'],
    isOffered: (life) => isListed(life) && life.shown === life.company,
    async play(life) {
      const { api, team, company } = life;
      const twin = await api.done('POST', '/actors', {
        name: `Atelier ${life.nextNumber()}`,
        kind: 'startup',
      });
      const [kept, absorbed] = life.pick('kept', 'absorbed') === 'kept' ? [company, twin] : [twin, company];
      (await mergeProfiles(team, [company.slug, twin.slug], kept.name)).withStatus(200);
      life.shown = kept;
      life.merges += 1;
      return async () => {
        (await separateProfile(life.team, absorbed.slug)).withStatus(200);
        life.shown = company;
        life.merges -= 1;
      };
    },
  },
  'erase the contact': {
    routes: ['POST /donnees-personnelles/:id/effacement'],
    isOffered: ({ contact }) => !contact.isErased,
    async play(life, problems) {
      const { world, contact } = life;
      const administrator = await world.enter('mandate/administrator');
      const page = await openErasure(administrator, contact.email);
      const theirs = life.letters.filter((one) => one.signatory === contact && one.hasAddress);
      if (theirs.length > 0 && !page.text.includes(externalDossier.title))
        problems.push('the page does not list the letter that will go');
      (await administrator.send(page.form(privacyWords.erase), { confirm: true })).withStatus(200);
      for (const letter of theirs) letter.isErased = true;
      Object.assign(contact, { isErased: true, isContact: false, subscribes: false });
      problems.push(...(await tracesOf(life, contact)));
      return null;
    },
  },
};
