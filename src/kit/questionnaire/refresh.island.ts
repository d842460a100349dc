// The server draws a questionnaire's form again; this copies what changed into the page.
import { markUnsaved } from '../forms/unsaved.island.ts';
import { updateVisibility } from './visibility.island.ts';

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

export const questionnaireMarker = '[data-questionnaire]';
let [lastAsked, lastShown] = [0, 0];

/** `other-page`: the server did not answer with the same questionnaire. */
type Outcome = 'done' | 'offline' | 'other-page';

export async function refresh(form: HTMLFormElement, button: HTMLButtonElement | null): Promise<Outcome> {
  lastAsked += 1;
  const number = lastAsked;
  const body = new URLSearchParams();
  for (const [name, value] of new FormData(form)) if (typeof value === 'string') body.append(name, value);
  body.set('redraw', button?.value ?? 'refresh');
  const html = await fetch(form.getAttribute('action') ?? '', {
    method: 'POST',
    body: form.enctype === 'multipart/form-data' ? multipart(body) : body,
  })
    .then((answer) => answer.text())
    .catch(() => null);
  if (html === null) return 'offline';
  const drawn = new DOMParser().parseFromString(html, 'text/html');
  const [was, now] = [form, drawn].map((one) => one.querySelector<HTMLElement>(questionnaireMarker));
  const fresh = now?.closest('form');
  if (!fresh || was?.dataset['questionnaire'] !== now?.dataset['questionnaire']) return 'other-page';
  if (!form.isConnected || (!button && number < lastShown)) return 'done';
  lastShown = number;
  for (const part of document.querySelectorAll('[data-refreshed]')) {
    const other = drawn.getElementById(part.id);
    if (other && other.innerHTML !== part.innerHTML)
      part.replaceChildren(...other.cloneNode(true).childNodes);
  }
  const isFilledIn = copyValues(form, fresh, body);
  const hasOtherRows = button !== null && button.value !== 'refresh';
  if (hasOtherRows) replaceRows(button, drawn);
  updateVisibility(form);
  if (isFilledIn || hasOtherRows) markUnsaved(form);
  return 'done';
}

/** Takes what the server filled in, unless the field was changed meanwhile. True if an answer changed. */
function copyValues(form: HTMLFormElement, fresh: HTMLFormElement, sent: URLSearchParams): boolean {
  const selector = `input:is([type=text], [type=date], [name=_version]), textarea, select, ${questionnaireMarker} > input`;
  const values = new Map([...fresh.querySelectorAll<Control>(selector)].map((one) => [one.name, one.value]));
  let isChanged = false;
  for (const control of form.querySelectorAll<Control>(selector)) {
    const value = values.get(control.name);
    if (value === undefined || control.value !== sent.get(control.name)) continue;
    if (value.trim() === control.value.trim()) continue;
    control.value = value;
    isChanged ||= control.type !== 'hidden';
  }
  return isChanged;
}

function replaceRows(button: HTMLButtonElement, drawn: Document): void {
  const item = button.closest('[data-item]');
  const fresh = item && drawn.getElementById(item.id);
  if (!item || !fresh) return;
  // The fields stay, with what was typed while the server was answering.
  const kept = new Map([...item.querySelectorAll('input, select, textarea')].map((one) => [one.id, one]));
  item.replaceWith(fresh);
  for (const control of fresh.querySelectorAll('input[id], select[id], textarea[id]')) {
    const own = kept.get(control.id);
    for (const name of ['aria-invalid', 'aria-describedby']) copyAttribute(name, control, own);
    if (own) control.replaceWith(own);
  }
  const adders = [...fresh.querySelectorAll<HTMLButtonElement>('button[value^="add "]')];
  const place = button.value.replace(/^\w+/, 'add');
  const adder = adders.find((one) => `${place} `.startsWith(`${one.value} `));
  const rows = (adder?.closest('fieldset') ?? fresh).querySelectorAll('[data-row]');
  const added =
    button.value === place && rows[rows.length - 1]?.querySelector<Control>('input, select, textarea');
  (added || adder)?.focus();
}

function copyAttribute(name: string, from: Element, to: Element | undefined): void {
  const value = from.getAttribute(name);
  if (value === null) to?.removeAttribute(name);
  else to?.setAttribute(name, value);
}

/** A form that takes files is read in no other encoding. */
function multipart(fields: URLSearchParams): FormData {
  const body = new FormData();
  for (const [name, value] of fields) body.append(name, value);
  return body;
}
