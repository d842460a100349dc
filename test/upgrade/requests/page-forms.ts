// The forms of a page, and answers to try in them. It must also run in every release's checkout.
import { type HTMLElement, parse } from 'node-html-parser';
import type { Entry } from './recording.ts';

/** A form with one of its buttons. */
export interface PageForm {
  readonly isPost: boolean;
  readonly path: string;
  /** What a browser would send if nothing were typed. */
  readonly fields: readonly Entry[];
  readonly hidden: readonly string[];
  readonly isUpload: boolean;
  /** The button's value, or else the form's `act`. */
  readonly variant: string;
}

const controls = 'input[name], select[name], textarea[name]';

export function formsOn(root: HTMLElement, page: string): PageForm[] {
  const buttons = root.querySelectorAll('main button').filter((one) => {
    return (one.getAttribute('type') ?? 'submit') === 'submit' && !one.hasAttribute('disabled');
  });
  const fieldsOf = new Map<HTMLElement, HTMLElement[]>();
  return buttons.flatMap((button): PageForm[] => {
    const id = button.getAttribute('form');
    const form = id ? root.getElementById(id) : button.closest('form');
    if (!form) return [];
    const own =
      fieldsOf.get(form) ?? form.querySelectorAll(controls).filter((one) => !one.hasAttribute('disabled'));
    fieldsOf.set(form, own);
    const fields = own.flatMap((one) => heldBy(one).map((value): Entry => [nameOf(one), value]));
    const pressed: Entry[] = nameOf(button) ? [[nameOf(button), button.getAttribute('value') ?? '']] : [];
    const [name = '', value = ''] = pressed[0] ?? fields.find(([field]) => field === 'act') ?? [];
    const action = button.getAttribute('formaction') ?? form.getAttribute('action');
    return [
      {
        isPost: /post/i.test(button.getAttribute('formmethod') ?? form.getAttribute('method') ?? ''),
        path: addressFrom(action ?? '', page),
        fields: [...fields, ...pressed],
        hidden: own.filter((one) => one.getAttribute('type') === 'hidden').map(nameOf),
        isUpload: form.getAttribute('enctype') === 'multipart/form-data',
        // Without the id or the number of a row.
        variant:
          name &&
          `${name}=${/^[a-z_-]+(?![\da-f-]{8})/i.exec(value)?.[0] ?? ''}`.replace(/[\da-f-]{36}|\d+/g, ''),
      },
    ];
  });
}

/** Empty for another site's. */
export function addressFrom(link: string, page: string): string {
  const url = URL.canParse(link, 'http://localhost:3000') && new URL(link, `http://localhost:3000${page}`);
  return url && url.host === 'localhost:3000' ? url.pathname + url.search : '';
}

function nameOf(control: HTMLElement): string {
  return control.getAttribute('name') ?? '';
}

function isBox(control: HTMLElement): boolean {
  return ['checkbox', 'radio'].includes(control.getAttribute('type') ?? '');
}

function heldBy(control: HTMLElement): string[] {
  if (control.getAttribute('type') === 'file') return [];
  if (isBox(control)) return control.hasAttribute('checked') ? [control.getAttribute('value') ?? 'on'] : [];
  if (control.tagName === 'TEXTAREA') return [control.text.replace(/^\n/, '')];
  if (control.tagName !== 'SELECT') return [control.getAttribute('value') ?? ''];
  const options = control.querySelectorAll('option');
  const chosen = options.find((one) => one.hasAttribute('selected')) ?? options[0];
  return [chosen?.getAttribute('value') ?? chosen?.text ?? ''];
}

/** By field that a page refuses: the answers to try, or null for a file. */
export function answersToTry(refused: string, today: string): Map<string, string[] | null> {
  const answers = new Map<string, string[] | null>();
  for (const marked of parse(refused).querySelectorAll('[aria-invalid=true], fieldset[data-state=error]'))
    for (const control of nameOf(marked) ? [marked] : marked.querySelectorAll(controls)) {
      const own = answersFor(control, today);
      answers.set(nameOf(control), own && [...(answers.get(nameOf(control)) ?? []), ...own]);
    }
  return answers;
}

function answersFor(control: HTMLElement, today: string): string[] | null {
  const [type, name] = [control.getAttribute('type'), nameOf(control)];
  const later = new Date(Date.parse(today) + 60 * 86_400_000).toISOString().slice(0, 10);
  const text = 'Texte fictif, saisi pour un essai';
  if (type === 'file') return null;
  if (isBox(control)) return [control.getAttribute('value') ?? 'on'];
  if (control.tagName === 'SELECT')
    return control.querySelectorAll('option').flatMap((one) => one.getAttribute('value') || []);
  if (type === 'email' || /mail/i.test(name)) return ['essai@exemple.invalid'];
  if (type === 'url' || /url|link|website/i.test(name)) return ['https://exemple.invalid/essai'];
  if (type === 'time' || /hour|time/i.test(name)) return ['10:00', '18:00'];
  if (type === 'datetime-local') return [`${later}T10:00`, `${today}T08:00`];
  if (type === 'date' || /day|date|On$|since|until/.test(name)) return [today, later, '30'];
  if (/iban/i.test(name)) return ['FR7630006000011234567890189'];
  if (/year/i.test(name)) return [today.slice(0, 4), '2020'];
  if (type === 'number' || control.hasAttribute('inputmode')) return ['1', '100', '10000'];
  return [text, '1', today, 'essai'];
}
