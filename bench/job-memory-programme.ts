// The lists of a council and of a programme, and the records that they belong to.
import assert from 'node:assert/strict';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { storedImportWords } from '#kit/imports/messages.ts';
import { saves } from '../test/harness/accelerator-steps.ts';
import { fills } from '../test/harness/funding-steps.ts';
import { accepted } from '../test/harness/own-council.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { nameOf, sirenOf } from './import-file.ts';
import type { ListFile, ListPlace } from './job-memory-people.ts';
import type { Browsers } from './job-memory-site.ts';

/** Its manager is the organisation of the same name, or else the last one offered. */
export async function openEnvelope(lead: Visitor, name = 'Fonds'): Promise<void> {
  const path = '/financements/enveloppes/nouvelle';
  const managers = (await lead.get(path)).root.querySelectorAll('[name=manager] option');
  const manager = managers.find((one) => one.text === name) ?? managers.at(-1);
  const opened = await fills(lead, path, {
    nameFr: name,
    axis: 'other',
    amount: '400000000',
    credits: '400000000',
    day: '2020-01-01',
    act: 'A',
    funder: 'Bench',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    manager: manager?.getAttribute('value') ?? '',
  });
  assert.equal(opened.status, 200, opened.text);
}

/** The first person of a new organisation, signed in. */
async function invite({ signInAgain }: Browsers, name: string, kind: string, role: string): Promise<Visitor> {
  const lead = await signInAgain();
  const email = `${name.toLowerCase()}@exemple.invalid`;
  await lead.submit(await lead.get('/mandats/organisation'), 'Ajouter l’organisation', {
    'Nom de l’organisation': name,
    'Type d’organisation': kind,
  });
  const form = await lead.get('/mandats/nouveau');
  const option = form.root.querySelectorAll('option').find((one) => one.text === name);
  const invited = await lead.submit(form, 'Envoyer l’invitation', {
    'Adresse électronique': email,
    'Prénom et nom': `Ada ${name} (fictive)`,
    Organisation: option?.getAttribute('value') ?? '',
    Rôle: role,
  });
  invited.withStatus(200);
  return signInAgain(email);
}

/** An accelerator lists its startups once it has accepted its award. */
async function fundAccelerator(browsers: Browsers): Promise<ListPlace> {
  const sender = await invite(browsers, 'Ruche', 'applicant', 'beneficiary');
  const manager = await invite(browsers, 'Tickets', 'fund_manager', 'fund_manager');
  const year = new Date().getFullYear();
  await openEnvelope(browsers.lead, 'Tickets');
  await saves(manager, '/financements/enveloppes/tickets/appel', {
    titleFr: 'Tickets',
    purpose: 'accelerator',
    equity: 'yes',
    'track-1-name': 'Tous',
  });
  const filed = await saves(sender, '/financements/appels/tickets/demande', {
    siret: rehearsalSirets[1],
    territory: 'Armor',
    title: 'Ruche',
    description: 'Un programme.',
    instrument: 'equity',
    kind: 'company',
    cost: '3000',
    asked: '1000',
    attests: 'yes',
  });
  const [path = ''] = filed.path.split('?');
  await saves(manager, `${path}/proposition`, {
    'tranche-1-amount': '1000',
    'tranche-1-day': `${year + 1}-01-01`,
    'tranche-1-condition': 'Signature',
    'tranche-1-basis': 'signature',
    'partner-1-name': 'Banque du Port',
    'partner-1-amount': '2000',
    stake: '20',
    finalReportOn: `${year + 5}-01-01`,
  });
  await saves(manager, `${path}/attribution`, { act: 'Acte', reasons: 'Utile.' });
  await saves(sender, `${path}/convention`, { iban: rehearsalIbans[1], attests: 'yes' });
  return { path: `${path}/start-up`, sender };
}

export const programmeFiles: readonly ListFile[] = [
  {
    name: 'council',
    rowsMax: 1000,
    open: async ({ lead }) => {
      const assembly = { name: 'Conseil', profile: 'community', seats: '500', sourceTitle: 'Arrêté' };
      await accepted(lead, '/conseil/assemblee', assembly);
      return { path: '/conseil/membres/import' };
    },
    heads: ['Nom', 'E-mail', 'Groupe', 'Début', 'Suppléant de'],
    answers: { notify: 'yes' },
    undo: null,
    // Each member is followed by a substitute.
    row: (name, rank) => [
      `Ada ${name}`,
      `${name}@conseil.example`,
      'Littoral',
      '2026-04-12',
      rank % 2 === 0 ? '' : `Ada ${nameOf(rank - 1)}`,
    ],
  },
  {
    name: 'startups',
    rowsMax: 2000,
    open: fundAccelerator,
    heads: ['Nom', 'SIREN', 'Date d’entrée'],
    answers: {},
    undo: null,
    row: (name, rank) => [name, sirenOf(rank), '2025-03-14'],
  },
  {
    name: 'network',
    rowsMax: 3000,
    open: () => ({ path: '/reseau/territoires/import' }),
    heads: ['Territoire', 'Année', 'Entreprises', 'Emplois'],
    answers: {},
    undo: null,
    // Ten years for each territory.
    row: (_name, rank) => [
      nameOf(Math.floor(rank / 10)),
      String(2015 + (rank % 10)),
      String(100 + rank),
      String(1000 + rank),
    ],
  },
  {
    name: 'territories',
    rowsMax: 3000,
    open: () => ({ path: '/reseau/territoires/import' }),
    heads: ['Territoire', 'Année', 'Entreprises'],
    answers: {},
    undo: null,
    // The network's figures again, each of another territory.
    row: (_name, rank) => [nameOf(3000 + rank), '2024', String(100 + rank)],
  },
  {
    name: 'labels',
    rowsMax: 1000,
    open: () => ({ path: '/labels/imports' }),
    heads: ['Nom', 'Date', 'Fin'],
    answers: { name: 'Liste fictive' },
    undo: storedImportWords.undo,
    row: (name) => [name, '2019-04-03', '2022-04-03'],
  },
];
