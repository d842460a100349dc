// Reads the changed answers of a form, and finds their place again in a form that is drawn later.
import { mergeTexts } from '../../formats/merge-texts.ts';
import { isSecret, resumeParameter } from '../../http/unsent/names.ts';
import { isVersionName } from '../hidden-version.ts';
import { type Control, controlsOf, currentValue, isBox, storedValue } from '../unsaved.island.ts';

export interface Answer {
  /** The field's name, with a box's value or another field's rank among those of that name. */
  readonly key: string;
  readonly label: string;
  readonly kind: 'text' | 'box' | 'list';
  /** What was stored when it was typed. */
  readonly base: string;
  readonly value: string;
}

export interface FormAnswers {
  readonly form: string;
  readonly page: string;
  readonly typingId: string;
  /** The server may then have stored it, and only its answer been lost. */
  readonly isSent: boolean;
  readonly answers: readonly Answer[];
}

/** An address may hold the secret of a personal link, so only this checksum is stored. */
function checksum(text: string): string {
  let sum = 0n;
  for (const byte of new TextEncoder().encode(text)) sum = BigInt.asUintN(48, sum * 65_599n + BigInt(byte));
  return sum.toString(36);
}

function plainAddress(address: string): string {
  const url = new URL(address, location.href);
  url.searchParams.delete(resumeParameter);
  return url.pathname.replace(/^\/en(?=\/|$)/, '') + url.search;
}

export function pageKey(): string {
  return checksum(plainAddress(location.href));
}

/** The same for every version of a record, and different for each row of a page. */
export function formKey(form: HTMLFormElement): string {
  const hidden = [...form.querySelectorAll<HTMLInputElement>(':scope > input[type=hidden]')]
    .filter(({ name }) => name !== 'once' && !name.startsWith('_') && !isVersionName(name))
    .map(({ name, value }) => `${name}=${value}`);
  return checksum([plainAddress(form.getAttribute('action') ?? ''), ...hidden].join('\n'));
}

export function controlsByKey(form: HTMLFormElement): Map<string, Control> {
  const counts = new Map<string, number>();
  const controls = new Map<string, Control>();
  for (const control of controlsOf(form)) {
    const rank = counts.get(control.name) ?? 0;
    counts.set(control.name, rank + 1);
    controls.set(`${control.name} ${isBox(control) ? control.value : rank}`, control);
  }
  return controls;
}

/** A bank account is no secret for the server, but is not left on a computer that may be shared. */
function mayCopy({ type, name, value }: Control): boolean {
  if (['file', 'password'].includes(type) || name.endsWith('-kept')) return false;
  return name !== 'iban' && !isSecret(name, value);
}

/** `bases` is for a form that came back with what was typed, and no longer knows what is stored. */
export function changedAnswers(form: HTMLFormElement, bases: ReadonlyMap<string, string>): Answer[] {
  return [...controlsByKey(form)].flatMap(([key, control]): Answer[] => {
    const base = control.dataset['stored'] ?? bases.get(key) ?? storedValue(control);
    const value = currentValue(control);
    if (value === base || !mayCopy(control)) return [];
    const kind = control instanceof HTMLSelectElement ? 'list' : isBox(control) ? 'box' : 'text';
    return [{ key, label: labelOf(control), kind, base, value }];
  });
}

function labelOf(control: Control): string {
  // The editor takes the label of its text area.
  const label = control.labels?.[0] ?? control.parentElement?.querySelector('label');
  return label?.textContent.trim() ?? control.ariaLabel ?? '';
}

export interface Placement {
  readonly answer: Answer;
  /** Absent if the form no longer has this field or this choice. */
  readonly control: Control | undefined;
  /** With the changes made since. Null if the answer would replace one. */
  readonly merged: string | null;
}

/** Those of the answers that the form does not hold yet. */
export function placements(form: HTMLFormElement | undefined, answers: readonly Answer[]): Placement[] {
  const controls = form && controlsByKey(form);
  return answers.flatMap((answer): Placement[] => {
    const control = controls?.get(answer.key);
    if (!control || !accepts(control, answer.value))
      return answer.kind === 'text' && answer.value !== ''
        ? [{ answer, control: undefined, merged: null }]
        : [];
    const current = currentValue(control);
    const merged = replacesNewerChoice(control, answers)
      ? null
      : mergeTexts(answer.base, answer.value, current);
    return merged === current ? [] : [{ answer, control, merged }];
  });
}

function accepts(control: Control, value: string): boolean {
  return !(control instanceof HTMLSelectElement) || [...control.options].some((one) => one.value === value);
}

/** Choosing a radio button unticks another, which somebody else may have chosen since. */
function replacesNewerChoice({ type, name, form }: Control, answers: readonly Answer[]): boolean {
  if (type !== 'radio') return false;
  const chosen = form?.querySelector<HTMLInputElement>(`[name="${CSS.escape(name)}"]:checked`);
  return Boolean(chosen) && !answers.some(({ key }) => key === `${name} ${chosen?.value}`);
}

export function putBack({ answer, control, merged }: Placement): void {
  if (!control) return;
  const value = merged ?? answer.value;
  Object.assign(control, isBox(control) ? { checked: value === 'true' } : { value });
  unfoldAround(control);
  control.dispatchEvent(new Event('input', { bubbles: true }));
}

export function unfoldAround(part: Element): void {
  for (let parent = part.parentElement; parent; parent = parent.parentElement)
    if (parent instanceof HTMLDetailsElement) parent.open = true;
}
