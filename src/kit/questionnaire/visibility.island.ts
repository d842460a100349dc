// Shows and hides conditional questions as the answers change, without asking the server.

import { bareAddress } from '../base/pasted-address.ts';
import type { CellValue } from '../fields/field.ts';
import { basicParser } from '../fields/parse-basic.ts';
import { pageLang } from '../forms/background.island.ts';
import { announceQuestions } from '../forms/conditions.island.ts';
import { itemsInView, type PageConditions, type TestedField } from './visibility.ts';

export function updateVisibility(form: HTMLFormElement): void {
  const given = form.querySelector<HTMLElement>('[data-conditions]')?.dataset['conditions'];
  if (!given) return;
  const { ownFields, items }: PageConditions = JSON.parse(given);
  const data = new FormData(form);
  const known = new Map(ownFields.map((field) => [field.key, { field, value: answerTo(field, data) }]));
  const shown = new Set<string>();
  for (const { key, field } of itemsInView(items, known)) {
    shown.add(key);
    if (field) known.set(key, { field, value: answerTo(field, data) });
  }
  const appeared: HTMLElement[] = [];
  for (const { key, kind } of items) {
    const part = document.getElementById(`item-${key}`);
    if (!part || part.hidden !== shown.has(key)) continue;
    part.hidden = !shown.has(key);
    if (!part.hidden && kind !== 'section') appeared.push(part);
  }
  announceQuestions(appeared);
}

/** E-mail addresses and IBANs are not checked here, so a question may show that the server will not ask for; never the reverse. */
function answerTo(field: TestedField, data: FormData): CellValue {
  const texts = data
    .getAll(field.name)
    .map((one) => String(one).trim())
    .filter(Boolean);
  const [text] = texts;
  if (text === undefined) return null;
  if (field.type === 'choices') return texts;
  if (field.type === 'email') return bareAddress(text).toLowerCase();
  if (field.isIban) return text.replace(/[^a-z\d]/gi, '').replace(/^iban/i, '');
  const read = basicParser(field)(text, { lang: pageLang() });
  return read.ok ? read.value : null;
}
