import { readFile } from 'node:fs/promises';
import { exampleId, newId, sha256 } from '#kit/base/ids.ts';
import { type Cents, readAmount } from '#kit/base/money.ts';
import { assert, present, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type Fault, formOf } from '#kit/http/form.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { evaluate } from '#kit/questionnaire/evaluate.ts';
import { mandatesInForce } from '#people/public.ts';
import { reviewCopy } from '../agreements/signed-copy.actions.ts';
import { readRelatedAccounts } from '../applications/accounts.queries.ts';
import { settleDues } from '../applications/deadlines.actions.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { fileApplication, proposeTerms } from '../applications/request.actions.ts';
import type { StepAction } from '../applications/step.actions.ts';
import { acceptAward, awardApplication } from '../awards/award.actions.ts';
import { recordReturn, valueHolding } from '../awards/investment.actions.ts';
import { fileReport } from '../awards/reports.actions.ts';
import { reviewReport } from '../awards/review.actions.ts';
import { publishCall } from '../calls/actions.ts';
import { ownFieldsOf } from '../calls/own-fields.messages.ts';
import { endowEnvelope, openEnvelope } from '../envelopes/envelope.actions.ts';
import { addFactSheets } from '../facts/actions.ts';
import { listFactSheets } from '../facts/queries.ts';
import { readFactSheets } from '../facts/rules.ts';
import { recordInKind } from '../in-kind/actions.ts';
import { findCall, findEnvelope } from '../ledger/envelopes.queries.ts';
import { checkAccount, warningsVersion } from '../model/account-check.rules.ts';
import type { Application, Request } from '../model/application.rules.ts';
import { tranchesNow, waitingReport } from '../model/application-state.rules.ts';
import { identityOf } from '../model/beneficiary.rules.ts';
import type { Call, Instrument } from '../model/call.rules.ts';
import { accountInForce } from '../model/order.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { isRepayable } from '../model/repayment.rules.ts';
import { copyVersion } from '../model/signed-copy.rules.ts';
import { approveOrder, confirmPayment, prepareOrder } from '../payments/orders.actions.ts';
import { importStartups, storeStartups } from '../startups/actions.ts';

export type Fields = Readonly<Record<string, string>>;

/** The value of an act that the example counts on. */
export function played<T>(done: Result<T, Fault>): T {
  if (done.ok) return done.value;
  throw new Error(
    `Impossible: the rehearsal was refused: ${done.refusals.map((one) => `${one.field} ${one.code}`)}`,
  );
}

const wording = Buffer.from('Pièce d’essai, sans valeur.\n');

type Upload = Sent['files'][number];

/** Held in memory: it has no path. */
function upload(name: string, type: Upload['type'], bytes: Buffer): Upload {
  return {
    name,
    type,
    size: bytes.length,
    sha256: sha256(bytes),
    path: '',
    open: async () => new Blob([new Uint8Array(bytes)]).stream(),
    discard: async () => {},
  };
}

/** Stands for receipts. */
const rehearsalPaper = upload('piece-fictive.txt', 'txt', wording);

export async function signedAgreement(): Promise<Upload> {
  const name = 'convention-fictive.pdf';
  return upload(name, 'pdf', await readFile(new URL(`../../../example/${name}`, import.meta.url)));
}

/** Where the rehearsal is played, through the very actions that people use. Days count from today: -30 is a month ago. */
export class Stage {
  readonly ctx: Ctx;

  constructor(ctx: Ctx) {
    this.ctx = ctx;
  }

  day(days: number): string {
    return addDays(civilDay(this.ctx.now()), days);
  }

  /** Somebody of the example, by their key, under their own mandate. */
  async hand(who: string, days = 0): Promise<ActionContext> {
    const personId = exampleId(`person/${who}`);
    const mandates = await mandatesInForce(this.ctx, personId);
    const acting = mandates.find((one) => one.id === exampleId(`mandate/${who}`)) ?? null;
    return {
      ctx: this.ctx,
      viewer: { personId, name: null, acting, mandates },
      today: this.day(days),
      publicUrl: null,
    };
  }

  sent(fields: Fields): Sent {
    return { form: formOf(new URLSearchParams(fields)), files: [], once: newId(this.ctx.now()) };
  }

  async application(id: string): Promise<Application> {
    return present((await applicationsById(this.ctx, [id]))[0], 'the application was filed');
  }

