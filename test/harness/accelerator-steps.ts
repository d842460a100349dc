// A fund that invests in two accelerators, on an empty instance.
import { stepTitles, stepWords } from '#funding/applications/messages.ts';
import { type Fields, rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { paymentWords } from '#funding/payments/messages.ts';
import { startupWords } from '#funding/startups/messages.ts';
import { uploadWords } from '#kit/imports/messages.ts';
import { fills, says } from './funding-steps.ts';
import type { OwnProgramme } from './own-programme.ts';
import type { Answers } from './seen-form.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import { filled } from './wording.ts';

export type FundPeople = Record<'manager' | 'operator' | 'ruche' | 'forge', Visitor>;

/** New people each time, since a session does not last a year. */
export async function fundPeople({ person }: OwnProgramme, suffix = ''): Promise<FundPeople> {
  return {
    manager: await person(`Manager ${suffix}`, ['fund_manager', 'fund']),
    operator: await person(`Operator ${suffix}`, ['operator', 'operator']),
    ruche: await person(`Ruche ${suffix}`, ['beneficiary', 'agency']),
    forge: await person(`Forge ${suffix}`, ['beneficiary', 'audit']),
  };
}

export async function saves(who: Visitor, path: string, fields: Fields = {}): Promise<SeenPage> {
  const page = await fills(who, path, fields);
  says(page, 200);
  return page;
}

export async function openFund(
  { operator, manager }: FundPeople,
  { ids }: OwnProgramme,
  day?: string,
): Promise<void> {
  const envelope = '/financements/enveloppes/fonds';
  const money = { amount: '10 000 000', act: 'Acte 1', ...(day && { day }) };
  await saves(operator, '/financements/enveloppes/nouvelle', {
    ...money,
    nameFr: 'Fonds',
    axis: 'acceleration',
    funder: 'Cap',
    manager: ids.get('fund') ?? '',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
  });
  await saves(operator, `${envelope}/dotation`, { ...money, kind: 'appropriation' });
  await saves(manager, `${envelope}/appel`, {
    titleFr: 'Tickets',
    purpose: 'accelerator',
    equity: 'yes',
    'track-1-name': 'Tous',
  });
}

/** Equity that is paid on signature, with the terms that the page proposes. Answers the award's address. */
export async function invest(
  people: FundPeople,
  name: 'ruche' | 'forge',
  euros: number,
  terms: Fields = {},
): Promise<string> {
  const { manager, operator, [name]: applicant } = people;
  const rank = name === 'ruche' ? 1 : 2;
  const filed = await saves(applicant, '/financements/appels/tickets/demande', {
    siret: rehearsalSirets[rank],
    territory: 'Armor',
    title: name,
    description: 'Un programme.',
    instrument: 'equity',
    kind: 'company',
    cost: `${euros * 3}`,
    asked: `${euros}`,
    attests: 'yes',
  });
  const [path = ''] = filed.path.split('?');
  await saves(manager, `${path}/proposition`, {
    'tranche-1-amount': `${euros}`,
    'tranche-1-day': '2026-12-15',
    'tranche-1-condition': 'Signature',
    'tranche-1-basis': 'signature',
    'partner-1-name': 'Banque du Port',
    'partner-1-amount': `${euros * 2}`,
    stake: '20',
    finalReportOn: '2034-01-01',
    ...terms,
  });
  await saves(manager, `${path}/attribution`, { act: `Acte ${name}`, reasons: 'Utile.' });
  await saves(applicant, `${path}/convention`, { iban: rehearsalIbans[rank], attests: 'yes' });
  (await saves(manager, (await manager.get(path)).link(paymentWords.prepare))).shows(
    paymentWords.awaitsApproval,
  );
  (await manager.get(path)).shows(paymentWords.awaitsApproval);
  const approved = await saves(operator, (await operator.get(path)).link(paymentWords.approve), {
    checked: 'yes',
    unsigned: 'yes',
  });
  await saves(operator, approved.link(paymentWords.confirm), { bankReference: name });
  return path;
}

/** Answers the import's preview, or its questions. */
export async function previewStartups(who: Visitor, path: string, table: string | File): Promise<SeenPage> {
  const upload = await who.follow(await who.get(`${path}/rapport`), startupWords.edit);
  return who.send(
    upload.form(uploadWords.next),
    typeof table === 'string' ? { pasted: table } : { file: table },
  );
}

export async function saveStartups(who: Visitor, preview: SeenPage, count: number): Promise<void> {
  (await who.send(preview.form(filled(startupWords.apply, count)))).shows(filled(startupWords.attach, count));
}

export async function report(who: Visitor, path: string, answers: Answers): Promise<SeenPage> {
  return who.send((await who.get(`${path}/rapport`)).form(stepTitles.report), {
    said: 'Une année.',
    ...answers,
  });
}

export async function review(manager: Visitor, path: string, answers: Answers = {}): Promise<SeenPage> {
  const form = (await manager.get(`${path}/examen`)).form(stepWords.conclude);
  return manager.send(form, { outcome: 'accepted', reasons: 'Lu.', ...answers });
}
