// One record of each kind that the API publishes, with its required fields and nothing else.

import assert from 'node:assert/strict';
import { correctionWords } from '#council/corrections/messages.ts';
import { rollCallWords } from '#council/votes/roll-call.messages.ts';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { pastWords } from '#funding/past/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { choiceWords, uploadWords } from '#kit/imports/messages.ts';
import { codesOf, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { apiAs } from './api-client.ts';
import { arrive } from './convocation-steps.ts';
import { addDailyRecords } from './daily-records.ts';
import { fills, says } from './funding-steps.ts';
import { importStockText } from './import-stock-text.ts';
import { sqlOn } from './other-file.ts';
import { accepted, convenedSitting, laterOn, seatAssembly } from './own-council.ts';
import { establishmentColumns, keyed, siretOf, stockCsv, unitColumns } from './stock-files.ts';
import { addCohort } from './stored-cohort.ts';
import { filled } from './wording.ts';
import type { World } from './world.ts';

export const sparseSiren: string = keyed('12345678');

/** For each resource that is written, the smallest body that it accepts. Each rank gives another record. */
export const sparseBodies: Readonly<Record<string, (rank: number, eventId?: string) => object>> = {
  actors: (rank) => ({ name: `Acme ${rank}`, kind: 'startup' }),
  facts: (rank) => ({ actorId: 'acme-0', type: 'round', date: String(2020 + rank) }),
  contacts: (rank) => ({ actorId: 'acme-0', name: `Contact ${rank} (fictif)` }),
  'mail-statuses': (rank) => ({ email: `refus-${rank}@exemple.invalid`, status: 'objected' }),
  memberships: (rank) => ({ organisation: `Membre ${rank}`, year: 2026 }),
  notes: (rank) => ({ actorId: 'acme-0', body: `Note ${rank}` }),
  links: (rank) => ({
    actorId: 'acme-0',
    targetId: rank === 0 ? 'boree' : 'acme-3',
    type: codesOf(relationTypes)[rank],
  }),
  needs: (rank) => ({
    actorId: rank < 3 ? 'acme-0' : 'acme-3',
    kind: ['investors', 'customers', 'hiring'][rank % 3],
  }),
  posts: (rank) => ({ title: { fr: `Titre ${rank}` }, body: { fr: 'Texte' } }),
  events: (rank) => ({ title: `Atelier ${rank}`, startsAt: '2027-03-04T09:00:00Z', venue: 'online' }),
  registrations: (rank, eventId) => ({ eventId, name: `Inscrit ${rank} (fictif)` }),
};

/** Needs the example's people. Answers the address of the council's meeting. */
export async function addSparseRecords(world: World): Promise<string> {
  await addToRegister(world);
  await addDailyRecords(world);
  await addLabel(world);
  await addAward(world);
  return addResolutions(world);
}

async function addToRegister(world: World): Promise<void> {
  const siren = sparseSiren;
  const siret = siretOf(siren, 1);
  for (const file of [
    stockCsv(unitColumns, [{ siren, categorieJuridiqueUniteLegale: '5710' }]),
    stockCsv(establishmentColumns, [{ siren, siret, nic: siret.slice(9) }]),
  ])
    assert.deepEqual((await importStockText(world.ctx, file)).refused, []);
  const api = await apiAs(world, 'territory-lead');
  await api.done('POST', '/actors', { name: 'Borée', kind: 'sme', siren });
  const ids: Record<string, string> = {};
  for (const [name, bodyOf] of Object.entries(sparseBodies))
    ids[name] = (await api.done('POST', `/${name}`, bodyOf(0, ids['events']))).id;
  await api.done('POST', '/facts', {
    ...sparseBodies['facts']?.(-1),
    amountCents: 200_000_000,
    yearTotal: true,
  });
  const lead = await world.enter('mandate/territory-lead');
  await accepted(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Suivi', type: 'text' });
  await accepted(lead, '/acteurs/acme-0/liens', { type: 'partner_of', to: 'boree' });
  await accepted(lead, '/acteurs/acme-0/implantations', { commune: 'Sète' });
  const figure = {
    nameFr: 'Emplois',
    definitionFr: 'Salariés',
    unknownReasonFr: 'Non publié',
    dateUnknown: 'yes',
    mark: '?',
    perimeterFr: 'Armor',
  };
  says(await fills(lead, '/chiffres/gestion/nouveau', figure), 200);
  await addCohort(world, ['acme-0']);
  says(await fills(lead, '/donnees/registre', {}), 200);
}

async function addLabel(world: World): Promise<void> {
  const office = await world.enter('mandate/programme-office');
  const source = { basisFr: 'Accordé.', 'source-1-name': 'Communiqué fictif', 'source-1-mark': 'S' };
  const label = { titleFr: 'Armor', event: 'labelled', date: '2012', ...source };
  says(await fills(office, '/labels/anterieurs', label), 200);
}

async function addAward(world: World): Promise<void> {
  const operator = await world.enter('mandate/operator');
  const opened = await fills(operator, '/financements/enveloppes/nouvelle', {
    nameFr: 'Fonds',
    axis: 'other',
    amount: '1000',
    credits: '1000',
    day: '2024-01-01',
    act: 'Convention',
    funder: 'Région (fictive)',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    manager: exampleId('organisation/fonds-repetition'),
  });
  says(opened, 200);
  const file = new File(['Bénéficiaire;Objet;Montant (€);Date\nAcme;Étude;1 000;14/02/2025'], 'aides.csv');
  const upload = await operator.get('/financements/enveloppes/fonds/imports');
  const columns = await operator.send(upload.form(uploadWords.next), { file });
  const preview = await operator.send(columns.form(choiceWords.check));
  says(await operator.send(preview.form(filled(pastWords.apply, 1))), 200);
}

/** A past resolution without a date or a count, and one that is voted and then corrected. */
async function addResolutions(world: World): Promise<string> {
  const clerk = await world.enter('mandate/council-secretariat');
  // The example's president has no seat in this assembly.
  await sqlOn(world, "update people.mandate set ends_on = '2026-11-01' where role = 'council_president'");
  await seatAssembly(clerk, 'Conseil d’Armor', [
    'un@exemple.invalid',
    'deux@exemple.invalid',
    'trois@exemple.invalid',
  ]);
  const past = { titleFr: 'Halle', outcome: 'adopted', wordingFr: 'adopté', 'source-1-title': 'Registre' };
  await accepted(clerk, '/conseil/deliberation-passee', past);
  const base = await convenedSitting(clerk, 'Port');
  await laterOn(world, '2026-12-31T17:30:00Z');
  await arrive(clerk, base, [1, 2, 3]);
  await accepted(clerk, `${base}/ouverture`);
  says(await clerk.send((await clerk.get(`${base}/secretariat`)).form(rollCallWords.proclaim)), 200);
  const correction = (await clerk.get(`${base}/rectificatifs/points/1/texte`)).form(correctionWords.save);
  says(
    await clerk.send(correction, { titleFr: 'Ports', sameMeaning: true, reason: 'Erreur de saisie' }),
    200,
  );
  return base;
}