  /** Takes a step, having just read the application. */
  async step(
    action: StepAction,
    hand: ActionContext,
    id: string,
    fields: Fields,
    files: Sent['files'] = [],
  ): Promise<void> {
    const application = await this.application(id);
    const seen = waitingReport(application)?.id ?? application.proposal?.id ?? '';
    played(await action(hand, application, { ...this.sent({ seen, ...fields }), files }));
  }
}

/** One section of `example/funding-rehearsal.json`. The actions that receive it check its content. */
export async function rehearsalData<Row>(
  section: 'envelopes' | 'projects' | 'inKind',
): Promise<readonly Row[]> {
  return JSON.parse(
    await readFile(new URL('../../../example/funding-rehearsal.json', import.meta.url), 'utf8'),
  )[section];
}

// Numbers whose keys are right and that name nobody: the SIREN begin with six zeros, the bank code is 00000.
export const rehearsalSirets = [
  '00000010900017',
  '00000011700010',
  '00000012500013',
  '00000013300017',
  '00000014100010',
] as const;
export const rehearsalIbans = [
  'FR7600000000000000000001067',
  'FR7600000000000000000001164',
  'FR7600000000000000000001261',
  'FR7600000000000000000001358',
  'FR7600000000000000000001455',
] as const;

interface RehearsalEnvelope {
  readonly envelope: Fields;
  readonly credits: string;
  readonly calls: readonly Fields[];
  /** By the call's slug. */
  readonly questionnaires?: Readonly<Record<string, Questionnaire>>;
}

/** Two fictitious envelopes and their calls, opened 420 days ago. */
export async function rehearseCalls(stage: Stage): Promise<void> {
  const [operator, manager] = [await stage.hand('operator'), await stage.hand('fund-manager')];
  const act = { day: stage.day(-420), act: 'Convention d’essai n° 1' };
  const shared = {
    ...act,
    standing: 'rehearsal',
    manager: exampleId('organisation/fonds-repetition'),
    funder: 'Financeur 1 (fictif)',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    promisedFor: stage.day(-390),
  };
  for (const { envelope: fields, credits, calls, questionnaires } of await rehearsalData<RehearsalEnvelope>(
    'envelopes',
  )) {
    const { slug } = played(
      await openEnvelope(operator, stage.sent({ ...shared, ...fields }), fields['slug']),
    );
    const envelope = present(await findEnvelope(stage.ctx, slug), 'it was just opened');
    played(
      await endowEnvelope(
        operator,
        envelope,
        stage.sent({ ...act, kind: 'appropriation', from: 'new', amount: credits }),
      ),
    );
    for (const call of calls) {
      const questionnaire = questionnaires?.[call['slug'] ?? ''];
      played(
        await publishCall(
          manager,
          envelope,
          stage.sent({ ...call, opensOn: act.day, threshold: '23 000', operator: 'above' }),
          null,
          questionnaire && { questionnaire },
          call['slug'],
        ),
      );
    }
  }
}

/** Two fictitious contributions to somebody who also received cash; nobody valued the second. */
export async function rehearseInKind(stage: Stage): Promise<void> {
  const operator = await stage.hand('operator');
  const { beneficiary, siret } = await stage.application(exampleId('application/equity'));
  const shared = {
    standing: 'rehearsal',
    giver: 'Financeur 1 (fictif)',
    giverSiret: rehearsalSirets[0],
    beneficiary,
    beneficiarySiret: siret ?? '',
    act: 'Convention d’essai n° 2',
    url: 'https://exemple.invalid/convention-2',
  };
  const given = await rehearsalData<Fields>('inKind');
  for (const [rank, one] of given.entries())
    played(await recordInKind(operator, [], stage.sent({ ...shared, ...one, day: stage.day(rank - 200) })));
}

/** Orders the tranche that is payable. */
export async function rehearseOrder(
  stage: Stage,
  awardId: string,
  days: number,
): Promise<{ id: string; award: Application }> {
  const manager = await stage.hand('fund-manager', days);
  const award = await stage.application(awardId);
  const tranche = present(
    tranchesNow(award).find((one) => one.state === 'payable'),
    'a tranche is payable',
  );
  played(await prepareOrder(manager, award, tranche.id, stage.sent({ seen: `${tranche.balances.payable}` })));
  const { entries } = await stage.application(awardId);
  return { id: present(entries.at(-1), 'an order is an entry').id, award };
}

