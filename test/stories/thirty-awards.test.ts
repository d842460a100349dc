// A round of thirty grants, from the decision to closure. With TOTEM_TEST_PDFS, the documents of three of them are kept in that folder.
import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { partyWords } from '#funding/agreements/parties.messages.ts';
import { bulkTitles, stepTitles, stepWords } from '#funding/applications/messages.ts';
import { readAwards } from '#funding/applications/queries.ts';
import { reviewWords } from '#funding/awards/costs.messages.ts';
import { callWords } from '#funding/calls/messages.ts';
import type { CertificateContent } from '#funding/certificates/rules.ts';
import { actsDone, actTitles, selectionWords } from '#funding/core/messages.ts';
import { bulkWords } from '#funding/decisions/messages.ts';
import { balancesOn } from '#funding/ledger/entries.queries.ts';
import { awardTotals, stateOf } from '#funding/model/application-state.rules.ts';
import { applicationsPath, paymentsPath } from '#funding/model/paths.rules.ts';
import type { ActName } from '#funding/model/selection.rules.ts';
import { accountWords } from '#funding/payments/account.messages.ts';
import { paymentWords } from '#funding/payments/messages.ts';
import type { Said } from '#kit/base/i18n.ts';
import { type Cents, decimalEuros, formatAmount, sumCents } from '#kit/base/money.ts';
import { present } from '#kit/base/result.ts';
import { smallPdf } from '../browser/walk.ts';
import { linkSentTo } from '../harness/applying-steps.ts';
import { linkTo } from '../harness/bank-steps.ts';
import { fictitiousIban, fictitiousSiret } from '../harness/fictitious-numbers.ts';
import { fills, says } from '../harness/funding-steps.ts';
import { ownProgramme } from '../harness/own-programme.ts';
import type { Answers, SeenForm } from '../harness/seen-form.ts';
import { outbox, storedRows } from '../harness/stored.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import { filled, type Wording } from '../harness/wording.ts';
import { onEmpty, type World } from '../harness/world.ts';
import { assertIntact } from '../ledger/fresh-ledger.ts';

const today = '2026-11-23';
const envelopeCents = 90_000_000n;

/** The call pays 70 % on signature, and at most 60 % of the accepted costs in all. */
interface Project {
  readonly name: string;
  readonly number: number;
  readonly awarded: Cents;
  readonly advance: Cents;
  readonly claimed: Cents;
  /** What the company keeps in the end. */
  readonly due: Cents;
}

const underSpent = {
  name: 'Ondine',
  number: 1,
  awarded: 3_000_000n,
  advance: 2_100_000n,
  claimed: 4_600_000n,
  due: 2_400_024n,
};
const overpaid = {
  name: 'Korrigan',
  number: 2,
  awarded: 2_000_000n,
  advance: 1_400_000n,
  claimed: 1_700_000n,
  due: 1_020_000n,
};
const moved = {
  name: 'Sillage',
  number: 3,
  awarded: 2_500_000n,
  advance: 1_750_000n,
  claimed: 5_000_000n,
  due: 2_500_000n,
};
const ordinary = Array.from({ length: 27 }, (_, rank): Project => {
  const awarded = 2_310_000n + 10_001n * BigInt(rank);
  const name = `Atelier ${`${rank + 4}`.padStart(2, '0')}`;
  return {
    name,
    number: rank + 4,
    awarded,
    advance: (awarded * 70n) / 100n,
    claimed: 2n * awarded,
    due: awarded,
  };
});
const projects: readonly Project[] = [underSpent, overpaid, moved, ...ordinary];
const total = (amount: (one: Project) => Cents, among = projects): Cents => sumCents(among.map(amount));
const pdf = (name: string): File => new File([new Uint8Array(smallPdf())], name);

/** The last two companies give one IBAN. */
const ibanOf = ({ number }: Project): string => fictitiousIban(1000 + Math.min(number, 29));

interface Company extends Project {
  readonly lead: Visitor;
  readonly file: string;
}

