// Keeps the totals and the line up to date while choices and amounts are typed.
import { readAmount } from '#kit/base/money.ts';
import type { Limit } from '../model/deciding.rules.ts';
import { balanceText, shortfallOf, sizeText } from './balance.rules.ts';
import { choices, type LineRow, lineLimit, runningTotals, sidesOf } from './line.rules.ts';

export function startDecidingLine(): void {
  document.addEventListener('input', ({ target }) => {
    const form = target instanceof Element && target.closest<HTMLFormElement>('form[data-deciding]');
    if (form) update(form);
  });
}

function typed(within: Element, name: string): string {
  return within.querySelector<HTMLInputElement | HTMLSelectElement>(`[name^="${name}"]`)?.value ?? '';
}

function centsOf(text: string): bigint | null {
  const read = readAmount(text, document.documentElement.lang === 'en' ? 'en' : 'fr');
  return read.ok ? read.value : null;
}

function rowOf(row: HTMLElement): LineRow {
  const { order, size = '1' } = row.dataset;
  return {
    order: order === undefined ? null : Number(order),
    size: centsOf(typed(row, 'amount-')) ?? BigInt(size),
    choice: choices.find((one) => one === typed(row, 'choice-')) ?? null,
  };
}

function targetOf(form: HTMLFormElement, limit: Limit | null): bigint | null {
  const text = typed(form, 'lineTarget').trim();
  if (limit?.unit === 'cents') return centsOf(text);
  return /^\d+$/.test(text) ? BigInt(text) : null;
}

function update(form: HTMLFormElement): void {
  const lang = document.documentElement.lang === 'en' ? 'en' : 'fr';
  const { deciding: unit, left = '0' } = form.dataset;
  const limit: Limit | null = unit === 'cents' || unit === 'places' ? { unit, left: BigInt(left) } : null;
  const elements = [...form.querySelectorAll<HTMLElement>('tr[data-size]')];
  const rows = elements.map(rowOf);
  const sides = sidesOf(rows, lineLimit(limit?.left ?? null, targetOf(form, limit)));
  const [totals, firstBelow] = [runningTotals(rows), sides.indexOf('below')];
  for (const [index, element] of elements.entries()) {
    const [total = null, cell] = [totals[index], element.querySelector('.deciding-total')];
    if (cell) cell.textContent = total === null ? '–' : sizeText(total, limit, lang);
    element.dataset['side'] = index === firstBelow ? 'line' : sides[index];
    element.querySelector('.deciding-line')?.toggleAttribute('hidden', index !== firstBelow);
    element.querySelector('.deciding-tie')?.toggleAttribute('hidden', sides[index] !== 'tied');
  }
  const balance = form.querySelector<HTMLElement>('.deciding-balance');
  const text = balanceText(rows, limit, lang);
  // A screen reader announces every replacement, even by the same text.
  if (!balance || balance.textContent === text) return;
  balance.textContent = text;
  balance.dataset['kind'] = shortfallOf(rows, limit) > 0n ? 'error' : 'info';
}
