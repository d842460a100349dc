// What several rows about one membership come to: instalments, repeats, namesakes and refunds.
import { personWords } from '#kit/imports/messages.ts';
import { questions, remarks } from '../import-words.rules.ts';
import { joinedPayments } from '../payment.rules.ts';
import { areInstalments, optionsOf } from '../payments/import.rules.ts';
import type { Membership } from '../rules.ts';
import {
  type Entry,
  type Group,
  newMembership,
  newPrefix,
  type Planning,
  paymentsOf,
  rowsText,
} from './entries.rules.ts';

function sumOf(entries: readonly Entry[]): bigint | null {
  const amounts = entries.flatMap((one) => one.duesCents ?? []);
  return amounts.length === 0 ? null : amounts.reduce((sum, one) => sum + one);
}

/** Rows that each give a part of what is due repeat the dues, and only their payments add up. */
function addedUp(first: Entry, all: readonly Entry[]): Entry {
  const received = all.reduce(
    (sum, one) => sum + (one.receivedCents ?? (one.paid ? (one.duesCents ?? 0n) : 0n)),
    0n,
  );
  if (all.some((one) => one.isPartPaid)) {
    const duesCents = all.reduce(
      (most, one) => ((one.duesCents ?? 0n) > most ? (one.duesCents ?? 0n) : most),
      received,
    );
    const isPartPaid = received < duesCents;
    return { ...first, duesCents, receivedCents: received, isPartPaid, paid: !isPartPaid };
  }
  const paid = all.some((one) => one.paid === false) ? false : all.every((one) => one.paid) || undefined;
  const duesCents = sumOf(all);
  const isPartPaid = paid === false && received > 0n && received < (duesCents ?? 0n);
  return { ...first, duesCents, receivedCents: paid === undefined ? null : received, isPartPaid, paid };
}

/** One entry for the valid rows, which may be instalments or repeats, or one for each of several namesakes. */
function combined(group: Group, [first, ...others]: readonly [Entry, ...Entry[]], plan: Planning): Entry[] {
  const all = [first, ...others];
  const isSame = others.every(
    (one) => one.duesCents === first.duesCents && one.paid === first.paid && one.category === first.category,
  );
  const options = optionsOf({
    sum: sumOf(all) !== null && questions.instalments,
    first: questions.firstRow,
    last: !isSame && questions.lastRow,
    apart: group.row.organisation === null && questions.namesakes,
  });
  const question = {
    name: isSame ? 'same-rows' : 'several-rows',
    label: questions.severalRows,
    options,
  };
  const instalments = paymentsOf(all);
  const isListed = instalments.length === all.length && areInstalments(group.row, instalments);
  const answer =
    others.length === 0 || (isSame && !first.duesCents)
      ? 'first'
      : isListed
        ? 'sum'
        : plan.askAbout(group, question, rowsText(all, plan.lang));
  if (answer === 'apart') return all;
  if (answer === 'sum') {
    plan.note(group, others, 'merged', personWords.sameAsRow(first.line));
    return [{ ...addedUp(first, all), payment: joinedPayments(all.map((one) => one.payment)), instalments }];
  }
  const kept = answer === 'last' ? (others.at(-1) ?? first) : first;
  plan.note(
    group,
    all.filter((one) => one !== kept),
    'skipped',
    remarks.repeated(kept.line),
  );
  return [kept];
}

/** Gives each of several namesakes a membership: a recorded one, with the same dues if there is one, else a new one. */
export function apart(group: Group, entries: readonly Entry[]): [Group, Entry][] {
  if (entries.length === 1) return entries.map((entry) => [group, entry]);
  const free = [group.row, ...group.namesakes];
  const take = (at: number): Membership | undefined => (at < 0 ? undefined : free.splice(at, 1)[0]);
  const alike = entries.map((entry) =>
    take(free.findIndex((row) => !row.id.startsWith(newPrefix) && row.duesCents === entry.duesCents)),
  );
  return entries.map((entry, at) => {
    const { year } = group.row;
    const row =
      alike[at] ?? take(0) ?? newMembership(entry.member, year, `${newPrefix}${year}-${entry.line}`);
    return [{ ...group, row }, entry];
  });
}

/** What the file says of a membership, once refunds are counted. Empty if nothing is left of it. */
export function settled(group: Group, plan: Planning): Entry[] {
  const {
    valid: [first, ...others] = [],
    refunded = [],
    cancelled = [],
  } = Object.groupBy(group.entries, (one) => one.order);
  if (first === undefined) return [];
  const valid = [first, ...others] as const;
  const [refund] = refunded;
  const balance =
    (sumOf(valid) ?? 0n) +
    refunded.reduce((sum, { duesCents: cents }) => sum + (cents && cents > 0n ? -cents : (cents ?? 0n)), 0n);
  const isNegative = refunded.every(({ duesCents }) => (duesCents ?? 0n) < 0n);
  const options = optionsOf({
    cancel: questions.refundCancels,
    deduct: balance > 0n && questions.refundDeducted,
    ignore: questions.refundIgnored,
  });
  const question = {
    name: 'refund',
    label: questions.refund,
    options,
  };
  const answer =
    refund &&
    (isNegative && balance === 0n && !refund.isDeclined
      ? 'cancel'
      : plan.askAbout(group, question, rowsText(group.entries, plan.lang)));
  if (refund && answer === 'cancel') {
    plan.note(group, valid, 'skipped', remarks.refundedOn(refund.line));
    return [];
  }
  if (answer === 'deduct') {
    plan.note(group, cancelled, 'skipped', remarks.cancelled);
    plan.note(group, [...others, ...refunded], 'merged', personWords.sameAsRow(first.line));
    const refundedCents = (sumOf(valid) ?? 0n) - balance;
    const receivedCents = first.isPartPaid ? (first.receivedCents ?? 0n) - refundedCents : null;
    return [{ ...first, duesCents: balance, receivedCents, isPartPaid: (receivedCents ?? 0n) > 0n }];
  }
  plan.note(group, [...cancelled, ...refunded], 'skipped', remarks.cancelled);
  return combined(group, valid, plan);
}
