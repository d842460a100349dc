// Steps for the tables that no story can fill on a shared instance. Runs in a checkout of the released version.
import { signUpWords } from '#intake/parts.tsx';
import { externalCallsPath } from '#label/candidatures/navigation.component.tsx';
import { ownNetworkPath } from '#network/model/member.rules.ts';
import { territoryWords } from '#network/territory/messages.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { reviewWords } from '#outreach/review/messages.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { memberWords } from '#register/memberships/messages.ts';
import { membersPath } from '#register/memberships/rules.ts';
import { apiAs } from '../harness/api-client.ts';
import { companyWithManager } from '../harness/company-steps.ts';
import { gatherPledge } from '../harness/dossier-steps.ts';
import { LabelLife } from '../harness/label-life.ts';
import { allowLoopback, company, order, SimulatedTerritory, startSite } from '../harness/network-site.ts';
import { followOfficeAt, shareProgress } from '../harness/own-site-steps.ts';
import { openPlaceCall } from '../harness/place-steps.ts';
import { draftReport, publishReport } from '../harness/report-steps.ts';
import { storedRow } from '../harness/stored.ts';
import { createSurvey } from '../harness/survey-steps.ts';
import { serve, withOtherSite } from '../harness/two-sites.ts';
import { filled } from '../harness/wording.ts';
import type { Story } from './stand-ins.ts';

const steps: Readonly<Record<string, Story['work']>> = {
  'a territory on its own site is labelled, shares its progress and starts a renewal': (home) =>
    withOtherSite(home, async (national) => {
      await loadPeopleExample({
        ...national.ctx,
        author: { kind: 'system', id: 'example', mandateId: null },
      });
      await LabelLife.start(national);
      const [site, office] = [await serve(home), await serve(national)];
      await order(national, 'add', site.url, { label: 'essai' });
      await issueCredentials(national.ctx, national.parts.publicUrl);
      const lead = await home.enter('mandate/territory-lead');
      await followOfficeAt(lead, office.url);
      const { id: call } = await storedRow(national, 'label.edition');
      const { path } = await lead.post(externalCallsPath, {
        act: 'start',
        call: String(call),
        once: 'start-dossier',
      });
      const slug = path.split('/')[2] ?? '';
      await gatherPledge(home, lead, `/candidatures/${slug}`);
      await lead.send((await lead.get(ownNetworkPath)).form(territoryWords.saveDossier), { dossier: slug });
      await shareProgress(lead, `/candidatures/${slug}`);
      await lead.post(externalCallsPath, { act: 'start', dossier: slug, once: 'start-renewal' });
    }),
  'an office reads a company’s brackets, details and summary': async (world) => {
    allowLoopback(world, true);
    const listed = company('Alpha (fictive)', {
      jobBrackets: { 2025: { low: 10, high: 19 } },
      summary: { fr: 'Capteurs marins.', en: null },
      details: {
        kind: 'startup',
        communeCode: '34301',
        foundedOn: '2019',
        closedOn: null,
        listedOn: null,
        turnover: {},
        jobsEnteredOn: {},
      },
    });
    const territory = new SimulatedTerritory('Territoire (fictif)', [listed]);
    await order(world, 'add', (await startSite(() => territory.files())).url);
  },
  'companies of Papeete apply for a place': async (world) => {
    const { name, manager, team } = await companyWithManager(world, {
      name: 'Vanira (fictive)',
      email: 'hina@vanira.invalid',
    });
    const place = await openPlaceCall(team, '/places', { places: '2', prize: 'list' });
    const visitor = world.visitor();
    await visitor.send((await visitor.get(`${place}/inscription`)).form(signUpWords.signUp), {
      name: 'Maeva (fictive)',
      email: 'maeva@moanalab.invalid',
      organisation: 'Moanalab',
      country: 'PF',
      registration: 'Z90003001',
    });
    const choice = await manager.follow(await manager.get(place), reviewWords.signUp);
    const opened = await manager.send(choice.form(filled(signUpWords.applyFor, name)));
    await manager.send(opened.form(applicationWords.submit), {
      reply1: 'Exporter',
      country: 'PF',
      registration: 'Z90003002',
    });
  },
  'a team writes a survey in English, publishes its report and issues a receipt': async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const texts = { title: 'Baromètre', titleEn: 'Barometer', message: 'Merci.', messageEn: 'Thank you.' };
    await createSurvey(team, { year: '2025', closesOn: '2027-02-28', ...texts });
    await publishReport(team, await draftReport(team, 2025));
    const api = await apiAs(world, 'territory-lead');
    const payment = { paid: true, paidOn: '2026-03-14', paymentMethod: 'Carte', paymentReference: 'PAY-77' };
    const { id } = await api.done('POST', '/memberships', {
      organisation: 'Orvalys',
      year: 2026,
      duesCents: 15_000,
      notify: false,
      ...payment,
    });
    await team.send((await team.get(`${membersPath}/${id}`)).form(memberWords.issueReceipt));
  },
  'an office reads the progress of a commitment': async (world) => {
    allowLoopback(world, true);
    await LabelLife.start(world);
    const territory = new SimulatedTerritory('Essai (fictif)', []);
    const kept = {
      application: 'essai',
      id: crypto.randomUUID(),
      wording: { fr: 'Ouvrir un lieu', en: null },
      owner: 'Métropole (fictive)',
      due: null,
      isPostponed: false,
      outcome: 'kept',
      happened: '2026-11',
    };
    Object.assign(territory.outline, { commitments: [kept] });
    await order(world, 'add', (await startSite(() => territory.files())).url, { label: 'essai' });
  },
};

export const otherSteps: readonly Story[] = Object.entries(steps).map(([name, work]) => ({ name, work }));
