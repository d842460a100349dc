// More records for the page benchmark: those of the programme office and of fund managers, with the pages that correct them.

import { draftWords } from '#funding/applications/drafts.messages.ts';
import { bulkWords } from '#funding/decisions/messages.ts';
import { rehearsalSirets } from '#funding/example/example.ts';
import { applicationPath, bulkPaths } from '#funding/model/paths.rules.ts';
import { pastWords } from '#funding/past/messages.ts';
import { templatesPath } from '#intake/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { uploadWords } from '#kit/imports/messages.ts';
import { presses } from '../test/harness/applying-steps.ts';
import { events, fills } from '../test/harness/funding-steps.ts';
import { dossierSlug } from '../test/harness/jury-rows.ts';
import { session } from '../test/harness/jury-steps.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import type { Site } from './pages-readers.ts';

export const inDays = (days: number): string => addDays(civilDay(new Date()), days);

/** A hub's status, a count of hubs, a competition's count and a mission's results. */
export async function inOutreach(as: Site): Promise<SeenPage[]> {
  const office = as('programme_office');
  const cited = { asOf: '2020', source: 'Bilan' };
  const hub = { place: 'Cork, Irlande', status: 'project', since: '2020-01-01', source: 'Acte' };
  await fills(office, '/international/hubs/statut', hub);
  const competition = await fills(office, '/international/nouveau-concours', {
    nameFr: 'Essai',
    tie: 'real',
  });
  const plan = {
    nameFr: 'Oslo',
    place: 'Oslo, Norvège',
    startsOn: inDays(-30),
    endsOn: inDays(-27),
    tie: 'real',
  };
  const mission = await fills(office, '/international/nouvelle-mission', plan);
  await fills(office, `${mission.path}/ajout`, { actor: 'Soitec' });
  return [
    await fills(office, '/international/hubs/decompte', { ...cited, whatFr: 'Relais', value: '4' }),
    await fills(office, `${competition.path}/decompte`, {
      ...cited,
      stage: 'candidates',
      value: '5',
      unit: 'project',
    }),
    await fills(office, `${mission.path}/resultats`, { ...cited, investment: '12000', asOf: inDays(-1) }),
  ];
}

/** Sends a table, accepts the columns as they were guessed, and answers the preview. */
async function previewImport(who: Visitor, path: string, csv: string): Promise<SeenPage> {
  const { fields } = (await who.get(path)).form(uploadWords.next.fr);
  const body = new FormData();
  for (const [name, value] of Object.entries({ ...fields, name: 'Liste fictive' })) body.set(name, value);
  body.set('file', new Blob([csv]), 'liste.csv');
  const columns = await who.get(
    (await who.raw(path, { method: 'POST', body })).headers.get('location') ?? '',
  );
  return who.submit(columns, columns.root.querySelector('main form[method="post"] button')?.text ?? '');
}

export async function pastLabels(as: Site): Promise<SeenPage[]> {
  return [await previewImport(as('programme_office'), '/labels/imports', 'Nom;Année\nArmor fictif;2019\n')];
}

/** One import of earlier awards is applied, and one stays a preview. */
export async function pastAwards(as: Site): Promise<SeenPage[]> {
  const manager = as('fund_manager');
  const preview = (name: string): Promise<SeenPage> =>
    previewImport(
      manager,
      '/financements/enveloppes/acceleration-repetition/imports',
      `Bénéficiaire;Objet;Montant (€);Date\n${name};Étude;100;${inDays(-1)}\n`,
    );
  const applied = await manager.submit(await preview('Alpha fictive'), pastWords.apply.fr(1));
  return [await preview('Bêta fictive'), applied];
}

/** A draft of an application, and a sign-up that waits for its confirmation. */
export async function applying(as: Site): Promise<SeenPage[]> {
  const [company, call] = [as('beneficiary'), `/financements/appels/${events}`];
  const signUp = {
    name: 'Léa Fictive',
    email: 'lea@exemple.invalid',
    organisation: 'Ondine fictive',
    siret: rehearsalSirets[1],
  };
  await fills(as.world.visitor(), `${call}/inscription`, signUp);
  const mails = await as('administrator').get('/boite-locale');
  const [link = ''] = /\/financements\/inscriptions\/[\w-]+/.exec(mails.body) ?? [];
  const form = await company.get(`${call}/demande`);
  return [
    await company.get(link),
    await company.get(link.replace('/financements', '')),
    await presses(company, form, draftWords.save.fr, { title: 'Salon', act: 'attach' }),
  ];
}

/** A note, a letter template, and the results of a refusal made from the list. */
export async function bulkDecision(as: Site): Promise<SeenPage[]> {
  const manager = as('fund_manager');
  const templates = await fills(manager, `${templatesPath}/refus`, { title: 'Essai', body: 'Bonjour.' });
  const noted = await manager.post(`${applicationPath(exampleId('application/filed'))}/notes`, {
    note: 'Essai',
  });
  const selection = `${bulkPaths.refusal}?ligne=${exampleId('application/filed')}`;
  const preview = await fills(manager, selection, { act: 'Décision 1', reasons: 'Hors délai.' });
  return [noted, templates, await manager.submit(preview, bulkWords.confirmRefusal.fr)];
}

export async function simulation(as: Site): Promise<SeenPage[]> {
  const office = as('programme_office');
  const asked = await office.get(`${session}/hypotheses?poids-C1=10`);
  return [await office.submit(asked, 'Enregistrer cette simulation', { 'Nom de la simulation': 'Essai' })];
}

/** An audit looks only at published commitments. */
export async function publishCommitments(as: Site): Promise<SeenPage[]> {
  const lead = as('territory_lead');
  const page = await lead.get(`/candidatures/${dossierSlug(3)}/engagements`);
  return [await lead.submit(page, 'Publier le document d’engagement')];
}

/** The labelled candidature gets a follow-up meeting, and an audit with a finding. */
export async function followUp(as: Site): Promise<SeenPage[]> {
  const [office, slug] = [as('programme_office'), dossierSlug(3)];
  const meeting = { held_on: inDays(0), present: 'La Mission', said: 'Essai' };
  const held = await office.post(`/candidatures/${slug}/suivi`, meeting);
  const audit = await office.post(`/instruction/${slug}/audit`, {});
  const commitment =
    audit.root.querySelectorAll('select[name=commitment] option').at(-1)?.getAttribute('value') ?? '';
  return [
    held,
    await office.post(`/instruction/${slug}/audit/constats`, { commitment, said: 'Essai', evidence: 'none' }),
  ];
}
