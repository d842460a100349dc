import type { Frozen } from '../../model/deposit-content.rules.ts';
import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';
import { matchRows } from './matching.rules.ts';
import { commitmentOf, type NoteContent, rowOf, type Snapshot, termsOf } from './rules.ts';

/** Null for what was added, or removed. */
export interface Change<Value> {
  readonly before: Value | null;
  readonly now: Value | null;
}

export function pledgeChanges(then: Snapshot, { council, pledges }: NoteContent): Change<CommitmentDraft>[] {
  const matches = matchRows(then.pledges, pledges);
  const changed = then.pledges.flatMap((row) => {
    const now = matches.get(row) ?? null;
    return now && termsOf(rowOf(now)) === termsOf(row) ? [] : [{ before: commitmentOf(row, council), now }];
  });
  const kept = new Set(matches.values());
  return [...changed, ...pledges.filter((one) => !kept.has(one)).map((now) => ({ before: null, now }))];
}

export function figureChanges(
  { figures = [] }: Snapshot,
  today: NonNullable<Snapshot['figures']>,
): Change<string>[] {
  return figures.flatMap(({ label, value }) => {
    if (today.some((one) => one.label === label && one.value === value)) return [];
    return [
      { before: `${label}\u00a0: ${value}`, now: today.find((one) => one.label === label)?.value ?? null },
    ];
  });
}

function numbersIn(text: string): string[] {
  return text.replace(/[\u00a0\u202f]/g, ' ').match(/\d+(?: \d{3}(?!\d))*(?:[.,]\d+)?/g) ?? [];
}

/** The numbers of a text that the dossier's answers also give. */
export function quotedNumbers(text: string, answers: Frozen['answers']): string[] {
  const given = new Set(
    answers.flatMap(({ answer }) => (answer && 'given' in answer ? numbersIn(answer.given) : [])),
  );
  return [...new Set(numbersIn(text))].filter((number) => given.has(number));
}

/** The numbers that a summary took from the answers, which no longer give them. */
export function outdatedNumbers({ quoted = [] }: Snapshot, answers: Frozen['answers']): string[] {
  const kept = quotedNumbers(quoted.join('\n'), answers);
  return quoted.filter((number) => !kept.includes(number));
}
