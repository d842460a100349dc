import { waveSlug } from '#label/rehearsal/rules.ts';
import { smallPdf } from './walk.ts';
import { draftDecisions, fileOf } from './wave-office.ts';
import { chiefOf, type Look, type Stage } from './wave-stage.ts';

// What the State decides, then the year of a label: what was promised, late, kept, looked at and confirmed.

const decisionOn = (key: string) => `/decisions/${waveSlug(key)}`;

/** Toulon: told of the refusal that is thought of, with its reasons, the team answers. */
export async function refusedTeamAnswers({ street }: Stage, look: Look): Promise<void> {
  const state = await street.as('Décideur 1 (fictif)');
  await state.opens(decisionOn('toulon'));
  await state.sends('Prévenir le candidat');
  const lead = await street.as(chiefOf('toulon'));
  await lead.opens(`${fileOf('toulon')}/decision`);
  await lead.reads('Une décision défavorable est envisagée', 'Motif de répétition.');
  await look(lead, 'refus-envisage');
  await lead.writes('Votre réponse', 'Notre dossier sera plus solide en 2015 (répétition).');
  await lead.presses('Envoyer la réponse');
  await lead.reads(/^Envoyée le/);
}

/** The authority signs: Grenoble has the label for a year, Brest goes back to work with a recommendation, Toulon is refused. */
export async function stateDecides({ street }: Stage, look: Look): Promise<void> {
  const state = await street.as('Décideur 1 (fictif)');
  for (const [key, said] of [
    ['grenoble', 'Label accordé'],
    ['brest', 'Réunir davantage d’entrepreneurs'],
    ['toulon', 'Label refusé'],
  ] as const) {
    await state.opens(decisionOn(key));
    await state.presses('Signer la décision');
    await state.heading(/^Décision n°\s\d+$/);
    await state.reads(said);
  }
  await look(state, 'decision');
  const lead = await street.as(chiefOf('brest'));
  await lead.opens(`${fileOf('brest')}/dossier/echanges`);
  await lead.reads('Réunir davantage d’entrepreneurs');
}

export async function commitmentsArePublic({ street }: Stage): Promise<void> {
  const lead = await street.as(chiefOf('grenoble'));
  await lead.opens(`${fileOf('grenoble')}/engagements`);
  await lead.presses('Publier le document d’engagement');
  await lead.reads(/^Publié le 20 novembre 2014/, 'janvier 2015');
}

/** In March the totem promised for January is late, for everybody to read. */
export async function totemIsLate({ street }: Stage, look: Look): Promise<void> {
  const anybody = await street.passerBy();
  await anybody.opens(`${fileOf('grenoble')}/suivi`);
  await anybody.reads('En retard', /environ 2 mois de retard à ce jour/);
  await look(anybody, 'en-retard');
}

/** It opens on 26 August 2015 (G12): the lead shows it, and the page keeps the first promise. */
export async function totemOpens({ street }: Stage, look: Look): Promise<void> {
  const lead = await street.as(chiefOf('grenoble'));
  await lead.opens(`${fileOf('grenoble')}/suivi`);
  await lead.follows(/^Mettre à jour le suivi/);
  await lead.page.getByLabel(/^Type de mise à jour\s*$/).selectOption('kept');
  await lead.page.locator('[name=said]').fill('Le totem ouvre (répétition).');
  await lead.page.locator('[name=happened]').fill('26/08/2015');
  const proof = { name: 'ouverture.pdf', mimeType: 'application/pdf', buffer: smallPdf() };
  await lead.page.locator('[name=file]').setInputFiles(proof);
  await lead.page.locator('main form[enctype] button[type=submit]').click();
  await lead.reads(/environ 7 mois après l’échéance initiale/, 'janvier 2015');
  await look(lead, 'totem-ouvert');
}

/** The year is over: the office compares, finds, reports; the team answers; the State confirms. */
export async function labelIsConfirmed({ world, street }: Stage, look: Look): Promise<void> {
  const audit = `/instruction/${waveSlug('grenoble')}/audit`;
  const office = await street.silently('programme-office');
  await office.opens(audit);
  await office.presses('Ouvrir le bilan');
  await office.reads('Version 2, déposée le 10 juillet 2014');
  await office.page.getByLabel('Engagement concerné').selectOption({ index: 1 });
  await office.writes(/^Constat\s*$/, 'Le totem a ouvert sept mois après la date promise.');
  await office.page.getByLabel(/^Preuve\s*$/).selectOption({ index: 1 });
  await office.sends('Ajouter le constat');
  await office.opens(audit);
  await office.writes(/^Rapport\s*$/, 'La feuille de route est tenue, avec un retard expliqué (répétition).');
  await office.presses('Envoyer le rapport');
  await office.reads('La feuille de route est tenue, avec un retard expliqué (répétition).');
  await look(office, 'bilan');
  const lead = await street.as(chiefOf('grenoble'));
  await lead.opens(`${fileOf('grenoble')}/dossier/observations`);
  await lead.writes('Votre réponse', 'Le totem accueille déjà ses premières équipes (répétition).');
  await lead.sends('Envoyer la réponse');
  world.at('2015-12-01T09:00:00Z');
  await draftDecisions(world, ['grenoble'], 'confirmed');
  const state = await street.as('Décideur 1 (fictif)');
  await state.opens(decisionOn('grenoble'));
  await state.presses('Signer la décision');
  await state.heading(/^Décision n°\s\d+$/);
  await state.reads('Label confirmé');
}