/** The form of an approver who has read every warning about this award, and confirms. */
export async function approvalFields(ctx: Ctx, award: Application): Promise<Fields> {
  const related = (await readRelatedAccounts(ctx, [award]))(award);
  return {
    seen: accountInForce(award).id,
    warnings: warningsVersion(checkAccount(award, await readOrders(ctx, [award]), related)),
    checked: 'yes',
    accountReason: 'Compte confirmé par téléphone (fictif)',
    unsigned: 'yes',
  };
}

/** Orders, approves and pays the tranche that is payable. */
export async function rehearsePayment(stage: Stage, awardId: string, days: number): Promise<void> {
  const operator = await stage.hand('operator', days);
  const order = await rehearseOrder(stage, awardId, days);
  played(await approveOrder(operator, order, stage.sent(await approvalFields(stage.ctx, order.award))));
  const paid = { day: operator.today, bankReference: `FICTIF-${order.id.slice(-8)}` };
  played(await confirmPayment(operator, order, stage.sent(paid)));
}

/** A fictitious project. Its application is `exampleId('application/<key>')`. */
export interface Project {
  readonly key: string;
  readonly by: 1 | 2 | 3 | 4;
  readonly call: string;
  readonly title: string;
  readonly instrument: Instrument;
  /** Euros; one tranche every 180 days. */
  readonly tranches: readonly number[];
  /** When it was filed, in days from today. */
  readonly days: number;
  /** How far its first tranche came. */
  readonly until: 'filed' | 'proposed' | 'awarded' | 'agreed' | 'payable' | 'paid';
  /** Whether the beneficiary joins a signed agreement, then receipts. */
  readonly papers?: true;
  /** Added to each of its forms. */
  readonly says?: Fields;
  /** The names of the startups that its first report lists. */
  readonly startups?: readonly string[];
}

/** Books to try things on, all fictitious. Answers the applications added; 0 when loaded before, or where their people are not. */
export async function loadFundingExample(ctx: Ctx): Promise<number> {
  const stage = new Stage(ctx);
  if (
    (await findEnvelope(ctx, 'acceleration-repetition')) ||
    !(await stage.hand('beneficiary-1')).viewer.acting
  )
    return 0;
  await rehearseCalls(stage);
  const projects = await rehearsalData<Project>('projects');
  for (const project of projects) await rehearseProject(stage, project);
  const manager = await stage.hand('fund-manager');
  const day = stage.day(-15);
  await stage.step(recordReturn, manager, exampleId('application/loan'), {
    kind: 'repayment',
    amount: '30 000',
    day,
    act: 'Première échéance du prêt',
    bankReference: 'FICTIF-RETOUR-1',
  });
  await stage.step(valueHolding, manager, exampleId('application/equity'), {
    amount: '275 000',
    day,
    method: 'Prix du dernier tour (fictif)',
  });
  await rehearseInKind(stage);
  await settleDues(manager);
  return projects.length;
}

async function listStartups(
  stage: Stage,
  applicant: ActionContext,
  id: string,
  names: readonly string[],
): Promise<void> {
  const award = await stage.application(id);
  const since = stage.day(-3 * 365).slice(0, 4);
  const startups = names.map((name) => ({ name, siren: null, since }));
  const done = await importStartups(
    applicant,
    { once: null, work: (tx) => storeStartups(tx, applicant, award, startups) },
    award,
  );
  assert(done.ok, 'the example lists its startups');
}

const projectTexts: Fields = {
  description: 'Douze jeunes entreprises préparent ensemble leurs premières ventes à l’étranger.',
  answer0: 'Chacune a un mentor et des rendez-vous avec des clients.',
  answer1: 'L’équipe a déjà mené trois éditions.',
  reasons: 'Le projet remplit les critères de l’appel.',
  said: 'Le projet a commencé à la date prévue.',
};

