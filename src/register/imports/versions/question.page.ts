// Asks which earlier import a file replaces or corrects.
import type { Review } from '#kit/imports/review.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ImportNow } from '../queries.ts';
import { type Candidate, earlierLists } from './candidates.queries.ts';
import { correctionOption, versionOption, versionWords } from './messages.ts';
import {
  correctedField,
  correctedList,
  correctionOf,
  earlierVersions,
  noList,
  replacesField,
  versionsField,
} from './replaced.rules.ts';

function withVersions({ earlier, choices }: Candidate): string[] {
  return [earlier.id, ...(earlierVersions(choices.answers) ?? [])];
}

/** An import of an earlier release may not say which ones it followed. Up to 0.10, `asksChanges` was stored with those that did. */
function hasUnknownVersions({ choices: { answers } }: Candidate): boolean {
  return (answers[versionsField] ?? answers['asksChanges']) === undefined;
}

export async function askReplaced(ctx: Reader, one: ImportNow, review: Review): Promise<Review> {
  const lists = await earlierLists(ctx, one, review);
  const { choices, questions } = review;
  if (!lists)
    return { ...review, choices: { ...choices, answers: { [versionsField]: '', ...choices.answers } } };
  const { all, candidates, likely, correctable } = lists;
  const likelyCorrected = correctable.find(({ isLikely }) => isLikely);
  const answer = questions.ask({
    name: replacesField,
    label: versionWords.question,
    hint: versionWords.hint,
    options: [
      ...candidates.map(({ earlier }) => ({
        value: earlier.id,
        label: versionOption(earlier.number, earlier.fileName),
      })),
      ...correctable.map(({ earlier }) => ({
        value: correctionOf(earlier.id),
        label: correctionOption(earlier.number, earlier.fileName),
      })),
      { value: noList, label: versionWords.none },
    ],
    suggested: likely[0]?.earlier.id ?? (likelyCorrected ? correctionOf(likelyCorrected.earlier.id) : noList),
  });
  const chosen = candidates.filter(({ earlier }) => earlier.id === answer);
  const versions = [
    ...chosen,
    ...(chosen.some(hasUnknownVersions) ? likely.filter(hasUnknownVersions) : []),
  ].flatMap(withVersions);
  const corrected = correctable
    .filter(({ earlier }) => correctionOf(earlier.id) === answer)
    .flatMap(withVersions);
  const corrections = all.flatMap(({ id, answers }) =>
    id && [...versions, ...corrected].includes(correctedList(answers) ?? '') ? id : [],
  );
  const answers = {
    ...choices.answers,
    [versionsField]: [...new Set(versions)].join(' '),
    [correctedField]: [...corrected, ...corrections].join(' '),
  };
  return { ...review, choices: { ...choices, answers } };
}