/** Sends the staff's forms and counts them, those that only open a selection included. */
class Staff {
  submissions = 0;

  async send(who: Visitor, form: SeenForm, answers: Answers = {}): Promise<SeenPage> {
    this.submissions += 1;
    const page = await who.send(form, answers);
    says(page, 200);
    return page;
  }

  /** Follows a link, and sends the form of the same name. */
  async take(who: Visitor, from: SeenPage, step: Said, answers: Answers = {}): Promise<SeenPage> {
    return this.send(who, (await who.follow(from, step)).form(step), answers);
  }

  /** From the task of these files to the page of their selection. */
  async select(
    who: Visitor,
    task: Said,
    count: number,
    cents: Cents,
    button: Wording = task,
  ): Promise<SeenPage> {
    const list = await openTask(who, `${task.fr} : ${count} dossiers`);
    const page = await this.send(who, list.form(button), { selection: 'tout' });
    return page.shows((lang) => selectionWords.total[lang](count, formatAmount(cents, lang)));
  }

  async all(
    who: Visitor,
    act: ActName,
    count: number,
    cents: Cents,
    answers: (form: SeenForm) => Answers = () => ({}),
  ): Promise<void> {
    const form = (await this.select(who, actTitles[act], count, cents)).form(actTitles[act]);
    (await this.send(who, form, answers(form))).notice('success').is(actsDone[act]);
  }
}

/** Checks that exactly these rows are not ticked in advance, and ticks them. */
function tickWarned(form: SeenForm, warned: readonly Project[]): Answers {
  assert.deepEqual(
    projects.filter(({ name }) => !form.fields[form.named(name)]),
    warned,
  );
  return Object.fromEntries(warned.map(({ name }) => [form.named(name), true]));
}

async function openTask(who: Visitor, label: string): Promise<SeenPage> {
  const { root, text } = await who.get('/mon-espace');
  const link = root
    .querySelectorAll('.workspace-tasks a')
    .find((one) => one.text.replace(/\s/g, ' ').startsWith(label));
  return who.get(present(link?.getAttribute('href'), `the task « ${label} » is in: ${text}`));
}

async function apply(world: World, callPath: string, project: Project): Promise<Company> {
  const { name, number, awarded } = project;
  const [lead, email] = [world.visitor(), `direction@societe-${number}.invalid`];
  const signUp = (await lead.get(callPath)).link(callWords.apply);
  says(
    await fills(lead, signUp, {
      name: `Camille ${name}`,
      email,
      organisation: name,
      siret: fictitiousSiret(100 + number),
    }),
    200,
  );
  const request = await fills(lead, await linkSentTo(world, email), {});
  const filed = await lead.send(request.form(callWords.apply), {
    territory: 'Brest',
    title: `Prototype ${name}`,
    description: 'Un prototype de capteur marin.',
    cost: decimalEuros(2n * awarded),
    asked: decimalEuros(awarded),
    answer0: 'Créée en 2025.',
    deMinimis: '0',
    attests: true,
  });
  says(filed, 200);
  return { ...project, lead, file: filed.path.replace(/\?.*/, '') };
}

