// What a file's entry does to its membership, given what is recorded and what the last file said.
import type { Lang } from '#kit/base/i18n.ts';
import { personWords } from '#kit/imports/messages.ts';
import { paymentText } from '../import-payment.rules.ts';
import { questions, remarks, termsText } from '../import-words.rules.ts';
import { paymentNews } from '../payment.rules.ts';
import { countedPayments, totalOf } from '../payments/balance.rules.ts';
import { markedUnpaid, withCorrected, withDetails, withDues } from '../payments/changes.rules.ts';
import {
  type Asker,
  areKnown,
  compared,
  markedPaidByFile,
  optionsOf,
  repeatedPayments,
  withImported,
  withImportedTotal,
  withInstalments,
} from '../payments/import.rules.ts';
import type { Membership, Terms } from '../rules.ts';
import {
  type Entry,
  type Group,
  type ImportedMembership,
  newPrefix,
  type Planning,
  paymentsOf,
  rowsText,
} from './entries.rules.ts';

const termNames = ['category', 'duesCents', 'paid'] as const;

/** What a recorded membership becomes. A value that the last file gave too is no news, so what was typed since stays. */
function updatedTerms(group: Group, entry: Entry, plan: Planning): [terms: Terms | 'add', said: Terms] {
  const held = group.row;
  const last = plan.imported.get(held.id);
  const paid = entry.paid === true;
  const said = {
    category: entry.category ?? last?.category ?? null,
    duesCents: entry.duesCents ?? last?.duesCents ?? null,
    paid,
  };
  const news = termNames.filter(
    (name) => said[name] !== null && said[name] !== held[name] && said[name] !== last?.[name],
  );
  const terms: Membership = { ...held, ...Object.fromEntries(news.map((name) => [name, said[name]])) };
  const isTyped = (name: keyof Terms): boolean => last !== undefined && held[name] !== last[name];
  const isPaidSince = !held.paid && terms.paid;
  if (!news.some((name) => held[name] !== null && (isTyped(name) || !isPaidSince))) return [terms, said];
  const mayAdd = held.paid && paid && news.includes('duesCents') && held.duesCents !== null;
  const question = {
    name: mayAdd ? 'amount-differs' : 'differs',
    label: questions.differs,
    options: optionsOf({
      keep: personWords.keepRecorded,
      update: personWords.takeFile,
      add: mayAdd && questions.instalment,
    }),
  };
  const facts = questions.difference(termsText(held, plan.lang), termsText(terms, plan.lang))[plan.lang];
  const answer = plan.askAbout(group, question, facts);
  return [answer === 'add' ? answer : answer === 'update' ? terms : held, said];
}

export function describe(row: Membership, lang: Lang): string {
  const isUnlisted = row.id.startsWith(newPrefix) && row.organisation !== null && row.actorId === null;
  return [row.year, termsText(row, lang), paymentText(row, lang), isUnlisted && remarks.unlisted[lang]]
    .filter(Boolean)
    .join(', ');
}

export function planCancelled(group: Group, plan: Planning): ImportedMembership | null {
  const { row } = group;
  const entries = group.entries.filter((one) => one.order !== 'valid');
  const isRecorded = !row.id.startsWith(newPrefix);
  const options = optionsOf({ unpaid: questions.markUnpaid, keep: personWords.keepRecorded });
  const question = { name: 'cancelled', label: questions.cancelled, options };
  const isNews = isRecorded && row.paid && plan.imported.get(row.id)?.paid !== false;
  if (isNews && plan.askAbout(group, question, rowsText(entries, plan.lang)) === 'unpaid') {
    const amounts = entries.flatMap(({ duesCents }) => (duesCents ? [duesCents, -duesCents] : []));
    const refunded = countedPayments(row).findLast(({ cents }) => cents !== null && amounts.includes(cents));
    const unpaid = markedUnpaid(refunded ? withCorrected(row, refunded, { isRemoved: true }) : row);
    plan.note(group, entries, 'updated', describe(unpaid, plan.lang));
    return { ...unpaid, imported: { category: row.category, duesCents: row.duesCents, paid: false } };
  }
  plan.note(group, entries, 'skipped', isRecorded ? remarks.cancelledButListed : remarks.cancelled);
  return null;
}

function askerOf(group: Group, plan: Planning): Asker {
  return { lang: plan.lang, ask: (question, facts) => plan.askAbout(group, question, facts) };
}

/** Paid dues grow by a further instalment. */
function withAdded(held: Membership, entry: Entry): Membership {
  const dues = (held.duesCents ?? 0n) + (entry.duesCents ?? 0n);
  const row = { ...withImported(held, paymentsOf([entry])), category: held.category ?? entry.category };
  return withDues(row, dues);
}

