// In a budget's form: the caps of its lines, and the resource that equals the amount requested.
import { inLang, type Lang, type Said } from '../../base/i18n.ts';
import { hundredthsText } from '../../base/money.ts';
import { plainWords } from '../../base/text.ts';
import type { Choice } from '../../forms/fields.tsx';
import type { FormValues } from '../../forms/form-spec.ts';
import type { Question } from '../../forms/questions.tsx';
import { type BudgetItem, budgetSides, type Entry, type LineCap, limits, totalCosts } from '../definition.ts';
import { capWords, fillingWords } from '../messages.ts';
import type { Keys } from './edits.ts';
import { editorWords } from './messages.ts';
import { pastedLabel } from './paste.ts';
import type { EditorReader } from './reader.ts';

/** The page suggests it for a new budget. A post that does not send it adds no line. */
export const grantLabel: Said = { fr: 'Aide demandée', en: 'Funding requested' };

const capRanks = Array.from({ length: limits.caps }, (_, index) => index + 1);

/** A budget that has resources chooses among them. Another names the line. */
export function grantQuestion(held: BudgetItem | undefined, lang: Lang): Question {
  const w = inLang(editorWords, lang);
  if (!held?.resources.length)
    return { kind: 'text', name: 'grantLabel', label: w.grantLine, hint: w.grantLabelHint, optional: true };
  const choices = held.resources.map(({ key, label }) => ({ value: key, label: label[lang] }));
  return { kind: 'choice', name: 'grantLine', label: w.grantLine, choices, prompt: w.noGrantLine };
}

/** The caps that it has, and two more. A line can be capped once it is saved. */
export function capQuestions(held: BudgetItem | undefined, lang: Lang): Question {
  const w = inLang(editorWords, lang);
  const lines = budgetSides.flatMap((side) =>
    (held?.[side] ?? []).map(({ key, label }): Choice => ({ value: key, label: label[lang] })),
  );
  if (!held || lines.length === 0) return { kind: 'note', name: 'caps', label: w.capsLater };
  const grouped = lines.map((one, rank) => ({
    ...one,
    group: fillingWords[rank < held.costs.length ? 'costs' : 'resources'][lang],
  }));
  const bases = [...lines, { value: totalCosts, label: capWords.totalCosts[lang] }];
  const cap = (rank: number): Question => ({
    kind: 'group',
    name: `cap${rank}`,
    label: w.cap(rank),
    folded: true,
    questions: [
      { kind: 'choice', name: `cap${rank}.line`, label: w.capLine(rank), choices: grouped, prompt: w.noCap },
      { kind: 'amount', name: `cap${rank}.amount`, label: w.capAmount(rank), optional: true },
      { kind: 'number', name: `cap${rank}.share`, label: w.capShare(rank), optional: true },
      {
        kind: 'ticks',
        name: `cap${rank}.of`,
        label: w.capOf(rank),
        hint: w.capOfHint,
        choices: bases,
        optional: true,
      },
    ],
  });
  const questions = capRanks.slice(0, (held.caps?.length ?? 0) + 2).map(cap);
  return { kind: 'group', name: 'caps', label: w.caps, hint: w.capsHint, questions };
}

export function budgetRuleValues({ caps = [], grantLine = '' }: BudgetItem): FormValues {
  const typed = (hundredths: string | number | undefined): string =>
    hundredths === undefined ? '' : hundredthsText(BigInt(hundredths));
  const fields = caps.flatMap(({ line, cents, share, of }, index) => [
    [`cap${index + 1}.line`, line],
    [`cap${index + 1}.amount`, typed(cents)],
    [`cap${index + 1}.share`, typed(share)],
    [`cap${index + 1}.of`, of],
  ]);
  return { ...Object.fromEntries(fields), grantLine };
}

/** The resources, with the grant line if the form names a new one. A form with neither field keeps the choice. */
export function readGrantLine(
  read: EditorReader,
  resources: Entry[],
  held: BudgetItem | undefined,
  keys: Keys,
): Pick<BudgetItem, 'resources' | 'grantLine'> {
  if (read.has('grantLabel')) {
    const typed = read.text('grantLabel', limits.label);
    const label = typed === grantLabel.fr ? grantLabel : pastedLabel(typed);
    const listed = resources.find((one) => plainWords(one.label.fr) === plainWords(label.fr));
    if (listed) return { resources, grantLine: listed.key };
    if (resources.length >= limits.entries)
      read.object('resources', 'TOO_MANY_ENTRIES', { text: String(limits.entries) });
    const added = { key: keys.next('l'), label };
    return { resources: [added, ...resources], grantLine: added.key };
  }
  const chosen = 'grantLine' in read.form.values ? read.form.text('grantLine') : held?.grantLine;
  if (chosen && !held?.resources.some(({ key }) => key === chosen)) read.object('grantLine', 'NOT_OFFERED');
  return { resources, grantLine: resources.find(({ key }) => key === chosen)?.key };
}

function readCap(read: EditorReader, name: string, offered: readonly string[]): LineCap {
  const line = read.choice(`${name}.line`, offered);
  const cents = read.optional('amountOrZero', `${name}.amount`)?.toString();
  const share = read.optional('share', `${name}.share`) ?? undefined;
  const of = [...new Set(read.form.all(`${name}.of`))].filter(Boolean);
  if (cents === undefined && share === undefined) read.object(`${name}.amount`, 'CAP_REQUIRED');
  if (share === undefined && of.length > 0) read.object(`${name}.share`, 'REQUIRED');
  if (of.some((key) => key !== totalCosts && !offered.includes(key)))
    read.object(`${name}.of`, 'NOT_OFFERED');
  if (of.length === 1 && of[0] === line) read.object(`${name}.of`, 'CAP_OF_ITSELF');
  return { line, cents, share, of };
}

/** A form without the caps keeps them. A cap goes with its line, but the lines that it is a share of must stay. */
export function readCaps(
  read: EditorReader,
  lines: readonly Entry[],
  held: BudgetItem | undefined,
): LineCap[] {
  const offered = budgetSides.flatMap((side) => held?.[side] ?? []).map(({ key }) => key);
  const caps = capRanks.flatMap((rank) => {
    const [name, stored] = [`cap${rank}`, held?.caps?.[rank - 1]];
    if (!(`${name}.line` in read.form.values)) return stored ?? [];
    if (read.has(`${name}.line`)) return readCap(read, name, offered);
    if (!stored && (read.has(`${name}.amount`) || read.has(`${name}.share`)))
      read.object(`${name}.line`, 'REQUIRED');
    return [];
  });
  const labels = new Map(lines.map(({ key, label }) => [key, label.fr]));
  const kept = caps.filter(({ line }) => labels.has(line));
  for (const { line, of } of kept)
    if (of.some((key) => offered.includes(key) && !labels.has(key)))
      read.object(null, 'CAP_BASE_REMOVED', { text: labels.get(line) ?? '' });
  return kept;
}
