// Issues one document of every kind on the example.

import { recordWords } from '#council/minutes/messages.ts';
import { Stage } from '#funding/example/example.ts';
import { envelopePath, paymentsPath } from '#funding/model/paths.rules.ts';
import { paymentWords } from '#funding/payments/messages.ts';
import { meetingWords } from '#jury/meetings/messages.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { meetingKind } from '#label/examination/jury/session-slug.rules.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { apiAs } from './api-client.ts';
import { press } from './bank-steps.ts';
import {
  adviceOf,
  constitute,
  openCommittee,
  openSession,
  plan,
  seated,
  session,
  sittingPath,
} from './committee-steps.ts';
import { companyWithManager } from './company-steps.ts';
import { fileRehearsal, rehearsalFile } from './filed-candidature.ts';
import { claims } from './follow-up-steps.ts';
import { anotherFile, fills } from './funding-steps.ts';
import { inviteLetter, signLetter } from './letter-steps.ts';
import { accepted } from './own-council.ts';
import { attachFile } from './piece-steps.ts';
import { applyFor, openPlaceCall } from './place-steps.ts';
import { runTask } from './scheduler.ts';
import { storedRow, storedRows } from './stored.ts';
import { signedPdf } from './support-steps.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** By the kind's name: how its reader signs in on a site, and its address. */
export type Downloads = Record<string, readonly [enter: (site: World) => Promise<Visitor>, path: string]>;

const as = (mandate: string) => (site: World) => site.enter(`mandate/${mandate}`);

export async function issueEveryKind(world: World): Promise<Downloads> {
  return {
    ...(await fundingPapers(world)),
    ...(await territoryPapers(world)),
    ...(await committeePapers(world)),
  };
}

async function fundingPapers(world: World): Promise<Downloads> {
  const [manager, operator] = [await as('fund-manager')(world), await as('operator')(world)];
  const paid = await anotherFile(world, { until: 'paid' });
  await claims(manager, paid, '1 000');
  const payable = await anotherFile(world, { until: 'payable', key: 'certified', by: 2 });
  const { id, call } = await new Stage(world.ctx).application(payable.split('/').at(-1) ?? '');
  await fills(operator, `${envelopePath(call.envelope)}/paiement`, { method: 'certificate' });
  await press(manager, paymentWords.prepare.fr);
  await press(operator, paymentWords.approve.fr);
  const signer = { signatory: 'Signataire (fictif)', capacity: 'Direction' };
  await fills(manager, `${paymentsPath}/selection/certificat?selection=tout`, signer);
  const [certificate] = await storedRows(world, 'funding.certificate');
  const [letter] = await storedRows(world, 'funding.document', { application_id: id });
  const reader = as('fund-manager');
  return {
    'funding.rules': [reader, `/financements/appels/${call.slug}/reglement.pdf`],
    'funding.receipt': [reader, `${paid}/recepisse.pdf`],
    'funding.document': [reader, `${payable}/documents/${letter?.['id']}/docx`],
    'funding.recovery': [reader, `${paid}/recouvrements/decision-1-1.pdf`],
    'funding.certificate': [
      reader,
      `${paymentsPath}/certificats/${certificate?.['order_id']}/certificat.pdf`,
    ],
  };
}

async function territoryPapers(world: World): Promise<Downloads> {
  const { name, team } = await companyWithManager(world);
  const api = await apiAs(world, 'territory-lead');
  const dues = await api.done('POST', '/memberships', {
    organisation: name,
    year: 2026,
    duesCents: 15_000,
    paid: true,
  });
  await runTask(world, 'memberships');
  const call = await openPlaceCall(team, '/places', { prize: 'list', places: '1', textFr: 'Un prix.' });
  const application = await applyFor(world, call, 1);
  const { link } = await inviteLetter(world);
  await signLetter(world.visitor(), link);
  await attachFile(
    await as('territory-lead')(world),
    `${rehearsalFile}/dossier/pieces`,
    'annexe',
    signedPdf('annexe'),
  );
  await fileRehearsal(world);
  const { edition_id } = await storedRow(world, 'label.candidature', {
    id: exampleId('candidature/digital-grenoble-repetition'),
  });
  const { slug } = await storedRow(world, 'label.edition', { id: edition_id });
  const reader = as('territory-lead');
  return {
    'register.dues-receipt': [reader, `${membersPath}/${dues.id}/recu`],
    'outreach.receipt': [reader, `${call}/dossiers/${application.id}?recepisse=pdf`],
    'label.edition': [reader, `/en/appels/${slug}/edition.pdf`],
    'label.dossier': [reader, `${rehearsalFile}/depots/1/dossier.pdf`],
    'label.complete-dossier': [reader, `${rehearsalFile}/depots/1/dossier-complet.pdf`],
    'label.letter': [reader, `${link}/lettre.pdf`],
    'label.receipt': [reader, `${rehearsalFile}/depots/1/recepisse.pdf`],
  };
}

async function committeePapers(world: World): Promise<Downloads> {
  await openSession(world);
  const first = await as('programme-office')(world);
  await constitute(first, 4);
  await first.submit(await first.get(sittingPath), 'Inscrire à la séance', plan);
  const hall = await openCommittee(world, 4);
  await hall.press('Ouvrir le point 1');
  await hall.press('Prendre acte du point 1');
  const office = await as('programme-office')(world);
  const reasons = [1, 2, 3, 4, 5].map((rank) => [`Motifs, C${rank}`, 'Vu.']);
  const opinion = {
    Avis: 'favourable',
    'Synthèse des débats': 'Un projet solide.',
    ...Object.fromEntries(reasons),
  };
  await office.submit(await office.get(adviceOf('brest')), 'Rendre l’avis définitif', opinion);
  for (const rank of [2, 3, 4, 5]) await hall.press(`Reporter le point ${rank}`);
  await hall.press('Lever la séance');
  const { base, secretary } = hall;
  await accepted(secretary, `${base}/secretaires`, { seats: '2', version: '0' });
  await secretary.send((await secretary.get(`${base}/proces-verbal`)).form(recordWords.settle), {});
  const jurors = 'Ana Roy <ana@jury.invalid>';
  await office.send((await office.get(`/jury/${session}`)).form(juryWords.invite), { jurors });
  const ana = await storedRow(world, 'people.person', { email: 'ana@jury.invalid' });
  const meeting = await office.get(`/jurys/${meetingKind}/${session}/reunion`);
  await office.send(meeting.form(meetingWords.save), { present: [String(ana['id'])] });
  const clerk = (site: World) => seated(site, 'mandate/programme-office', 'council_secretariat');
  return {
    'label.opinion': [as('programme-office'), `${adviceOf('brest')}/avis.pdf`],
    'jury.record': [as('programme-office'), `${meeting.path}.pdf`],
    'council.convocation': [clerk, `${base}/convocation.pdf`],
    'council.examined': [clerk, `${base}/deliberations-examinees.pdf`],
    'council.minutes': [clerk, `${base}/proces-verbal.rtf?version=1`],
  };
}
