// One application, from the opening of its budget to its first payment.

import assert from 'node:assert/strict';
import { itemPapersWords } from '#council/agenda/papers.messages.ts';
import { committeeWords } from '#funding/committee/messages.ts';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { instruments } from '#funding/model/call.rules.ts';
import { paymentWords } from '#funding/payments/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { press } from '../../../harness/bank-steps.ts';
import { personalLinks } from '../../../harness/convocation-steps.ts';
import { acceptsCopy, fills } from '../../../harness/funding-steps.ts';
import { constituteCommittee } from '../../../harness/investment-committee.ts';
import { storedRows } from '../../../harness/stored.ts';
import type { SeenPage, Visitor } from '../../../harness/visitor.ts';
import type { World } from '../../../harness/world.ts';

export const envelopeSlug = 'fonds';
export const callPath = '/financements/appels/accelerateurs';
const envelope = `/financements/enveloppes/${envelopeSlug}`;

/** A call for every instrument, with a committee, the ready questionnaire, a budget and a contact's address. */
export async function openCall(world: World): Promise<void> {
  const [operator, manager] = [
    await world.enter('mandate/operator'),
    await world.enter('mandate/fund-manager'),
  ];
  const opening = {
    nameFr: 'Fonds',
    axis: 'other',
    amount: '5 000 000',
    act: 'Acte 1',
    funder: 'Cap Investissement',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    standing: 'rehearsal',
    manager: exampleId('organisation/fonds-repetition'),
  };
  (await fills(operator, '/financements/enveloppes/nouvelle', opening)).withStatus(200);
  (
    await fills(operator, `${envelope}/dotation`, {
      kind: 'appropriation',
      amount: '1 000 000',
      act: 'Acte 2',
    })
  ).withStatus(200);
  await constituteCommittee(world, envelopeSlug);
  const call = {
    ...Object.fromEntries([...instruments, 'committee', 'de_minimis'].map((name) => [name, 'yes'])),
    titleFr: 'Accélérateurs',
    purpose: 'accelerator',
    'check-1-textFr': 'Acteur privé',
    'track-1-name': 'Amorçage',
    'track-2-name': 'Volet Cormoran',
  };
  (await fills(manager, `${envelope}/appel?modele=1`, call)).withStatus(200);
  const editor = `${callPath}/questionnaire`;
  for (const [kind, answers] of [
    ['budget', { labelFr: 'Budget', costs: 'Salaires\nLocaux', resources: 'Fonds propres' }],
    ['question', { labelFr: 'Contact', type: 'email' }],
  ] as const)
    (
      await manager.send((await manager.get(`${editor}?ajout=${kind}`)).form(editorWords.save), answers)
    ).withStatus(200);
  (await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.publish))).withStatus(
    200,
  );
}

export interface Convened {
  /** The personal link of the mail, which needs no sign-in. */
  readonly link: string;
  readonly member: Visitor;
  /** Where its item leads once the member has signed in. */
  readonly application: SeenPage;
}

export async function followNotice(world: World): Promise<Convened> {
  const [link = ''] = await personalLinks(world.visitor());
  const [mandate] = await storedRows(world, 'people.mandate', {
    role: 'council_member',
    organisation_id: await committeeId(world),
  });
  const member = world.visitor();
  await member.post('/entrer-comme', { mandate: String(mandate?.['id']) });
  const application = (await member.follow(await member.get(link), itemPapersWords.application)).withStatus(
    200,
  );
  const home = await member.get('/mon-espace');
  assert.ok(home.shows(committeeWords.readApplication).body.includes(`href="${application.path}"`));
  return { link, member, application };
}

async function committeeId(world: World): Promise<string> {
  return String((await storedRows(world, 'funding.committee'))[0]?.['organisation_id']);
}

/** The address of the last PDF of that kind. */
export async function documentPdf(world: World, path: string, kind: string): Promise<string> {
  const documents = await storedRows(world, 'funding.document', { kind });
  return `${path}/documents/${documents.at(-1)?.['id']}/pdf`;
}

/** The beneficiary signs, and the manager checks the copy. */
export async function sign(world: World, path: string): Promise<void> {
  const holder = await world.enter('mandate/beneficiary-1');
  const acceptance = { iban: rehearsalIbans[1], attests: 'yes' };
  (await fills(holder, `${path}/convention`, acceptance, 'convention.pdf')).withStatus(200);
  await acceptsCopy(await world.enter('mandate/fund-manager'), path);
}

export async function payAdvance(world: World, bankReference: string): Promise<void> {
  const [manager, operator] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/operator'),
  ];
  (await press(manager, paymentWords.prepare.fr)).withStatus(200);
  (await press(operator, paymentWords.approve.fr)).withStatus(200);
  (await press(manager, paymentWords.send.fr)).withStatus(200);
  const confirmation = await operator.follow(
    await operator.get('/financements/paiements'),
    paymentWords.confirm,
  );
  (await operator.send(confirmation.form(paymentWords.confirm), { bankReference })).withStatus(200);
}