async function openRound(world: World) {
  const programme = await ownProgramme(world);
  const operator = await programme.person('Chloé', ['operator', 'operator']);
  const manager = await programme.person('Bruno', ['fund_manager', 'fund']);
  const approver = await programme.person('Dalia', ['fund_manager', 'fund']);
  const auditor = await programme.person('Erwan', ['auditor', 'audit']);
  const envelope = await fills(operator, linkTo(await operator.get('/financements'), 'Créer un fonds'), {
    ...{ nameFr: 'Fonds d’amorçage', axis: 'other', act: 'Délibération n° 12', funder: 'Cap Innovation' },
    ...{ amount: decimalEuros(envelopeCents), credits: decimalEuros(envelopeCents) },
    ...{ manager: programme.ids.get('fund') ?? '', siret: fictitiousSiret(100), iban: fictitiousIban(1000) },
  });
  const call = await fills(manager, (await manager.get(envelope.path)).link(callWords.publish), {
    ...{ titleFr: 'Amorçage 2026', purpose: 'project', grant: 'yes', de_minimis: 'yes', costShareMax: '60' },
    ...{ 'check-1-textFr': 'Moins de trois ans', 'track-1-name': 'Tous' },
    ...{
      'schedule-1-basis': 'signature',
      'schedule-1-share': '70',
      'schedule-2-basis': 'final',
      'schedule-2-months': '12',
    },
  });
  says(call, 200);
  const companies: Company[] = [];
  for (const project of projects) companies.push(await apply(world, call.path, project));
  return { operator, manager, approver, auditor, envelope: envelope.path, companies };
}
type Round = Awaited<ReturnType<typeof openRound>>;

async function payAdvances(staff: Staff, { manager, approver, operator, companies }: Round): Promise<void> {
  const list = await manager.get(applicationsPath);
  const terms = await staff.send(manager, list.form(bulkTitles.award), { selection: 'tout' });
  const preview = await staff.send(manager, terms.form(bulkWords.preview), {
    ...{ act: 'Décision n° 2026-31', reasons: 'Projet conforme au règlement.', eligible: true },
    ...{
      funderAddress: '1 quai de la Douane, 29200 Brest',
      funderRepresentative: 'Anne Le Goff',
      funderCapacity: 'présidente',
    },
  });
  await staff.send(manager, preview.form(bulkWords.confirmAward));
  for (const { lead, file, name } of companies.slice(0, 3)) {
    const parties = (await lead.follow(await lead.get(file), partyWords.title)).form(selectionWords.save);
    const details = {
      beneficiaryAddress: '4 rue de Siam, 29200 Brest',
      beneficiaryRepresentative: `Camille ${name}`,
      beneficiaryCapacity: 'gérante',
    };
    says(await lead.send(parties, details), 200);
  }
  for (const company of companies) {
    const form = (await openTask(company.lead, stepTitles.agree.fr)).form(stepTitles.agree);
    const files = { statement: pdf('rib.pdf'), files: pdf('convention-signee.pdf') };
    says(await company.lead.send(form, { iban: ibanOf(company), attests: true, ...files }), 200);
  }
  const advances = total((one) => one.advance);
  // Only three companies gave their address, and the last two share an account.
  await staff.all(manager, 'convention', 30, advances, (form) => tickWarned(form, ordinary));
  await staff.all(manager, 'ordre', 30, advances, (form) => tickWarned(form, ordinary.slice(-2)));
  await staff.all(approver, 'approbation', 30, advances, (form) =>
    Object.fromEntries(
      ['Atelier 29', 'Atelier 30'].flatMap((name) => [
        [form.named(name), true],
        [form.named(`${accountWords.reason.fr}, ${name}`), 'Trésorerie commune, confirmée par téléphone.'],
      ]),
    ),
  );
  const sent = await staff.send(
    operator,
    (await openTask(operator, paymentWords.send.fr)).form(paymentWords.send),
  );
  const { body } = await operator.get(linkTo(sent, paymentWords.download.fr));
  assert.ok(body.includes(`<NbOfTxs>30</NbOfTxs>`) && body.includes(`<CtrlSum>${decimalEuros(advances)}<`));
  for (const one of companies) assert.ok(body.includes(ibanOf(one)), one.name);
  await staff.all(operator, 'confirmation', 30, advances, () => ({ bankReference: 'REMISE-1' }));
}

