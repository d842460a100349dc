// What an import of members would change: the rows of one membership are combined, then compared with what is recorded.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { personWords } from '#kit/imports/messages.ts';
import { type IsErased, personOf } from '#kit/imports/person-columns.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import { type ImportQuestion, questionName } from '#kit/imports/questions.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { type FindActor, type FoundMember, memberReader } from './import-members.rules.ts';
import { paymentReader, paymentText } from './import-payment.rules.ts';
import { ReceivedTotals, withPartPayment } from './import-received.rules.ts';
import { type RowTerms, termsReader } from './import-terms.rules.ts';
import { questions, remarks, termsText } from './import-words.rules.ts';
import { type RowYear, yearReader } from './import-years.rules.ts';
import { joinedPayments, type Payment, paymentNews } from './payment.rules.ts';
import { countedPayments, totalOf, withStanding } from './payments/balance.rules.ts';
import { markedUnpaid, withCorrected, withDetails, withDues } from './payments/changes.rules.ts';
import {
  type Asker,
  areInstalments,
  areKnown,
  compared,
  type FilePayment,
  markedPaidByFile,
  optionsOf,
  repeatedPayments,
  withImported,
  withImportedTotal,
  withInstalments,
} from './payments/import.rules.ts';
import { type ImportHistory, MemberIndex, type Membership, type Terms, withoutDuplicates } from './rules.ts';

/** A membership to write, with what the file said of it. The id and holder of a new one start with `newPrefix`. */
export interface ImportedMembership extends Membership {
  readonly imported: Terms;
}

export const newPrefix = 'new-';

export interface Recorded extends ImportHistory {
  readonly all: readonly Membership[];
  readonly findActor: FindActor;
  readonly isErased?: IsErased;
  /** For the rows that give none. */
  readonly year: { readonly suggested: number; readonly choices: readonly string[] };
}

interface Entry extends RowTerms {
  readonly line: number;
  readonly member: FoundMember;
  readonly payment: Payment;
  readonly partPaidCents?: Membership['partPaidCents'];
  /** Of several rows that were added up. */
  readonly instalments?: readonly FilePayment[];
}

/** The rows of the file about one membership. */
interface Group {
  readonly row: Membership;
  /** The year's other recorded memberships under this name. */
  readonly namesakes: readonly Membership[];
  readonly entries: Entry[];
}

type Outcome = PreviewRow['outcome'];

interface Planning extends Recorded {
  readonly lang: Lang;
  readonly totals: ReceivedTotals;
  /** The recorded memberships that the file gives, each with only the payments that it repeats. */
  readonly repeated: ImportedMembership[];
  /** Asks about one membership, or once about all of them when they are many. */
  askAbout(group: Group, question: ImportQuestion, facts: string): string | undefined;
  note(group: Group, entries: readonly Entry[], outcome: Outcome, detail: Said | string): void;
}

function nameOf({ organisation, name }: Pick<Membership, 'organisation' | 'name'>): string {
  return organisation ?? name ?? '';
}

function newMembership(member: FoundMember, year: number, id: string, holder = `${id}-holder`): Membership {
  return withStanding({
    ...member,
    year,
    id,
    holder,
    slug: null,
    category: null,
    duesCents: null,
    payments: [],
  });
}

function sumOf(entries: readonly Entry[]): bigint | null {
  const amounts = entries.flatMap((one) => one.duesCents ?? []);
  return amounts.length === 0 ? null : amounts.reduce((sum, one) => sum + one);
}

function rowsText(entries: readonly Entry[], lang: Lang): string {
  const word = lang === 'fr' ? 'ligne' : 'row';
  return entries
    .slice(0, 6)
    .map(
      ({ line, duesCents }) =>
        `${word} ${line}${duesCents === null ? '' : `, ${formatAmount(duesCents, lang)}`}`,
    )
    .join(' / ');
}

