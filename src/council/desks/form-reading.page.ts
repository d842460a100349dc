import type { Lang } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Form } from '#kit/http/form.ts';
import { citation } from '../core/wording.rules.ts';
import { lawBehind, type Refused } from '../model/refusals.rules.ts';
import { sayRefusal } from '../sittings/refusals.messages.ts';
import type { SittingActed } from '../sittings/transaction.actions.ts';

/** Gives each refusal its sentence, followed by the article of law behind it. */
export function withLaw(done: SittingActed, lang: Lang): Result<unknown, WordedRefusal> {
  if (done.ok) return done;
  const worded = (refused: Refused): WordedRefusal => {
    const law = lawBehind(refused);
    const cited = law ? ` ${citation(law.article, lang)}${lang === 'fr' ? '\u00a0' : ''}: ${law[lang]}.` : '';
    return { code: refused.code, field: refused.field, sentence: sayRefusal(refused, lang) + cited };
  };
  return refuse(...done.refusals.map(worded));
}

/** What is not the number of a seat or of an item is 0, which none has: the act says so. */
export function numberIn(text: string): number {
  const trimmed = text.trim();
  return /^\d{1,4}$/.test(trimmed) ? Number(trimmed) : 0;
}

/** A whole number from 0 to 999, or null: nothing is guessed from what is not one. */
export function countIn(text: string): number | null {
  const trimmed = text.trim();
  return /^\d{1,3}$/.test(trimmed) ? Number(trimmed) : null;
}

/** The ticked `seats`, or a list such as « 3, 12, 40 », each once. What cannot be read is 0, which no seat has. */
export function seatNumbersIn(form: Form): number[] {
  const parts = form.all('seats').flatMap((text) => text.split(/[\s,;]+/));
  const numbers = parts.filter((part) => part !== '').map((part) => numberIn(part));
  return [...new Set(numbers)];
}
