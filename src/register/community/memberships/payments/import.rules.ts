// Which of a file's payments a membership has already, and what the others do to it.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import { personWords } from '#kit/imports/messages.ts';
import type { ImportQuestion } from '#kit/imports/questions.ts';
import { paymentText } from '../import-payment.rules.ts';
import { questions, termsText } from '../import-words.rules.ts';
import { erasedReference, type Payment, paymentOf } from '../payment.rules.ts';
import { amountDue, type Membership } from '../rules.ts';
import { countedPayments, type DuesPayment, type ImportedPayment, totalOf } from './balance.rules.ts';
import { markedPaid, withDues, withPayment } from './changes.rules.ts';

export interface FilePayment extends Payment {
  readonly cents: Cents;
}

export interface Asker {
  readonly lang: Lang;
  ask(question: ImportQuestion, facts: string): string | undefined;
}

export function optionsOf(labels: Readonly<Record<string, Said | false>>): ImportQuestion['options'] {
  return Object.entries(labels).flatMap(([value, label]) => (label ? [{ value, label }] : []));
}

const identifying = ['paidOn', 'paymentReference'] as const;

function isIdentified(payment: ImportedPayment | Payment): boolean {
  return identifying.some((key) => payment[key] !== null);
}

function conflicts(held: ImportedPayment, given: FilePayment): boolean {
  return identifying.some(
    (key) => held[key] && given[key] && ![given[key], erasedReference].includes(held[key]),
  );
}

function agrees(held: ImportedPayment, given: FilePayment): boolean {
  return held.cents === given.cents && !conflicts(held, given);
}

function isSameRow(held: ImportedPayment, given: FilePayment): boolean {
  return held.cents === given.cents && identifying.every((key) => held[key] === given[key]);
}

function isSurely(held: ImportedPayment, given: FilePayment): boolean {
  return agrees(held, given) && identifying.some((key) => held[key] !== null && held[key] === given[key]);
}

function isFrom({ imported }: DuesPayment, row: FilePayment): boolean {
  return imported !== null && (isSameRow(imported, row) || isSurely(imported, row));
}

interface Comparison {
  /** Nothing like them is recorded. */
  readonly fresh: readonly FilePayment[];
  /** A recorded payment has their amount, and no day or reference to tell them apart. */
  readonly alike: readonly FilePayment[];
}

/** Leaves out the payments that are known: from a file, even if corrected or removed since, or by their day or reference. */
export function compared(held: Membership, given: readonly FilePayment[]): Comparison {
  const free = new Set(held.payments);
  const without = (
    some: readonly FilePayment[],
    fits: (one: DuesPayment, row: FilePayment) => boolean,
  ): FilePayment[] =>
    some.filter((row) => {
      const known = [...free].find((one) => fits(one, row));
      return !(known && free.delete(known));
    });
  const unimported = without(given, isFrom);
  const unsure = without(unimported, (one, row) => !one.isRemoved && isSurely(one, row));
  const fresh = without(unsure, (one, row) => !one.isRemoved && agrees(one, row));
  return { fresh, alike: unsure.filter((row) => !fresh.includes(row)) };
}

/** The stored payments that a file gives again. `isReceived`: it says that its amounts, or the dues if it has none, were received. */
export function repeatedPayments(
  after: Membership,
  given: readonly FilePayment[],
  isReceived: boolean,
): DuesPayment[] {
  const stored = countedPayments(after).filter(({ id }) => id !== null);
  if (isReceived && (given.length === 0 ? after.paid : totalOf(given) === after.receivedCents)) return stored;
  const known = given.filter((row) => !after.payments.some((one) => one.id === null && isFrom(one, row)));
  return stored.filter((one) => known.some((row) => isFrom(one, row) || isSurely(one, row)));
}

export function areKnown(held: Membership, given: readonly FilePayment[]): boolean {
  const { fresh, alike } = compared(held, given);
  return given.length > 0 && fresh.length + alike.length === 0;
}

