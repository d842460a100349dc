// Reads who agrees to mail, from the columns that also say who refuses it.

import { memoize } from '../../base/memoize.ts';
import { plainWords } from '../../base/text.ts';
import { columnName } from '../answers.ts';
import { questionName } from '../questions.ts';
import type { ImportFile } from '../spec.ts';
import type { ColumnChoice } from '../target.ts';
import { refusalWords as w } from './messages.ts';
import { kindIn, type MailRefusal, refusalsOfRow } from './rows.ts';
import { askIfLater, type SubscribedAmong, standingRefusals } from './subscribed-since.ts';
import { cellKind, isAgreement, readHeading } from './words.ts';

/** Without those such as « Désabonné », under which yes is a refusal, and remarks, in which nobody agrees. */
function optInColumns(columns: readonly ColumnChoice[]): ColumnChoice[] {
  return columns.filter((column) => {
    const { subject, yes } = readHeading(column.heading);
    const meanings = column.refusals?.meanings;
    if (!meanings || [yes, meanings['#yes'], meanings['#date']].some((one) => one && one !== 'allowed'))
      return false;
    return subject !== null || yes !== null || Object.keys(meanings).some((kind) => agrees(column, kind));
  });
}

const optInColumnsOf = memoize(optInColumns);

function agrees({ refusals }: ColumnChoice, kind: string): boolean {
  return (
    refusals?.meanings[kind] === 'allowed' && (isAgreement(kind) || refusals.agreed?.includes(kind) === true)
  );
}

/** False where the file tells that this row has not agreed, such as a blank among subscribers or a pending confirmation. */
export function mayHaveAgreed(cells: readonly string[], columns: readonly ColumnChoice[]): boolean {
  const read = optInColumnsOf(columns).map((column) => ({
    column,
    kind: kindIn(column.refusals, cells[column.index]),
  }));
  if (read.some(({ column, kind }) => agrees(column, kind))) return true;
  return read.every(
    ({ column, kind }) =>
      kind === '' && !Object.keys(column.refusals?.meanings ?? {}).some((one) => agrees(column, one)),
  );
}

/** The column under which this row answers yes to the team's news. It asks unless the heading leaves no doubt. */
export function agreedUnder(
  cells: readonly string[],
  { choices, ask }: ImportFile,
): ColumnChoice | undefined {
  return optInColumnsOf(choices.columns).find((column) => {
    const kind = kindIn(column.refusals, cells[column.index]);
    if (kind === '#yes' ? !agrees(column, kind) : !column.refusals?.agreed?.includes(kind)) return false;
    if (readHeading(column.heading).subject === 'mail') return true;
    const answer = ask({
      name: questionName('subscribes', plainWords(column.heading) || column.index),
      label: w.subscribes(columnName(column)),
      options: [
        { value: 'yes', label: w.subscribesYes },
        { value: 'no', label: w.no },
      ],
      remembered: true,
    });
    return answer === 'yes';
  });
}

const namesShown = 30;

/**
 * The refusals of these rows. A subscriber who answers no to « Recevoir la newsletter ? » may only mean that they get it already,
 * so it asks. A refusal that is older than a confirmed subscription is left out.
 */
export async function settledRefusals(
  rows: readonly (readonly string[])[],
  { choices: { columns }, ask }: Pick<ImportFile, 'choices' | 'ask'>,
  subscribedAmong: SubscribedAmong,
): Promise<MailRefusal[]> {
  const telling = columns.filter((column) => column.refusals);
  const all = rows.flatMap((cells) => refusalsOfRow(cells, telling));
  if (all.length === 0) return all;
  const firm = rows.flatMap((cells) =>
    refusalsOfRow(
      cells,
      telling.filter(({ index }) => cellKind(cells[index] ?? '') !== '#no'),
    ),
  );
  const firmEmails = new Set(firm.map((one) => one.email));
  const declined = all.filter((one) => one.status === 'objected' && !firmEmails.has(one.email));
  const subscribed = declined.length === 0 ? null : await subscribedAmong(declined.map((one) => one.email));
  // The question below settles those who answer no.
  const standing = await standingRefusals(
    all,
    subscribedAmong,
    (email, person) => subscribed?.has(email) || askIfLater(ask, person),
  );
  if (!subscribed?.size) return standing;
  const names =
    [...subscribed.values()]
      .slice(0, namesShown)
      .map(({ name }) => name)
      .join(', ') + (subscribed.size > namesShown ? '…' : '');
  const answer = ask({
    name: 'withdraws',
    label: w.withdraws(subscribed.size),
    hint: { fr: names, en: names },
    options: [
      { value: 'no', label: w.withdrawsNo },
      { value: 'yes', label: w.withdrawsYes },
    ],
  });
  return answer === 'no' ? standing.filter((one) => !subscribed.has(one.email)) : standing;
}
