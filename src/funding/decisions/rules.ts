import { type LetterKind, type LetterTemplate, unknownPlaceholders } from '#intake/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Cents, decimalEuros, sumCents } from '#kit/base/money.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import { namesAnswer } from '../agreements/answer-fields.rules.ts';
import { asksRepayment, readRepayment } from '../applications/forms.rules.ts';
import { shareOf } from '../calls/ceilings.rules.ts';
import { scheduledFinalReport, scheduledTranches, scheduleOf } from '../calls/schedule.rules.ts';
import type { Application, Tranche } from '../model/application.rules.ts';
import { basisNames, type Call } from '../model/call.rules.ts';
import { fundingPath } from '../model/paths.rules.ts';
import { isRepayable, type RepaymentRefusal } from '../model/repayment.rules.ts';
import { proposedYearlyDay } from '../model/yearly-report.rules.ts';

export const resultsPath = `${fundingPath}/decisions`;
export const kindSlugs = { award: 'attribution', refusal: 'refus' } as const;

/** The form has a field for each application, and must stay under the size limit of a request. */
export const selectionMax = 2000;
export const letterMax = 10_000;

/** What a manager confirms for one application. */
export interface Line {
  readonly application: Application;
  /** The terms that the preview showed; blank where there were none. */
  readonly proposalId: string;
  /** Zero for a refusal. */
  readonly cents: Cents;
}

export interface RowResult {
  readonly id: string;
  /** Why it was not decided; null when it was. */
  readonly fault: Said | null;
}

/** The lines as a hidden field, so that the confirmation decides the very rows and amounts of the preview. */
export function encodeLines(lines: readonly Line[]): string {
  return lines.map((one) => `${one.application.id}:${one.proposalId}:${one.cents}`).join(' ');
}

/** Leaves out what is unreadable, repeated or not among these applications. */
export function decodeLines(text: string, applications: readonly Application[]): Line[] {
  const byId = new Map(applications.map((one) => [one.id, one]));
  return text.split(' ').flatMap((line) => {
    const [, id = '', proposalId = '', cents = '0'] = /^([\w-]+):([\w-]*):(\d{1,15})$/.exec(line) ?? [];
    const application = byId.get(id);
    byId.delete(id);
    return application ? [{ application, proposalId, cents: BigInt(cents) }] : [];
  });
}

/** The name of one application's own amount, or of its own reasons for a refusal. */
export function rowField(kind: LetterKind, { id }: Application): string {
  return `${kind === 'award' ? 'amount' : 'reasons'}-${id}`;
}

export function usualAmount({ proposal, askedCents }: Application): Cents {
  return proposal?.cents ?? askedCents;
}

/** Has no terms yet, and can get them in bulk: they need no vote, stake, seat or co-investor. */
export function takesSimpleTerms({ proposal, instrument, call: { rules } }: Application): boolean {
  return (
    proposal === null &&
    instrument !== 'equity' &&
    rules.privateShareMin === null &&
    rules.demands.every((one) => one === 'de_minimis')
  );
}

/** Every application without terms has a call whose schedule gives all its dates. */
export function areScheduled(applications: readonly Application[]): boolean {
  return applications.filter(takesSimpleTerms).every((one) => scheduleOf(one).at(-1)?.basis === 'final');
}

export type BulkFormRefusal = RepaymentRefusal | 'NOT_ATTESTED' | 'ADVANCE_WHOLE';

/** Checks what all the rows share, and gives each its amount: its own, else the rate of what it asked, else the usual one. */
export function readLines(
  read: FormReader<BulkFormRefusal>,
  form: Form,
  kind: LetterKind,
  applications: readonly Application[],
  today: string,
): Line[] {
  read.text('act');
  read.text('reasons', 5000);
  const rate = kind === 'award' ? read.optional('share', 'rate') : null;
  if (kind === 'award' && applications.some(takesSimpleTerms)) {
    const isOptional = areScheduled(applications);
    const [dueOn, finalReportOn] = ['dueOn', 'finalReportOn'].map((name) =>
      isOptional ? read.optional('day', name) : read.day(name),
    );
    if (dueOn && dueOn < today) read.object('dueOn', 'DAY_BEFORE', { day: today });
    if (finalReportOn && read.sound('dueOn') && finalReportOn < (dueOn ?? today))
      read.object('finalReportOn', 'DAY_BEFORE', { day: dueOn ?? today });
    if (!isOptional || read.has('condition')) read.text('condition');
    if (read.optional('share', 'advance') === 10_000) read.object('advance', 'ADVANCE_WHOLE');
    if (!read.has('eligible')) read.object('eligible', 'NOT_ATTESTED');
    const instruments = applications.filter(takesSimpleTerms).map((one) => one.instrument);
    const instrument = instruments.includes('loan') ? 'loan' : instruments.find(isRepayable);
    if (instrument) readRepayment(read, form, { instrument, held: null, earliestEnd: dueOn || today });
  }
  return applications.map((application) => {
    const field = rowField(kind, application);
    const proposalId = application.proposal?.id ?? '';
    if (kind === 'refusal') {
      if (read.has(field)) read.text(field, 5000);
      return { application, proposalId, cents: 0n };
    }
    const shared = rate === null ? usualAmount(application) : shareOf(application.askedCents, rate);
    return { application, proposalId, cents: read.optional('amount', field) ?? shared };
  });
}

