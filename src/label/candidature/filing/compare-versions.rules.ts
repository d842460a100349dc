import type { Lang, Said } from '#kit/base/i18n.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { answerDifferences } from '#kit/questionnaire/reading/shown.ts';
import type { Difference } from '#kit/questionnaire/summary.ts';
import { isSameOrganisation, nameKey } from '#register/public.ts';
import { differenceBudget, type TextPart, textDifference } from '../../core/text-difference.rules.ts';
import type {
  DepositCommitment,
  DepositContent,
  DepositFigure,
  DepositPiece,
  Filled,
  Frozen,
} from '../../model/deposit-content.rules.ts';
import type { GovernanceContent } from '../../model/governance.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import { overviewLines } from '../../model/overview.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { Cover } from '../../model/rich-answer.rules.ts';

/** One thing before and after; null where it was not there. */
export interface Changed<T> {
  readonly key: string;
  readonly before: T | null;
  readonly after: T | null;
}

type Letter = DepositContent['letters'][number];

export type ComparedVersion = Frozen & Pick<DepositContent, 'summary'>;

/** What differs from one version of a file to another; what is the same is not in it. */
export interface VersionDifference {
  readonly answers: readonly (Changed<Filled<string>> & { readonly words: readonly TextPart[] })[];
  readonly figures: readonly Changed<Filled<DepositFigure>>[];
  readonly pieces: readonly Changed<Filled<readonly DepositPiece[]>>[];
  readonly letters: readonly Changed<Letter>[];
  readonly commitments: readonly Changed<DepositCommitment>[];
  readonly governance: Changed<GovernanceContent> | null;
  readonly plans: readonly Changed<Plan>[];
  readonly replies: readonly Difference[];
  readonly covers: readonly Changed<Cover>[];
  readonly labels: readonly Changed<NamedLabel>[];
  readonly summaries: readonly Changed<Said>[];
  readonly overviews: readonly Changed<Said>[];
}

/** Compares two versions, filed or not, item by item: a text by its words, all the rest as it stood before and after. */
export function compareVersions(before: ComparedVersion, after: ComparedVersion): VersionDifference {
  const answers = changes(before.answers, after.answers, (one) => one.question);
  const governance = changes(bodies(before), bodies(after), () => 'governance')[0];
  const asked = (after.questionnaire ?? before.questionnaire)?.asked;
  const budget = differenceBudget();
  return {
    answers: answers.map(({ key, before: old, after: now }) => ({
      ...{ key, before: old?.answer ?? null, after: now?.answer ?? null },
      words: textDifference(given(old?.answer), given(now?.answer), budget),
    })),
    figures: changes(before.figures, after.figures, (one) => one.indicator).map((one) => ({
      ...{ key: one.key, before: one.before?.figure ?? null, after: one.after?.figure ?? null },
    })),
    pieces: changes(before.pieces, after.pieces, (one) => one.slot).map((one) => ({
      ...{ key: one.key, before: one.before?.piece ?? null, after: one.after?.piece ?? null },
    })),
    // A corrected letter is another version of the same structure's.
    letters: changes(before.letters, after.letters, (one) =>
      letterKey(one, before.letters.includes(one) ? before : after),
    ),
    commitments: changes(before.commitments, after.commitments, (one) => one.id),
    governance: governance ?? null,
    plans: changes(before.plan ? [before.plan] : [], after.plan ? [after.plan] : [], () => 'plan'),
    covers: changes(before.cover ? [before.cover] : [], after.cover ? [after.cover] : [], () => 'cover'),
    // A version filed before release 0.9 does not hold its label.
    labels: before.label && after.label ? changes([before.label], [after.label], () => 'label') : [],
    summaries: changes(summaries(before), summaries(after), () => 'summary'),
    // A version filed before release 0.11 has no first page.
    overviews:
      before.overview && after.overview ? changes(overviews(before), overviews(after), () => 'overview') : [],
    replies: asked
      ? answerDifferences(asked, before.questionnaire?.answers ?? {}, after.questionnaire?.answers ?? {})
      : [],
  };
}

export function isSameVersion(difference: VersionDifference): boolean {
  const { governance, ...lists } = difference;
  return governance === null && Object.values(lists).every((list) => list.length === 0);
}

/** An organisation may have several letters. */
function letterKey(letter: Frozen['letters'][number], { letters }: Frozen): string {
  const key = nameKey(letter.structure);
  const rank = letters.filter((one) => isSameOrganisation(one.structure, letter.structure)).indexOf(letter);
  return rank > 0 ? `${key}-${rank}` : key;
}

function overviews({ overview = [] }: Frozen): Said[] {
  const text = (lang: Lang): string => overviewLines(overview, lang).join('\n\n');
  return overview.length === 0 ? [] : [{ fr: text('fr'), en: text('en') }];
}

const bodies = ({ governance }: Frozen): GovernanceContent[] => (governance ? [governance] : []);

const summaries = ({ summary }: ComparedVersion): Said[] => (summary ? [summary] : []);

function given(answer: Filled<string> | undefined): string {
  return answer && 'given' in answer ? withoutLiteralMarks(answer.given) : '';
}

/** Things are paired by key, two of one key in their order; those that read the same are left out. */
function changes<T>(before: readonly T[], after: readonly T[], keyOf: (one: T) => string): Changed<T>[] {
  const [old, now] = [Map.groupBy(before, keyOf), Map.groupBy(after, keyOf)];
  return [...new Set([...now.keys(), ...old.keys()])].flatMap((key) => {
    const [left, right] = [old.get(key) ?? [], now.get(key) ?? []];
    return Array.from({ length: Math.max(left.length, right.length) }, (_, rank) => ({
      ...{ key, before: left[rank] ?? null, after: right[rank] ?? null },
    })).filter((one) => textOf(one.before) !== textOf(one.after));
  });
}

/** A count that was filed before release 0.9 lacks `isMinimum`, and is still the same count. */
function textOf(value: unknown): string {
  return canonicalJson(value as Json).replaceAll('"isMinimum":true,', '');
}
