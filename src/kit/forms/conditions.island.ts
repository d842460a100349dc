import { announce } from '../ui/announce.island.ts';
import { pageLang } from './background.island.ts';
import { conditionalWords } from './messages.ts';

const namedMax = 3;

/** Tells a screen reader about the questions that an answer has just brought into view. */
export function announceQuestions(parts: readonly Element[]): void {
  if (parts.length === 0) return;
  const names = parts.map((one) => (one.querySelector('legend, label, summary') ?? one).textContent?.trim());
  const named = names.slice(0, namedMax).join(', ') + (names.length > namedMax ? '…' : '');
  announce(conditionalWords.appeared[pageLang()](names.length, named));
}