/** Each part in proportion, rounded down; the last takes the remaining cents. */
export function scaled(parts: readonly Cents[], total: Cents): Cents[] {
  const before = sumCents(parts);
  const first = parts.slice(0, -1).map((one) => (one * total) / before);
  return [...first, total - sumCents(first)];
}

/** The call's schedule, or else one tranche. A typed advance replaces all but the balance, which takes any typed date and condition. */
function simpleTranches(
  application: Application,
  cents: Cents,
  form: Form,
  today: string,
  lang: Lang,
): Omit<Tranche, 'id' | 'rank'>[] {
  const scheduled = scheduledTranches(scheduleOf(application), cents, today, lang);
  const share = new FormReader(form).optional('share', 'advance');
  if (share === null && scheduled.at(-1)?.basis === 'signature') return scheduled;
  const last = scheduled.findLast((one) => one.basis !== 'signature');
  const dueOn = form.text('dueOn') || form.text('finalReportOn') || last?.dueOn || '';
  const isOnSignature =
    application.instrument !== 'guarantee' && (scheduled.length > 0 || form.text('onSignature') !== '');
  const advance = {
    cents: shareOf(cents, share ?? 0),
    dueOn: today,
    condition: basisNames.signature[lang],
    basis: isOnSignature ? ('signature' as const) : null,
  };
  const first = (share === null ? scheduled.slice(0, -1) : [advance])
    .filter((one) => one.cents > 0n)
    .map((one) => (one.dueOn > dueOn ? { ...one, dueOn } : one));
  const rest = cents - sumCents(first.map((one) => one.cents));
  const condition = form.text('condition') || last?.condition || '';
  return [...first, { cents: rest, dueOn, condition, basis: last?.basis ?? null }];
}

function sharedRepayment({ instrument }: Application, form: Form): string[][] {
  if (!isRepayable(instrument) || !asksRepayment(form)) return [];
  return [
    ['interestRate', form.text('interestRate')],
    ['repaidBy', new FormReader(form).optional('day', 'repaidBy') ?? ''],
    ['repayment', form.text('repayment')],
  ];
}

/** The terms form as a manager would fill it in for this amount. Existing terms keep their schedule, with no date in the past. */
export function termsFields(
  application: Application,
  cents: Cents,
  form: Form,
  today: string,
  lang: Lang,
): Record<string, string> {
  const { proposal, call } = application;
  const future = (day: string): string => (day < today ? today : day);
  const tranches = proposal?.tranches ?? simpleTranches(application, cents, form, today, lang);
  const lastDays = [scheduledFinalReport(scheduleOf(application), today) ?? '', tranches.at(-1)?.dueOn ?? ''];
  const finalReportOn = form.text('finalReportOn') || (lastDays.sort().at(-1) ?? '');
  const amounts = scaled(
    tranches.map((one) => one.cents),
    cents,
  );
  const askedYearly = form.text('yearlyReport') === 'yes' ? proposedYearlyDay(application, today) : null;
  const yearly = proposal ? proposal.yearlyReportOn : askedYearly;
  const isChecked = proposal !== null || form.text('eligible') !== '';
  return Object.fromEntries([
    ['finalReportOn', future(proposal?.finalReportOn ?? finalReportOn)],
    ['yearlyReportOn', yearly ? future(yearly) : ''],
    ['stake', proposal?.stake ? (proposal.stake / 100).toFixed(2) : ''],
    ['seat', proposal?.seat ?? ''],
    ['pariPassu', proposal?.pariPassu ?? ''],
    ...(proposal ? [] : sharedRepayment(application, form)),
    ...call.rules.checklist.map((_, rank) => [`met${rank}`, isChecked ? 'yes' : '']),
    ...tranches.flatMap(({ dueOn, condition, basis }, index) => [
      [`tranche-${index + 1}-basis`, basis ?? ''],
      [`tranche-${index + 1}-amount`, decimalEuros(amounts[index] ?? 0n)],
      [`tranche-${index + 1}-day`, future(dueOn)],
      [`tranche-${index + 1}-condition`, condition],
    ]),
    ...(proposal?.partners ?? []).flatMap((one, index) => [
      [`partner-${index + 1}-name`, one.name],
      [`partner-${index + 1}-amount`, one.cents === null ? '' : decimalEuros(one.cents)],
    ]),
  ]);
}

export function readTemplate(
  read: FormReader<'UNKNOWN_FIELD'>,
  form: Form,
  kind: LetterKind,
  calls: readonly Call[],
): Pick<LetterTemplate, 'title' | 'lang' | 'body'> {
  const unknown = unknownPlaceholders(form.text('body'), kind, (name) => namesAnswer(name, calls));
  const template = {
    title: read.text('title', 100),
    lang: read.choice<Lang>('lang', ['fr', 'en']),
    body: read.text('body', letterMax),
  };
  if (unknown.length > 0) read.object('body', 'UNKNOWN_FIELD', { text: unknown.join(', ') });
  return template;
}
