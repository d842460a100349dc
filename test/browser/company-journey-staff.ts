// What the staff do around a founder's journey, over HTTP. All companies and people are fictitious.

import { callWords as grantWords } from '#funding/calls/messages.ts';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { envelopeFormWords } from '#funding/ledger/messages.ts';
import { exchangesPath } from '#funding/model/paths.rules.ts';
import { grantCallPages } from '#funding/overview/call-kind.page.ts';
import { completenessWords, threadWords } from '#intake/parts.tsx';
import { callWords as placeWords } from '#outreach/calls/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { companySettingsPath } from '#register/community/companies/settings.rules.ts';
import { invitationWords } from '#register/for-companies/survey/messages.ts';
import { checklistWords, settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { publishEvent } from '../harness/community-steps.ts';
import { inviteCompany } from '../harness/company-steps.ts';
import { decideAll } from '../harness/inbox-steps.ts';
import { askAndConfirm } from '../harness/introduction-steps.ts';
import { announceMission, callDetails } from '../harness/place-steps.ts';
import { storedRow } from '../harness/stored.ts';
import { createSurvey } from '../harness/survey-steps.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import type { World } from '../harness/world.ts';

export const titles = { event: 'Apéro des fondateurs', mission: callDetails.titleFr, grant: 'Amorçage' };

/** One person runs the territory and its programme. */
export async function setUpSite(world: World, team: Visitor, joining = 'companies'): Promise<void> {
  const setUp = await team.get((await issueSetUpLink(world.ctx)) ?? '');
  const home = await team.send(setUp.form(settingsWords.create), {
    personName: 'Anna (fictive)',
    email: 'anna@armor.invalid',
    name: 'Armor',
    territory: true,
    programme: true,
  });
  await saveForm(team, companySettingsPath, {
    joining,
    'rates-1-category': 'Start-up',
    'rates-1-cents': '150',
    paymentUrl: 'https://paiement.example/adhesion',
  });
  await publishEvent(team, { title: titles.event });
  await openMissionCall(team);
  await openGrantCall(team, home);
}

/** Both calls keep the questions that a new one starts with. */
async function openMissionCall(team: Visitor): Promise<void> {
  await announceMission(team, '/territoire/missions');
  const form = (await team.get('/places/nouveau/edition?modele=1')).form(placeWords.saveDraft);
  const draft = await team.send(form, { ...callDetails, prize: 'mission:salon-de-lisbonne', places: '5' });
  await team.send(draft.form(winnerWords.publishCall));
}

async function openGrantCall(team: Visitor, home: SeenPage): Promise<void> {
  const budget = await team.follow(await team.follow(home, checklistWords.call), grantCallPages.prize);
  const call = await team.send(budget.form(envelopeFormWords.open), {
    nameFr: 'Fonds',
    axis: 'other',
    amount: '90 000',
    act: 'Acte 1',
    funder: 'Armor',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
  });
  await team.send(call.form(grantWords.publish), { titleFr: titles.grant });
}

export async function addAndInvite(
  world: World,
  team: Visitor,
  company: { name: string; commune: string; siren: string },
  contact: { name: string; email: string },
): Promise<void> {
  await saveForm(team, '/acteurs/nouveau', { ...company, kind: 'startup' });
  const { slug } = await storedRow(world, 'register.actor', { name: company.name });
  await saveForm(team, `/acteurs/${slug}/contacts/nouveau`, contact);
  await inviteCompany(world, team, company.name);
}

export async function sendSurvey(team: Visitor, title: string, year: string): Promise<void> {
  const id = (await createSurvey(team, { title, year })).split('/').at(-1);
  const form = await team.get(`/territoire/acteurs/selection/enquete?selection=tout&enquete=${id}`);
  await team.send(form.form(invitationWords.send));
}

export async function remindOfDues(team: Visitor): Promise<void> {
  const form = await team.get('/territoire/adherents/selection/courriel?selection=tout&paiement=non');
  await team.send(form.form(mailingWords.send), { subject: 'Cotisation', text: 'Merci de la régler.' });
}

export async function forwardIntroduction(world: World, team: Visitor, slug: string): Promise<void> {
  await askAndConfirm(world, [slug], 'ines@fonds.invalid');
  await decideAll(team, 'origine=mises-en-relation', 'accept');
}

export async function askAboutMission(world: World, team: Visitor): Promise<void> {
  const [call, application] = [
    await storedRow(world, 'outreach.call'),
    await storedRow(world, 'outreach.application'),
  ];
  const page = await team.get(`/places/${call['slug']}/dossiers/${application['id']}`);
  const check = await team.follow(page, completenessWords.check);
  await team.send(check.form(completenessWords.save), { outcome: 'incomplete', others: 'Vos pays cibles' });
}

export async function askAboutGrant(world: World, team: Visitor): Promise<void> {
  const { id } = await storedRow(world, 'funding.application');
  const page = await team.get(exchangesPath(String(id)));
  await team.send(page.form(threadWords.send), { said: 'Votre calendrier ?' });
}
