import { hundredthsText, sumCents } from '#kit/base/money.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Filed } from '#kit/questionnaire/files.ts';
import { type CeilingRefusal, ceilingsPassed } from '../calls/ceilings.rules.ts';
import { checkBases, type ScheduleRefusal, scheduleOf, splitBySchedule } from '../calls/schedule.rules.ts';
import type { Application, Award, Report, Request, StoredStatements } from '../model/application.rules.ts';
import { type Partner, storedStatements } from '../model/application.rules.ts';
import { acceptedReports, nextTranche } from '../model/application-state.rules.ts';
import { awaitsSiret, legalUnitOf } from '../model/beneficiary.rules.ts';
import { type Call, callAt, callState, type Instrument, trancheBases } from '../model/call.rules.ts';
import { costShare } from '../model/costs.rules.ts';
import type { Posting } from '../model/entry.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { type ReceiptRefusal, readForeignReceipts } from '../model/receipt.rules.ts';
import { openClaim } from '../model/recovery.rules.ts';
import {
  type Contract,
  isRepayable,
  type Repayment,
  type RepaymentRefusal,
  requiredRepaymentFields,
} from '../model/repayment.rules.ts';
import { measures, measuresAsked, measuresOf, type Results } from '../model/results.rules.ts';
import { readClaimedCosts, spentField } from './costs.rules.ts';

/** Aid that is paid on costs may end at any time, and a guarantee without being called. Other aid ends once its tranches are claimed. */
export function reportKinds(application: Application): Report['kind'][] {
  const hasTranche = nextTranche(application) !== null;
  const mayEnd =
    (!hasTranche || isOnCosts(application) || application.instrument === 'guarantee') &&
    !acceptedReports(application).some((one) => one.kind === 'final');
  return [...(hasTranche ? (['tranche'] as const) : []), ...(mayEnd ? (['final'] as const) : []), 'progress'];
}

/** Nothing has been spent yet. Where the terms do not say, the first of several tranches is an advance. */
export function isAdvance(application: Application, rank = nextTranche(application)?.rank): boolean {
  const tranches = application.proposal?.tranches ?? [];
  const basis = tranches.find((one) => one.rank === rank)?.basis;
  return basis ? basis === 'signature' : rank === 1 && tranches.filter((one) => one.cents > 0n).length !== 1;
}

export function isOnCosts(application: Application): boolean {
  return costShare(application) !== null;
}

/** A report from its form. A grant, and any aid that is a share of costs, says what was spent and keeps the receipts (F2.15). */
export function readReport(form: Form, application: Application, fileCount: number, today: string) {
  const read = new FormReader<
    'RECEIPTS_REQUIRED' | 'SPENT_REQUIRED' | 'SPENT_BELOW_RECEIPTS' | 'SPENT_NOT_SUM' | ReceiptRefusal
  >(form);
  const kind = read.choice('kind', reportKinds(application));
  const said = read.text('said', 10_000);
  const { spentCents, costs } = readClaimedCosts(read, application);
  if (isOnCosts(application) && (kind === 'final' || (kind === 'tranche' && !isAdvance(application)))) {
    if (spentCents === null) read.object(spentField(application), 'SPENT_REQUIRED');
    if (fileCount === 0) read.object('files', 'RECEIPTS_REQUIRED');
  }
  const foreignReceipts = readForeignReceipts(read, today);
  const abroad = sumCents(foreignReceipts.map((one) => one.cents));
  if (abroad > (spentCents ?? 0n))
    read.object(spentField(application), 'SPENT_BELOW_RECEIPTS', { amount: abroad });
  const results: Results = Object.fromEntries(
    [...new Set([...measuresOf[application.call.purpose], ...measuresAsked(application.call)])]
      .filter((name) => read.has(name))
      .map((name) => [name, measures[name].unit ? read.count(name) : Number(read.amountOrZero(name))]),
  );
  const trancheId = kind === 'tranche' ? (nextTranche(application)?.id ?? null) : null;
  return read.result({ kind, trancheId, said, spentCents, costs, results, foreignReceipts });
}

/** Before the decision: when the manager asks for it, or while the call is open and no terms are proposed. */
export function mayCorrect({ decision, proposal, openRequests, call }: Application, at: Date): boolean {
  if (decision !== null) return false;
  if (openRequests.some((one) => one.reason === 'incorrect')) return true;
  return proposal === null && callState(callAt(call, call.versions.length), at) === 'open';
}

/** A founder gives the SIRET at any time before the decision, even once the call has closed. */
export function owesSiret(application: Application): boolean {
  return application.decision === null && awaitsSiret(application);
}

/** Terms are proposed to one legal unit, for one amount, track and instrument. A correction of any of these ends them, but not a founder's first SIRET. */
export function endsTerms(was: Request, now: Request): boolean {
  const basis = (one: Request): string =>
    [awaitsSiret(was) ? '' : legalUnitOf(one), one.askedCents, one.track, one.instrument].join();
  return basis(was) !== basis(now);
}