async function acceptReports(staff: Staff, { manager, companies }: Round): Promise<void> {
  for (const { lead, file, claimed } of companies) {
    const form = (await lead.follow(await lead.get(file), stepTitles.report)).form(stepTitles.report);
    says(
      await lead.send(form, {
        said: 'Le prototype est livré.',
        spent: decimalEuros(claimed),
        files: pdf('factures.pdf'),
      }),
      200,
    );
  }
  const review = await manager.follow(await manager.get(`${companies[0]?.file}`), stepTitles.review);
  const rejection = { 'rejected-1': '5 999,60', 'why-1': 'Factures antérieures au projet.' };
  const shown = await staff.send(manager, review.form(stepWords.conclude), {
    outcome: 'accepted',
    reasons: 'Rapport complet.',
    ...rejection,
  });
  shown.shows(filled(reviewWords.ordered, { amount: 300_024n }));
  const next = await staff.send(manager, shown.form(selectionWords.saveAndNext));
  assert.match(next.path, /\/examen$/);
  assert.notEqual(next.path, review.path);
  const balances = total((one) => one.awarded - one.advance, [moved, ...ordinary]);
  await staff.all(manager, 'rapport', 29, balances, (form) => ({
    [form.named(overpaid.name)]: true,
    reasons: 'Rapport complet.',
  }));
}

/** The balances go through the public accountant. One company changes its account once its order is approved. */
async function payBalances(staff: Staff, round: Round): Promise<void> {
  const { manager, approver, operator, companies, envelope } = round;
  const method = await operator.get(`${envelope}/paiement`);
  await staff.send(
    operator,
    method.form(present(method.root.querySelector('main form button')?.text, 'it has a button')),
    { method: 'certificate' },
  );
  const balances = total((one) => one.due - one.advance, [underSpent, moved, ...ordinary]);
  await staff.all(approver, 'approbation', 29, balances);
  const { lead, file } = present(companies[2], 'there are thirty');
  const change = (await lead.follow(await lead.get(file), stepTitles.changeAccount)).form(
    stepTitles.changeAccount,
  );
  says(
    await lead.send(change, {
      iban: fictitiousIban(2003),
      holder: 'Sillage SAS',
      statement: pdf('nouveau-rib.pdf'),
    }),
    200,
  );
  await staff.send(manager, (await openTask(manager, paymentWords.void.fr)).form(paymentWords.void), {
    act: 'Nouveau compte',
  });
  await staff.send(manager, (await openTask(manager, paymentWords.prepare.fr)).form(paymentWords.prepare));
  const approval = await openTask(approver, paymentWords.approve.fr);
  approval.shows(accountWords.toCheck, filled(accountWords.statementFile, { text: 'nouveau-rib.pdf' }));
  await staff.send(approver, approval.form(paymentWords.approve), {
    checked: true,
    accountReason: 'Changement de banque, confirmé par la gérante.',
  });
  const certificates = await staff.select(manager, paymentWords.certify, 29, balances);
  await staff.send(manager, certificates.form(paymentWords.certify), {
    signatory: 'Anne Le Goff',
    capacity: 'Présidente',
  });
  const mandates = await staff.select(operator, paymentWords.mandate, 29, balances);
  await staff.send(operator, mandates.form(selectionWords.save), {
    number: '412',
    day: today,
    paidOn: today,
  });
}

async function recoverOverpayment(staff: Staff, { manager, companies }: Round): Promise<void> {
  const { lead, file } = present(companies[1], 'there are thirty');
  const reply = (await openTask(lead, stepTitles.replyToRecovery.fr)).form(stepTitles.replyToRecovery);
  says(await lead.send(reply, { said: 'Nous rembourserons ce mois-ci.' }), 200);
  const claimed = await staff.take(manager, await manager.get(file), stepTitles.claim, {
    reference: 'T-2026-7',
    capacity: 'La présidente',
  });
  await staff.take(manager, claimed, stepTitles.recover, {
    amount: '3 800',
    bankReference: 'RETOUR-1',
    act: 'Titre T-2026-7',
  });
}