/** Takes a project as far as it says, within 25 days. Answers the id of its application. */
export async function rehearseProject(stage: Stage, project: Project): Promise<string> {
  const { key, by, days, tranches, until, title, instrument } = project;
  const id = exampleId(`application/${key}`);
  const [applicant, manager] = [
    await stage.hand(`beneficiary-${by}`, days),
    await stage.hand('fund-manager'),
  ];
  const call = present(await findCall(stage.ctx, project.call), 'the call is published');
  const asked = tranches.reduce((sum, one) => sum + one);
  const fields: Fields = {
    ...{ title, instrument, ...projectTexts },
    ...{ beneficiary: applicant.viewer.acting?.organisationName ?? '', siret: rehearsalSirets[by] },
    ...{ territory: `Territoire ${2 - (by % 2)} (fictif)`, iban: rehearsalIbans[by], deMinimis: '0' },
    ...{ track: '0', asked: `${asked}`, cost: `${asked * 3}`, attests: 'yes', met0: 'yes', met1: 'yes' },
    ...{ act: `Décision d’essai n° ${by}`, finalReportOn: stage.day(days + 720) },
    ...(isRepayable(instrument) && {
      interestRate: '0 %',
      repaidBy: stage.day(days + 1825),
      repayment: 'Cinq échéances annuelles égales',
    }),
    ...{ kind: 'tranche', outcome: 'accepted', amount: `${tranches[0]}` },
    ...Object.fromEntries(
      tranches.flatMap((euros, index) => [
        [`tranche-${index + 1}-amount`, `${euros}`],
        [`tranche-${index + 1}-day`, stage.day(days + 20 + index * 180)],
        [
          `tranche-${index + 1}-condition`,
          index === 0 ? 'Lancement du projet' : 'Bilan des six derniers mois',
        ],
      ]),
    ),
    ...(project.startups && { withStartups: 'yes', yearlyReportOn: stage.day(days + 420) }),
    ...project.says,
  };
  played(
    await fileApplication(applicant, call, submitted(requestOf(call, fields), newId(stage.ctx.now())), id),
  );
  for (const [from, action, hand, later] of [
    ['filed', proposeTerms, manager, 5],
    ['proposed', awardApplication, manager, 10],
    ['awarded', acceptAward, applicant, 12],
    ['agreed', fileReport, applicant, 18],
    ['reported', reviewReport, manager, 20],
  ] as const) {
    if (from === until) return id;
    const files =
      project.papers && hand === applicant
        ? [from === 'awarded' ? await signedAgreement() : rehearsalPaper]
        : [];
    const today = stage.day(days + later);
    if (from === 'agreed' && project.startups)
      await listStartups(stage, { ...hand, today }, id, project.startups);
    await stage.step(action, { ...hand, today }, id, fields, files);
    if (project.papers && from === 'awarded') {
      const seen = copyVersion((await stage.application(id)).signedCopies);
      await stage.step(reviewCopy, { ...manager, today }, id, { seen, outcome: 'accepted' });
    }
  }
  if (until === 'paid') await rehearsePayment(stage, id, days + 25);
  return id;
}

/** The programme's money as its sources tell it. Answers the sheets added, 0 when loaded before. */
export async function loadFundingFactsExample(ctx: Ctx): Promise<number> {
  if ((await listFactSheets(ctx)).length > 0) return 0;
  const text = await readFile(new URL('../../../example/funding.json', import.meta.url), 'utf8');
  const sheets = readFactSheets(text);
  const stage = new Stage(ctx);
  played(await addFactSheets(await stage.hand('operator'), stage.sent({}), sheets));
  return sheets.length;
}

/** The application that these fields of a project describe. */
export function requestOf({ rules }: Call, fields: Fields): Request {
  const text = (name: string): string => fields[name]?.trim() ?? '';
  const cents = (name: string): Cents => {
    const read = readAmount(text(name));
    return present(read.ok ? read.value : null, `a project has its ${name}`);
  };
  const typed = { siret: text('siret'), country: text('country'), registration: text('registration') };
  return {
    ...played(identityOf(typed)),
    beneficiary: text('beneficiary'),
    territory: text('territory'),
    title: text('title'),
    description: text('description'),
    track: Number(text('track')),
    instrument: present(
      rules.instruments.find((one) => one === text('instrument')),
      'the call offers this instrument',
    ),
    costCents: cents('cost'),
    askedCents: cents('asked'),
    answers: rules.checklist.map((_, rank) => text(`answer${rank}`)),
    replies: evaluate(questionnaireOf(rules), fields, { lang: 'fr', ownFields: ownFieldsOf(rules) }).answers,
    linkedSirens: fields['linkedSirens'] ?? null,
    deMinimisCents: rules.demands.includes('de_minimis') ? cents('deMinimis') : null,
  };
}