/** What the form holds for these statements, the questionnaire's aside. */
export function statementValues(statements: StoredStatements): Record<string, string> {
  const { beneficiary, territory, title, description, answers, costCents, deMinimisCents } = statements;
  return {
    ...{ beneficiary, territory, title, description },
    siret: statements.siret ?? '',
    ...(awaitsSiret(statements)
      ? { country: '', registration: '', noCompany: 'yes' }
      : { country: statements.country ?? '', registration: statements.registration ?? '' }),
    track: String(statements.track ?? ''),
    instrument: statements.instrument ?? '',
    asked: hundredthsText(statements.askedCents ?? null),
    cost: hundredthsText(costCents),
    deMinimis: hundredthsText(deMinimisCents),
    linkedSirens: statements.linkedSirens?.replaceAll(' ', ', ') ?? '',
    ...Object.fromEntries(answers.map((text, rank) => [`answer${rank}`, text])),
  };
}

/** What decides which file questions a request shows. */
export function filedRequest({ rules }: Call, request: Request): Filed {
  return {
    questionnaire: questionnaireOf(rules),
    answers: request.replies,
    ownTexts: statementValues(storedStatements(request)),
  };
}

export type ReturnKind = 'repayment' | 'interest' | 'sale' | 'write_off';

/** How each instrument can come back, or be lost. `interest` is also a dividend or a guarantee's fee. */
const returnKinds: Readonly<Record<Instrument, readonly ReturnKind[]>> = {
  grant: ['repayment'],
  equity: ['sale', 'interest', 'write_off'],
  loan: ['repayment', 'interest', 'write_off'],
  recoverable_advance: ['repayment', 'interest', 'write_off'],
  guarantee: ['repayment', 'interest', 'write_off'],
};

/** A claim that will not be paid can be written off, whatever the instrument. */
export function returnKindsOf(application: Application): ReturnKind[] {
  const ofClaim: readonly ReturnKind[] = openClaim(application) ? ['repayment', 'write_off'] : [];
  return [...new Set([...returnKinds[application.instrument], ...ofClaim])];
}

/** The entries of a return. A sale has two, what it fetched and what it had cost: the gain is their difference. */
export function readReturn(form: Form, kinds: readonly ReturnKind[], today: string) {
  const read = new FormReader<'BANK_REFERENCE_REQUIRED'>(form);
  const kind = read.choice('kind', kinds);
  const entry = { cents: read.amount('amount'), day: read.day('day', today), act: read.text('act') };
  if (kind !== 'write_off' && !read.has('bankReference'))
    read.object('bankReference', 'BANK_REFERENCE_REQUIRED');
  const bankReference = kind === 'write_off' ? null : read.text('bankReference', 140);
  return read.result<Omit<Posting, 'key' | 'envelopeId'>[]>(
    kind === 'sale'
      ? [
          { ...entry, kind: 'proceeds', bankReference },
          { ...entry, kind: 'disposal', cents: read.amount('cost') },
        ]
      : [{ ...entry, kind, bankReference }],
  );
}

type TermsRefusal =
  | ScheduleRefusal
  | 'NOT_THE_SCHEDULE'
  | CeilingRefusal
  | 'NOT_ELIGIBLE'
  | RepaymentRefusal
  | 'OVER_ASKED'
  | 'SEAT_REQUIRED'
  | 'PARI_PASSU_REQUIRED'
  | 'PRIVATE_SHARE'
  | 'CHANGED_MEANWHILE';

export function readFirstYearlyDay(
  read: Pick<FormReader<'DAY_BEFORE'>, 'has' | 'day' | 'object'>,
  today: string,
): string | null {
  const day = read.has('yearlyReportOn') ? read.day('yearlyReportOn') : null;
  if ((day ?? today) < today) read.object('yearlyReportOn', 'DAY_BEFORE', { day: today });
  return day;
}

export function readPartners(read: Pick<FormReader, 'rows' | 'text' | 'optional'>): Partner[] {
  return read
    .rows('partner')
    .map((row) => ({ name: read.text(`${row}name`), cents: read.optional('amount', `${row}amount`) }));
}

