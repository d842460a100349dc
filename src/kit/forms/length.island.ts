// Counts the characters of a limited text while it is typed.
import { pageLang } from './background.island.ts';
import { lengthWords } from './length.messages.ts';

export function showLength(field: Element, length: number): void {
  const line = document.getElementById(`${field.id}-length`);
  const [count, warning] = line?.children ?? [];
  if (!line || !count || !warning) return;
  const rich = field.closest<HTMLElement>('[data-rich-text]');
  const limit = Number(rich?.dataset['limit'] ?? line.dataset['limit']);
  count.textContent = lengthWords.count[pageLang()](length, limit);
  // A screen reader says this part when it changes, so it holds no number.
  const over = length > limit ? ` ${lengthWords.over[pageLang()]}` : '';
  if (warning.textContent !== over) warning.textContent = over;
}

/** The editor counts a Markdown text itself. */
export function countPlainText(field: EventTarget | null): void {
  const isText = field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement;
  if (isText && !field.matches('text-editor + *')) showLength(field, field.value.trim().length);
}