/** Whether several rows are plainly the membership's instalments: the recorded ones, and perhaps those that settle it. */
export function areInstalments(held: Membership, given: readonly FilePayment[]): boolean {
  const { fresh } = compared(held, given);
  const isRepeated = given.some((one, at) => given.slice(0, at).some((other) => isSameRow(other, one)));
  return (
    fresh.length === 0 || (!isRepeated && fresh.length < given.length && totalOf(fresh) === amountDue(held))
  );
}

export function withImported(held: Membership, given: readonly FilePayment[]): Membership {
  return given.reduce((row, one) => withPayment(row, { ...one, imported: one }), held);
}

/** A row that says "paid" records what is left. With a day or a reference, it reports a payment, whose amount is then its own. */
export function markedPaidByFile(held: Membership, details: Payment, cents: Cents | null): Membership {
  const isBalance = !held.duesCents || !isIdentified(details);
  return markedPaid(held, { ...paymentOf(details), isBalance, imported: { ...details, cents } });
}

function factsOf(held: Membership, given: readonly FilePayment[], lang: Lang): string {
  const texts = given.map((one) =>
    [formatAmount(one.cents, lang), paymentText(one, lang)].filter(Boolean).join(', '),
  );
  return questions.difference(termsText(held, lang), texts.join(' + '))[lang];
}

/** Null where the rows are no instalments: they then give the dues themselves. */
export function withInstalments(
  held: Membership,
  given: readonly FilePayment[],
  asker: Asker,
): Membership | null {
  const { fresh, alike } = compared(held, given);
  const [total, due] = [totalOf(given), amountDue(held)];
  const isWhole = total === held.duesCents;
  if (given.length === 0 || (isWhole && given.length === 1)) return null;
  if (fresh.length + alike.length === 0) return held;
  if (held.paid && fresh.length === given.length) return null;
  if (!held.partPaidCents && !held.paid && (due === null || total > due)) return null;
  const ask = (question: ImportQuestion, about: readonly FilePayment[]): string | undefined =>
    asker.ask(question, factsOf(held, about, asker.lang));
  const isRepeat =
    alike.length === 0 ||
    isWhole ||
    held.paid ||
    ask(
      {
        name: 'known-payment',
        label: questions.isKnown,
        options: optionsOf({ known: questions.known, add: questions.another }),
        suggested: totalOf([...fresh, ...alike]) === due ? undefined : 'known',
      },
      alike,
    ) !== 'add';
  const added = isRepeat ? fresh : given.filter((one) => fresh.includes(one) || alike.includes(one));
  if (added.length === 0) return held;
  if (totalOf(added) === due || (!isRepeat && fresh.length === 0)) return withImported(held, added);
  if (isWhole) return null;
  const options = optionsOf({
    add: questions.another,
    update: total >= (held.receivedCents ?? 0n) && questions.wholeDues,
    keep: personWords.keepRecorded,
  });
  const answer = ask({ name: 'instalment', label: questions.isInstalment, options }, added);
  if (answer === 'add') return withImported(held, added);
  if (answer !== 'update') return held;
  const lowered = withDues(held, total);
  const [only] = added;
  return totalOf(added) === amountDue(lowered) || !only
    ? withImported(lowered, added)
    : markedPaidByFile(lowered, only, total);
}

/** A file gives what was received so far. Totals only grow, so a smaller one comes from an older file. */
export function withImportedTotal(held: Membership, given: FilePayment, asker: Asker): Membership {
  const received = totalOf(countedPayments(held));
  const isKnown = held.payments.some(
    ({ totalCents, imported }) => totalCents === given.cents && !(imported && conflicts(imported, given)),
  );
  if (held.paid || isKnown || areKnown(held, [given])) return held;
  const { fresh } = compared(held, [given]);
  const mayBeOwn = isIdentified(given) || given.cents === amountDue(held);
  const question = {
    name: 'total-or-instalment',
    label: questions.isTotal,
    options: optionsOf({ total: questions.total, add: questions.another }),
  };
  const isOwn =
    received > 0n &&
    fresh.length > 0 &&
    mayBeOwn &&
    asker.ask(question, factsOf(held, [given], asker.lang)) === 'add';
  if (isOwn) return withImported(held, [given]);
  const [cents, imported] = [given.cents - received, { ...given, cents: null }];
  return cents > 0n ? withPayment(held, { ...given, cents, imported, totalCents: given.cents }) : held;
}