/** The terms that a manager proposes, held to the rules of the call (FND-02, FND-03). The amount is the sum of the tranches. */
export function readTerms(
  form: Form,
  application: Application,
  awards: readonly Award[],
  today: string,
  files: readonly Contract[] = [],
) {
  const { rules } = application.call;
  const read = new FormReader<TermsRefusal>(form);
  if (form.text('seen') !== (application.proposal?.id ?? '')) read.object(null, 'CHANGED_MEANWHILE');
  for (const rank of rules.checklist.keys())
    if (!read.has(`met${rank}`)) read.object(`met${rank}`, 'NOT_ELIGIBLE');
  let latest = today;
  const nextDay = (field: string) => {
    const day = read.day(field);
    if (day < latest) read.object(field, 'DAY_BEFORE', { day: latest });
    if (read.sound(field)) latest = day;
    return day;
  };
  const rows = read.rows('tranche', 1);
  const schedule = scheduleOf(application);
  const split =
    schedule.length > 0 && read.has('total') ? splitBySchedule(schedule, read.amount('total')) : null;
  if (split && split.length !== rows.length) read.object('total', 'NOT_THE_SCHEDULE');
  const typed = rows.map((row, index) => ({
    row,
    cents: split?.[index] ?? read.amount(`${row}amount`),
    dueOn: nextDay(`${row}day`),
    condition: read.text(`${row}condition`),
    basis: read.has(`${row}basis`) ? read.choice(`${row}basis`, trancheBases) : null,
  }));
  checkBases(read, typed);
  const tranches = typed.filter((one) => one.cents > 0n).map(({ row: _, ...one }) => one);
  const terms = {
    tranches,
    cents: sumCents(tranches.map((one) => one.cents)),
    finalReportOn: nextDay('finalReportOn'),
    yearlyReportOn: readFirstYearlyDay(read, today),
    partners: readPartners(read),
    stake: application.instrument === 'equity' ? read.share('stake') : null,
    seat: read.optional('text', 'seat'),
    pariPassu: read.has('pariPassu') ? read.choice('pariPassu', ['yes', 'no']) : null,
    repayment: readRepayment(read, form, {
      instrument: application.instrument,
      held: application.proposal?.repayment ?? null,
      earliestEnd: tranches.at(-1)?.dueOn ?? today,
      files,
    }),
  };

  if (terms.cents > application.askedCents)
    read.object(null, 'OVER_ASKED', { amount: terms.cents, limit: application.askedCents });
  if (rules.demands.includes('seat') && terms.seat === null) read.object('seat', 'SEAT_REQUIRED');
  if (rules.demands.includes('pari_passu') && terms.pariPassu !== 'yes')
    read.object('pariPassu', 'PARI_PASSU_REQUIRED');
  // An amount that is not known proves nothing.
  const amount = sumCents(terms.partners.flatMap((one) => one.cents ?? []));
  const share = rules.privateShareMin;
  if (share !== null && amount * 10_000n < (amount + terms.cents) * BigInt(share))
    read.object(null, 'PRIVATE_SHARE', { amount, share, limit: amount + terms.cents });
  // Declarations that differ are only a warning until the award.
  for (const one of ceilingsPassed(application, terms, awards, today))
    if (one.code !== 'DE_MINIMIS_UNEXPLAINED') read.object(one.field, one.code, one);
  return read.result(terms);
}

/** A selection's form asks only for the applications that have no terms yet. */
export function asksRepayment(form: Form): boolean {
  return 'repayment' in form.values;
}

interface RepaymentContext {
  readonly instrument: Instrument;
  readonly held: Repayment | null;
  /** The date of the last tranche, before which nothing can be fully repaid. */
  readonly earliestEnd: string;
  readonly files?: readonly Contract[];
  /** For an amendment to terms that never had any. */
  readonly mayStayBlank?: boolean;
}

/** A form that does not ask keeps the terms that are held, if there are any. */
export function readRepayment(
  read: Pick<FormReader<RepaymentRefusal>, 'has' | 'text' | 'optional' | 'object' | 'sound'>,
  form: Form,
  { instrument, held, earliestEnd, files: [file] = [], mayStayBlank = false }: RepaymentContext,
): Repayment | null {
  if (instrument === 'grant') return null;
  if (held && !asksRepayment(form)) return held;
  const kept = read.has('dropsContract') ? null : (held?.contract ?? null);
  const repayment = {
    rate: isRepayable(instrument) ? read.optional('text', 'interestRate') : null,
    lastDay: isRepayable(instrument) ? read.optional('day', 'repaidBy') : null,
    conditions: read.has('repayment') ? read.text('repayment', 5000) : null,
    contract: file ? { name: file.name, sha256: file.sha256 } : kept,
  };
  if (/^[\d\s.,]+$/.test(repayment.rate ?? '')) read.object('interestRate', 'RATE_WITHOUT_UNIT');
  if (repayment.lastDay && read.sound('repaidBy') && repayment.lastDay < earliestEnd)
    read.object('repaidBy', 'DAY_BEFORE', { day: earliestEnd });
  const isBlank = Object.values(repayment).every((value) => value === null);
  if (!repayment.contract && !(isBlank && mayStayBlank))
    for (const field of requiredRepaymentFields[instrument] ?? [])
      if (!read.has(field)) read.object(field, 'REPAYMENT_REQUIRED');
  return isBlank ? null : repayment;
}