/** The file fills the blanks of paid dues. What it contradicts is asked about, unless its amount already was. */
function withFileDetails(group: Group, entry: Entry, row: Membership, plan: Planning): Membership {
  const held = group.row;
  const news = entry.paid === false ? [] : paymentNews(entry.payment, row);
  const updated = withDetails(row, Object.fromEntries(news.map((key) => [key, entry.payment[key]])));
  if (!news.some((key) => row[key]) || row.duesCents !== held.duesCents) return updated;
  const given = paymentsOf([entry]);
  if (areKnown(held, given) || (entry.duesCents !== null && entry.duesCents !== held.duesCents)) return row;
  const options = optionsOf({
    keep: personWords.keepRecorded,
    update: personWords.takeFile,
    add: given.length > 0 && questions.instalment,
  });
  const question = { name: 'payment-differs', label: questions.differs, options };
  const facts = questions.difference(paymentText(held, plan.lang), paymentText(updated, plan.lang));
  const answer = plan.askAbout(group, question, facts[plan.lang]);
  return answer === 'add' ? withAdded(row, entry) : answer === 'update' ? updated : row;
}

/** A membership, new or recorded, with these terms and the payments that the file gives. */
export function withTerms(group: Group, entry: Entry, terms: Terms, plan: Planning): Membership {
  const held = group.row;
  const [only, ...others] = countedPayments(held);
  // The file's amount was preferred to that of the one payment which settled the dues.
  const isReplaced = held.paid && terms.paid && terms.duesCents !== held.duesCents && others.length === 0;
  const corrected =
    isReplaced && only && !only.isBalance ? withCorrected(held, only, { cents: terms.duesCents }) : held;
  const row = withDues(
    { ...(terms.paid ? corrected : markedUnpaid(held)), category: terms.category },
    terms.duesCents,
  );
  const { instalments = [], partPaidCents: cents, payment } = entry;
  const { fresh } = compared(row, instalments);
  const itemised = withImported(row, fresh);
  const total = terms.paid ? terms.duesCents : cents;
  if (fresh.length > 0 && itemised.receivedCents === total) return itemised;
  if (terms.paid && !row.paid) return markedPaidByFile(row, payment, entry.duesCents);
  if (terms.paid) return withFileDetails(group, entry, row, plan);
  if (!cents || areKnown(row, instalments)) return row;
  return withImportedTotal(row, { ...payment, cents }, askerOf(group, plan));
}

/** The membership after the file, and what the file said of its terms. An instalment leaves those. */
function updated(group: Group, entry: Entry, plan: Planning): [row: Membership, said: Terms] {
  const held = group.row;
  const last = plan.imported.get(held.id);
  const isPaid = entry.paid ?? (held.paid || entry.askPaid());
  // The same row as in the last file, whose payment release 0.9 may have removed without a trace.
  const isRepeat = held.payments.length === 0 && last?.paid && last.duesCents === entry.duesCents;
  const paid = isPaid && !isRepeat && withInstalments(held, paymentsOf([entry]), askerOf(group, plan));
  if (paid) {
    const before = last ?? { category: held.category, duesCents: held.duesCents, paid: held.paid };
    const said =
      paid.duesCents === held.duesCents ? before : { ...before, duesCents: paid.duesCents, paid: true };
    const category = paid === held ? held.category : (held.category ?? entry.category);
    return [{ ...paid, category }, said];
  }
  const [terms, said] = updatedTerms(group, { ...entry, paid: isPaid }, plan);
  return [terms === 'add' ? withAdded(held, entry) : withTerms(group, entry, terms, plan), said];
}

export function planRecorded(group: Group, entry: Entry, plan: Planning): ImportedMembership | null {
  const held = group.row;
  const [after, imported] = updated(group, entry, plan);
  const row = { ...after, imported };
  const isReceived = entry.paid === true || entry.isPartPaid;
  const given = paymentsOf([entry]);
  plan.repeated.push({ ...row, payments: repeatedPayments(row, given, isReceived) });
  const isChanged = row.payments !== held.payments || termNames.some((name) => row[name] !== held[name]);
  const last = plan.imported.get(held.id);
  const isPaidByFile = row.paid && countedPayments(row).at(-1)?.imported;
  const isKept = termNames.some(
    (name) =>
      !(name === 'paid' && isPaidByFile) &&
      last &&
      imported[name] === last[name] &&
      imported[name] !== row[name] &&
      imported[name] !== null,
  );
  const kept = isKept ? [personWords.editedSince[plan.lang]] : [];
  // Instalments are only a part of what the membership received.
  const counted = areKnown(row, given) && totalOf(given) === entry.receivedCents ? entry : row;
  const detail = [describe(row, plan.lang), ...plan.totals.add(entry, counted), ...kept].join('. ');
  plan.note(group, [entry], isChanged ? 'updated' : 'unchanged', detail);
  return isChanged ? row : null;
}
