// What jurors read of an application: no contact details and no bank details. See docs/reference/jury.md.
import { isEmail } from '../../base/email.ts';
import { parseIban } from '../../base/iban.ts';
import { bareAddress } from '../../base/pasted-address.ts';
import { plainWords } from '../../base/text.ts';
import { type Answer, type AnswerRow, type Answers, rowsAnswer } from '../answers.ts';
import {
  type AnswerType,
  allItems,
  type Item,
  isFile,
  isText,
  type QuestionItem,
  type Questionnaire,
} from '../definition.ts';
import { filesIn, slotOf } from '../files.ts';

const typesHiddenFromJury: readonly AnswerType[] = ['email', 'phone', 'iban'];

const bankWords = /\b(rib|iban|bic|(identite|coordonnees?|references?) bancaires?|bank (account )?details)\b/;

export function namesBankDetails(...names: readonly string[]): boolean {
  return names.some((name) => bankWords.test(plainWords(name.replaceAll('_', ' '))));
}

export function hasHiddenType(item: Item): boolean {
  return item.kind === 'question' && typesHiddenFromJury.includes(item.type);
}

/**
 * The item's setting. An item on which nobody chose starts with it on if it is named as bank details: released
 * questionnaires have no setting, and their authors were told that jurors do not read such questions.
 */
export function jurySetting(item: Item): boolean {
  if (item.kind === 'section' || item.kind === 'note') return false;
  return item.hiddenFromJury ?? namesBankDetails(item.label.fr, item.label.en);
}

/** The last choice applies to every version, so that it also covers the applications that are already filed. */
function hiddenKeys(versions: readonly Questionnaire[]): Set<string> {
  const histories = Map.groupBy(versions.flatMap(allItems), (item) => item.key);
  const isHidden = (history: readonly Item[]): boolean => {
    const chosen = history.findLast((item) => 'hiddenFromJury' in item && item.hiddenFromJury !== undefined);
    return history.some(hasHiddenType) || (chosen ? jurySetting(chosen) : history.some(jurySetting));
  };
  return new Set([...histories].filter(([, history]) => isHidden(history)).map(([key]) => key));
}

/** `asked` without the hidden items and columns. `versions` are all those of its call, oldest first. */
export function juryQuestionnaire(asked: Questionnaire, versions: readonly Questionnaire[]): Questionnaire {
  const hidden = hiddenKeys([asked, ...versions]);
  const isRead = ({ key }: Item): boolean => !hidden.has(key);
  const items = asked.items.filter(isRead).flatMap((item): Item[] => {
    if (item.kind !== 'rows') return [item];
    const columns = item.columns.filter(isRead);
    return columns.length > 0 ? [{ ...item, columns }] : [];
  });
  return { ...asked, items };
}

const mask = '[…]';
const ibanStart = /\b[a-z]{2}\d{2}(?=((?:[\s.-]?[a-z\d]){11,30}))/gi;
const phoneNumber = /^(?:0|\+\d{1,5})\d{9}$/;

/** The length of the IBAN that starts this text, or 0. */
function ibanLength(text: string): number {
  for (let length = text.length; length >= 15; length -= 1)
    if (/\w/.test(text.charAt(length - 1)) && parseIban(text.slice(0, length))) return length;
  return 0;
}

/** Masks an IBAN anywhere in a text, and a text that is only an e-mail address or a phone number. */
function juryText(text: string): string {
  if (isEmail(bareAddress(text.trim())) || phoneNumber.test(text.replace(/[\s.()-]/g, ''))) return mask;
  let [masked, end] = ['', 0];
  for (const match of text.matchAll(ibanStart)) {
    const length = match.index < end ? 0 : ibanLength(`${match[0]}${match[1]}`);
    if (length === 0) continue;
    masked += text.slice(end, match.index) + mask;
    end = match.index + length;
  }
  return masked + text.slice(end);
}

function juryValue<Value>({ type }: QuestionItem, value: Value): Value | string {
  return isText(type) && typeof value === 'string' ? juryText(value) : value;
}

function juryRow(columns: readonly QuestionItem[], { key, cells }: AnswerRow): AnswerRow {
  const kept = columns.flatMap((column) => {
    const value = cells[column.key];
    return value === undefined ? [] : [[column.key, juryValue(column, value)] as const];
  });
  return { key, cells: Object.fromEntries(kept) };
}

/** The answers to `juryQuestionnaire`, and no other. */
export function juryAnswers({ items }: Questionnaire, answers: Answers): Answers {
  const kept = items.flatMap((item): (readonly [string, Answer])[] => {
    const answer = Object.hasOwn(answers, item.key) ? answers[item.key] : undefined;
    if (answer === undefined) return [];
    if (item.kind === 'question') return [[item.key, juryValue(item, answer)]];
    if (item.kind !== 'rows') return [[item.key, answer]];
    return [[item.key, { rows: rowsAnswer(answers, item.key).map((row) => juryRow(item.columns, row)) }]];
  });
  return Object.fromEntries(kept);
}

/** Leaves out the files of hidden questions, removed ones included, and any that the applicant named as bank details. */
export function juryFiles<File extends { readonly slot: string; readonly filename: string }>(
  versions: readonly Questionnaire[],
  files: readonly File[],
): File[] {
  const hidden = hiddenKeys(versions);
  const questions = versions.flatMap(({ items }) => items.filter(isFile));
  const withheld = questions.flatMap(({ key }) => (hidden.has(key) ? filesIn(files, slotOf(key)) : []));
  return files.filter((file) => !withheld.includes(file) && !namesBankDetails(file.filename));
}