/** The payments that these rows report: those that have an amount, unless they say that it is unpaid. */
function paymentsOf(entries: readonly Entry[]): FilePayment[] {
  return entries.flatMap(({ instalments, payment, duesCents, receivedCents, isPartPaid, paid }) => {
    const cents = isPartPaid ? receivedCents : paid !== false && duesCents;
    return instalments ?? (cents ? { ...payment, cents } : []);
  });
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
    released: 'first',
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
function apart(group: Group, entries: readonly Entry[]): [Group, Entry][] {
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
function settled(group: Group, plan: Planning): Entry[] {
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
    released: isNegative && !refund?.isDeclined ? 'deduct' : 'ignore',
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
    released: isPaidSince ? 'update' : 'keep',
  };
  const facts = questions.difference(termsText(held, plan.lang), termsText(terms, plan.lang))[plan.lang];
  const answer = plan.askAbout(group, question, facts);
  return [answer === 'add' ? answer : answer === 'update' ? terms : held, said];
}

function describe(row: Membership, lang: Lang): string {
  const isUnlisted = row.id.startsWith(newPrefix) && row.organisation !== null && row.actorId === null;
  return [row.year, termsText(row, lang), paymentText(row, lang), isUnlisted && remarks.unlisted[lang]]
    .filter(Boolean)
    .join(', ');
}

function planCancelled(group: Group, plan: Planning): ImportedMembership | null {
  const { row } = group;
  const entries = group.entries.filter((one) => one.order !== 'valid');
  const isRecorded = !row.id.startsWith(newPrefix);
  const options = optionsOf({ unpaid: questions.markUnpaid, keep: personWords.keepRecorded });
  const question = { name: 'cancelled', label: questions.cancelled, options, released: 'keep' };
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
  const question = { name: 'payment-differs', label: questions.differs, options, released: 'keep' };
  const facts = questions.difference(paymentText(held, plan.lang), paymentText(updated, plan.lang));
  const answer = plan.askAbout(group, question, facts[plan.lang]);
  return answer === 'add' ? withAdded(row, entry) : answer === 'update' ? updated : row;
}

/** A membership, new or recorded, with these terms and the payments that the file gives. */
function withTerms(group: Group, entry: Entry, terms: Terms, plan: Planning): Membership {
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

function planRecorded(group: Group, entry: Entry, plan: Planning): ImportedMembership | null {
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

function sameKey(year: number | null, ...texts: readonly (string | null)[]): string {
  return JSON.stringify([
    year,
    ...texts.map((text) =>
      tidyValue(text ?? '')
        .normalize('NFC')
        .toLowerCase(),
    ),
  ]);
}

/** Takes the recorded membership that a row repeats exactly, as in the list's own export, where namesakes each have their row. */
function exactFinder(all: readonly Membership[]): (row: ImportRow, year: RowYear) => Membership | undefined {
  const byKey = Map.groupBy(all, (row) =>
    sameKey(row.year, row.organisation, row.name, row.email, row.category),
  );
  return (row, { year, cells }) => {
    const same =
      byKey.get(sameKey(year, ...['organisation', 'name', 'email', 'category'].map(row.cell))) ?? [];
    const [dues = null, payment] = [cells('dues')[0]?.amount(), cells('paid')[0]?.option()];
    const at = same.findIndex((one) => one.duesCents === dues && payment === (one.paid ? 'paid' : 'unpaid'));
    return at < 0 || row.cell('firstName') !== '' || cells('status').length > 0
      ? undefined
      : same.splice(at, 1)[0];
  };
}

/** Gathers the rows by membership, and accounts for those that are about none. */
function groupsOf(recorded: Recorded, file: ImportFile, preview: PreviewRow[]): Group[] {
  const { all, findActor, year: asked } = recorded;
  const { lang, ask } = file;
  const options = asked.choices.map((value) => ({ value, label: { fr: value, en: value } }));
  const yearsOf = yearReader(file, () =>
    Number(ask({ name: 'year', label: questions.year, options, suggested: String(asked.suggested) })),
  );
  const [memberOf, termsOf] = [memberReader(all, file, findActor, recorded.isErased), termsReader(file)];
  // Only Totem's own export has both a year and these exact headings.
  const isExport = file.choices.columns.some(({ heading }) =>
    /^(?:Nom de la personne|Person’s name)$/.test(heading),
  );
  const exactOf = exactFinder(isExport ? all : []);
  const index = new MemberIndex(all);
  const paymentIn = paymentReader(file);
  const groups = new Map<string, Group>();
  const groupOf = (member: FoundMember, year: number): Group => {
    const known = index.find(member);
    const id = `${newPrefix}${groups.size}`;
    const [held, ...namesakes] = withoutDuplicates(known.filter((one) => one.year === year));
    const row = held ?? newMembership(member, year, id, known[0]?.holder);
    if (!held) index.add(row);
    const group = groups.get(row.id) ?? { row, namesakes, entries: [] };
    groups.set(row.id, group);
    return group;
  };
  for (const row of file.rows) {
    const { line } = row;
    const name = nameOf(personOf(row)) || row.cell('email');
    const skip = (why: Said): unknown => preview.push({ line, name, outcome: 'skipped', detail: why[lang] });
    const years = yearsOf(row);
    if (years.length === 0) skip(remarks.noYear);
    for (const rowYear of years) {
      const exact = exactOf(row, rowYear);
      const payment = paymentIn(rowYear);
      if (exact && paymentNews(payment, exact).length === 0) {
        preview.push({ line, name, outcome: 'unchanged', detail: describe(exact, lang) });
        continue;
      }
      const { year } = rowYear;
      const terms = year === null ? remarks.year : termsOf(row, rowYear, name);
      const member = year !== null && 'order' in terms ? memberOf(row, year) : null;
      if (!('order' in terms)) skip(terms);
      else if (member && !('actorId' in member)) skip(member);
      else if (member && year !== null)
        groupOf(member, year).entries.push({ ...terms, line, member, payment });
    }
  }
  return [...groups.values()];
}

/** More memberships than this under one question, and it is asked once for all. */
const separateMax = 10;

/** What a file's amounts mean is usually the same in every row. */
const sharedQuestions = ['instalment', 'total-or-instalment'];

/** One question for the memberships that have the same options, and the same answer for a program. */
function forAll(question: ImportQuestion): ImportQuestion {
  const { name, options, released = '' } = question;
  return {
    ...question,
    name: questionName(name, released, ...options.map((one) => one.value)),
    options: [...options, { value: 'each', label: questions.each }],
  };
}

export function planImport(recorded: Recorded, file: ImportFile): ImportPlan<ImportedMembership> {
  const { lang, ask } = file;
  const rows: PreviewRow[] = [];
  const groups = groupsOf(recorded, file, rows);
  const deleted = new MemberIndex(recorded.deleted);
  const counts = new Map<string, number>();
  const plan: Planning = {
    ...recorded,
    lang,
    totals: new ReceivedTotals(lang),
    repeated: [],
    askAbout: ({ row }, question, facts) => {
      const who = `${nameOf(row)}, ${row.year}`;
      const isShared = groups.length > 1 && sharedQuestions.includes(question.name);
      const shared = isShared ? ask(forAll(question), `${who} (${facts})`) : 'each';
      if (shared !== 'each') return shared;
      const count = (counts.get(question.name) ?? 0) + 1;
      counts.set(question.name, count);
      const name = count > separateMax ? question.name : questionName(question.name, who, row.email ?? '');
      return ask({ ...question, name }, `${who} (${facts})`);
    },
    note: ({ row }, entries, outcome, detail) => {
      for (const { line } of entries)
        rows.push({
          line,
          name: nameOf(row),
          outcome,
          detail: typeof detail === 'string' ? detail : detail[lang],
        });
    },
  };
  const planOne = (group: Group, given: Entry): ImportedMembership | [] => {
    const entry = withPartPayment(given, nameOf(group.row), ask, lang);
    if (!group.row.id.startsWith(newPrefix)) return planRecorded(group, entry, plan) ?? [];
    const wasDeleted = deleted.find(group.row).some((one) => one.year === group.row.year);
    if (wasDeleted && ask(personWords.addAgain, nameOf(group.row)) !== 'yes') {
      plan.note(group, [entry], 'skipped', personWords.removedSince);
      return [];
    }
    const imported = {
      category: entry.category,
      duesCents: entry.duesCents,
      paid: entry.paid ?? entry.askPaid(),
    };
    const row = { ...withTerms(group, entry, imported, plan), imported };
    plan.note(group, [entry], 'added', [describe(row, lang), ...plan.totals.add(entry, row)].join('. '));
    return row;
  };
  const items = groups.flatMap((group) => {
    const entries = settled(group, plan);
    if (entries.length === 0) return planCancelled(group, plan) ?? [];
    return apart(group, entries).flatMap(([own, entry]) => planOne(own, entry));
  });
  return { items, repeated: plan.repeated, rows, notes: plan.totals.notes };
}
