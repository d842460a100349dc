// Makes up another answer for each field of a form, and compares two drawings of it.
import type { HTMLElement } from 'node-html-parser';
import { fieldsOf } from './page-forms.ts';

export type Edit = readonly [name: string, values: readonly string[]];

export function nameOf(control: HTMLElement): string {
  return control.getAttribute('name') ?? '';
}

export function controlsOf(form: HTMLElement): HTMLElement[] {
  return form
    .querySelectorAll('input[name],textarea[name],select[name]')
    .filter((one) => !/hidden|file|password/.test(one.getAttribute('type') ?? ''));
}

export function changedFields(before: HTMLElement, after: HTMLElement): string[] {
  const [one, other] = [fieldsOf(before), fieldsOf(after)];
  const shared = new Set(controlsOf(after).map(nameOf));
  return [...new Set(controlsOf(before).map(nameOf))].filter(
    (name) => shared.has(name) && one.getAll(name).join() !== other.getAll(name).join(),
  );
}

function otherText(control: HTMLElement, text: string): string | null {
  const type = control.getAttribute('type');
  if (type === 'email') return `autre.${text || 'personne@exemple.invalid'}`;
  if (type === 'url' || /^https?:/.test(text)) return `${text || 'https://exemple.invalid'}/autre`;
  if (/^\d{4}-\d\d-\d\d$/.test(text))
    return new Date(Date.parse(text) - 86_400_000).toISOString().slice(0, 10);
  if (/^\d[\d\s,.:]*$/.test(text)) return text.replace(/\d(?=\D*$)/, (last) => (last === '1' ? '30' : '1'));
  if (type === 'date' || type === 'time') return null;
  return control.hasAttribute('inputmode') ? '2' : `${text} bis`.trim();
}

/** Another answer for each field, blank ones included. */
export function editsOf(form: HTMLElement): Edit[] {
  const drawn = fieldsOf(form);
  return [...Map.groupBy(controlsOf(form), nameOf)].flatMap(([name, controls]): Edit[] => {
    const [control] = controls as [HTMLElement];
    const held = drawn.getAll(name);
    const type = control.getAttribute('type');
    if (type === 'checkbox') {
      const value = control.getAttribute('value') ?? '';
      return [[name, held.includes(value) ? held.filter((one) => one !== value) : [...held, value]]];
    }
    const options = control.tagName === 'SELECT' ? control.querySelectorAll('option') : controls;
    const other =
      control.tagName === 'SELECT' || type === 'radio'
        ? options.map((one) => one.getAttribute('value')).find((one) => one && !held.includes(one))
        : otherText(control, held[0] ?? '');
    return other ? [[name, [other]]] : [];
  });
}
