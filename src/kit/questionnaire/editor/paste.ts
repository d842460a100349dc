// Lists pasted from a document or a spreadsheet.
import type { Said } from '../../base/i18n.ts';
import { ok, refuse } from '../../base/result.ts';
import { type AnswerType, type Entry, type Item, limits, type Questionnaire } from '../definition.ts';
import { type Edited, Keys } from './edits.ts';

const bullet = /^[-–—•*]\s+/;

export function pastedLines(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

/** Without its bullet. A second cell, after a tab, is the English text. */
export function pastedLabel(line: string): Said {
  const [fr = '', en = ''] = line
    .replace(bullet, '')
    .split('\t')
    .map((cell) => cell.trim());
  return { fr, en: en || fr };
}

/** One question a line. `# Title` starts a section, and bullets under a question are its choices. */
export function withPasted(one: Questionnaire, text: string, type: AnswerType, required: boolean): Edited {
  const fault = (code: string, limit = 0): Edited => refuse({ field: 'list', code, text: String(limit) });
  const lines = pastedLines(text);
  if (lines.length === 0) return fault('REQUIRED');
  if (lines.some((line) => line.length > limits.label)) return fault('LINE_TOO_LONG', limits.label);
  const keys = new Keys(one);
  const items: Item[] = [];
  let choices: Entry[] | null = null;
  for (const line of lines) {
    const last = items.at(-1);
    if (items.length > limits.items) return fault('TOO_MANY_ITEMS', limits.items);
    if (choices && last?.kind === 'question' && bullet.test(line)) {
      if (choices.push({ key: keys.next('c'), label: pastedLabel(line) }) > limits.entries)
        return fault('TOO_MANY_ENTRIES', limits.entries);
      items[items.length - 1] = { ...last, type: 'choice', choices };
    } else if (/^#+\s+\S/.test(line)) {
      items.push({ kind: 'section', key: keys.next(), label: pastedLabel(line.replace(/^#+\s+/, '')) });
    } else {
      const label = pastedLabel(line.replace(/^\d{1,3}[.)]\s+/, ''));
      items.push({ kind: 'question', key: keys.next(), label, type, required });
      // In a list that is all bullets, each one is a question.
      choices = bullet.test(line) ? null : [];
    }
  }
  return ok({ ...one, items: [...one.items, ...items], lastKey: keys.last });
}