/** Downloads every PDF of an award, from its page and from the list of payments. */
async function checkDocuments(reader: Visitor, { name, file }: Company, count: number): Promise<void> {
  const pages = [await reader.get(file), await reader.get(`${paymentsPath}?q=${name}`)];
  const links = pages.flatMap(({ root }) =>
    root.querySelectorAll('main a').map((one) => one.getAttribute('href') ?? ''),
  );
  const paths = [...new Set(links)].filter((one) => /[./]pdf$/.test(one));
  const issued = paths.filter((one) => !one.endsWith('/demande.pdf'));
  assert.equal(issued.length, count, `${name}: ${paths.join(' ')}`);
  const folder = process.env['TOTEM_TEST_PDFS'];
  if (!folder) return;
  await mkdir(folder, { recursive: true });
  for (const [rank, path] of paths.entries()) {
    const answer = await reader.raw(path);
    const filename = /filename="?([\w.-]+)/.exec(answer.headers.get('content-disposition') ?? '')?.[1];
    await writeFile(
      join(folder, `${name}-${rank + 1}-${filename}`),
      new Uint8Array(await answer.arrayBuffer()),
    );
  }
}

async function checkTotals(world: World): Promise<void> {
  const awards = await readAwards(world.ctx);
  const paidTo = ({ due, advance }: Project): Cents => (due > advance ? due : advance);
  assert.deepEqual(
    new Map(
      awards.map((one) => [
        one.beneficiary,
        [stateOf(one), awardTotals(one).paid, awardTotals(one).outstanding],
      ]),
    ),
    new Map(projects.map((one) => [one.name, ['closed', paidTo(one), one.due]])),
  );
  const id = present(awards[0], 'there are thirty').call.envelope.id;
  const paid = total(paidTo);
  assert.partialDeepStrictEqual((await balancesOn(world.ctx, [id], today))(id), {
    ...{ available: envelopeCents - paid, credits: envelopeCents - paid, spent: paid },
    ...{ committed: 0n, payable: 0n, ordered: 0n, held: 0n },
    ...{ outstanding: total((one) => one.due), repaid: 380_000n },
  });
  const entries = await storedRows(world, 'funding.entry');
  const sum = (kind: string): Cents =>
    sumCents(entries.filter((one) => one['kind'] === kind).map((one) => BigInt(`${one['cents']}`)));
  assert.deepEqual(
    [sum('commitment'), sum('decommitment'), sum('void')],
    [total((one) => one.awarded), 599_976n + 600_000n, 750_000n],
  );
  (await world.visitor().get('/financements')).shows((lang) => formatAmount(paid, lang));
  const approvals = await storedRows(world, 'funding.approval');
  const authors = new Map(entries.map((one) => [one['id'], one['person_id']]));
  assert.ok(approvals.every((one) => one['person_id'] !== authors.get(one['order_id'])));
  assert.deepEqual([approvals.length, approvals.filter((one) => one['account_reason']).length], [60, 3]);
  const mail = filled(paymentWords.news, { amount: 750_000n, text: fictitiousIban(2003).slice(-4) });
  assert.equal((await outbox(world, { to: 'direction@societe-3.invalid', body: mail })).length, 1);
  await assertIntact(world.ctx);
}

onEmpty('thirty awards go from decision to closure in at most 100 staff submissions', async (world) => {
  const round = await openRound(world);
  const staff = new Staff();
  await payAdvances(staff, round);
  await acceptReports(staff, round);
  await payBalances(staff, round);
  await recoverOverpayment(staff, round);
  assert.ok(staff.submissions <= 100, `${staff.submissions} submissions`);
  assert.equal(staff.submissions, 28);
  await checkTotals(world);
  const settled = await round.manager.get(present(round.companies.at(-1), 'there are thirty').file);
  settled.shows(accountWords.shared).lacks(accountWords.toCheck, accountWords.noCheck);
  const certificates = await storedRows(world, 'funding.certificate');
  assert.deepEqual(
    certificates.flatMap((one) => (one['content'] as CertificateContent).accountWarnings ?? []),
    ['changed'],
  );
  for (const [rank, count] of [6, 7, 6].entries())
    await checkDocuments(round.auditor, present(round.companies[rank], 'there are thirty'), count);
});
