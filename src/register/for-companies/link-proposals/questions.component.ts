// The questions about a company's links, on its page and in the survey.

import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { formContent } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { isTargetName, saysNone } from '#register/actors/links/names.rules.ts';
import { proposalWords, questionLabels } from './messages.ts';
import { type CompanyLinks, type LinkAnswers, linkQuestions, shownNames } from './rules.ts';

/** Undefined for a field that a post leaves out. */
type Texts = Record<string, string | undefined>;

const questions = codesOf(linkQuestions);
const newNamesMax = 20;

export const linksField: FormField<Texts> = ask.group<Texts>(
  Object.fromEntries(
    questions.map((one) => [
      `linked_${one}`,
      ask.long(questionLabels[one], { lines: 2, max: 20_000 }).or('').ifSent(),
    ]),
  ),
);

export function linkTexts(links: CompanyLinks): Record<string, string> {
  return Object.fromEntries(questions.map((one) => [`linked_${one}`, shownNames(links, one).join('\n')]));
}

/** Folded, so that the survey stays short on a phone. */
export function surveyLinksQuestion(lang: Lang): Question {
  const content = formContent(linksField, {}, lang);
  const texts = { label: proposalWords.title[lang], hint: proposalWords.lead[lang] };
  return { kind: 'group', name: 'linked', folded: 'always', ...texts, questions: content.questions ?? [] };
}

export interface LinkNamesFault {
  readonly field: string;
  readonly code: 'LINK_NAMES_UNREAD';
}

/** One name on each line. */
export function readLinkAnswers(texts: Texts, links: CompanyLinks): Result<LinkAnswers, LinkNamesFault> {
  const answers: LinkAnswers = {};
  const faults: LinkNamesFault[] = [];
  for (const question of questions) {
    const field = `linked_${question}`;
    const text = texts[field];
    if (text === undefined) continue;
    const held = links.held.flatMap((one) => (one.question === question ? one.name : []));
    const names = text
      .split(/[\r\n]+/)
      .flatMap((line) => (held.includes(line) ? line : line.split(';').map((part) => cleanCell(part).text)))
      .filter((name) => held.includes(name) || (name !== '' && !saysNone(name)));
    const added = names.filter((name) => !held.includes(name));
    if (added.length > newNamesMax || !added.every(isTargetName))
      faults.push({ field, code: 'LINK_NAMES_UNREAD' });
    answers[question] = [...new Set(names)];
  }
  return faults.length > 0 ? refuse(...faults) : ok(answers);
}

export async function readSurveyLinks(
  posted: { readonly form: Form; readonly lang: Lang; readonly today: string },
  links: CompanyLinks,
): Promise<Result<LinkAnswers, LinkNamesFault>> {
  const read = await readValues(linksField, posted);
  if (read.ok) return readLinkAnswers(read.value, links);
  return refuse(
    ...read.refusals.map(({ field }): LinkNamesFault => ({ field: field ?? '', code: 'LINK_NAMES_UNREAD' })),
  );
}
