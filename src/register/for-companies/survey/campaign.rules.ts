import type { Result } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { questionnaireOfRows } from './own-questions.rules.ts';
import type { Campaign } from './questions.rules.ts';

type Code = 'DAY_PAST' | 'HAS_ANSWERS';
export type CampaignFault = Objection<Code | FieldRefusal>;

export const surveysPath = '/territoire/enquetes';

export function campaignPath({ id }: Pick<Campaign, 'id'>, page: string): string {
  return `${surveysPath}/${id}/${page}`;
}

interface Context {
  readonly id: string;
  readonly today: string;
  readonly stored: Campaign | null;
  /** The survey whose questions a new one starts with. */
  readonly copied: Campaign | undefined;
  /** Stored answers must keep their meaning, so the year then stays. */
  readonly hasAnswers: boolean;
}

export function readCampaign(form: Form, context: Context): Result<Campaign, CampaignFault> {
  const { id, today, stored } = context;
  const read = new FormReader<Code>(form);
  const year = read.count('year', 2000, Number(today.slice(0, 4)));
  const closesOn = read.day('closesOn');
  if (stored === null && closesOn < today) read.object('closesOn', 'DAY_PAST');
  if (stored && context.hasAnswers && stored.year !== year) read.object(null, 'HAS_ANSWERS');
  const { questionnaire, questions } = stored ?? startingQuestions(context.copied, year);
  const title = tidyValue(read.text('title', 150));
  const translation = (name: 'titleEn' | 'messageEn', lengthMax: number): string | null => {
    if (!read.has(name)) return null;
    return name === 'messageEn' ? read.markdown(name, lengthMax) : read.text(name, lengthMax);
  };
  const english = {
    titleEn: tidyValue(translation('titleEn', 150) ?? '') || null,
    messageEn: translation('messageEn', 5000),
  };
  return read.result({
    id,
    year,
    title,
    ...english,
    message: read.markdown('message', 5000),
    closesOn,
    questionnaire,
    questions,
  });
}

type Asked = Pick<Campaign, 'questionnaire' | 'questions'>;

function startingQuestions(copied: Campaign | undefined, year: number): Asked {
  if (!copied) return { questionnaire: questionnaireOfRows([]), questions: [] };
  const inYear = (text: string): string => text.replaceAll(String(copied.year), String(year));
  const { items, rules, lastKey } = copied.questionnaire;
  const moved = items.map((one) => ({
    ...one,
    label: { fr: inYear(one.label.fr), en: inYear(one.label.en) },
  }));
  return { questionnaire: { items: moved, rules, lastKey }, questions: copied.questions };
}

/** What the campaign's form holds for it. */
export function campaignValues({
  year,
  title,
  message,
  closesOn,
  titleEn,
  messageEn,
}: Campaign): Record<string, string> {
  return { year: String(year), title, message, closesOn, titleEn: titleEn ?? '', messageEn: messageEn ?? '' };
}

/** The `wanted` year if it has begun and has no survey; otherwise the latest such year. */
export function freeYear(wanted: number, thisYear: number, campaigns: readonly Campaign[]): number {
  const isFree = (year: number): boolean => year <= thisYear && !campaigns.some((one) => one.year === year);
  if (isFree(wanted)) return wanted;
  let year = thisYear;
  while (!isFree(year)) year -= 1;
  return year;
}
