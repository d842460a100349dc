// Merges what a colleague saved meanwhile into a draft's fields.
import { mergeTexts } from '../formats/merge-texts.ts';
import { controlsOf, currentValue, isBox, markSaved, storedValue } from './unsaved.island.ts';

/** False, and nothing changes, if both changed the same lines of a field. */
export function mergeIntoForm(form: HTMLFormElement, theirs: Readonly<Record<string, string>>): boolean {
  // A refused form came back with what was typed, and does not know the text that this started from.
  if ('unsaved' in form.dataset) return false;
  const merges = controlsOf(form).map((control) => {
    const text = (theirs[control.name] ?? '').replaceAll('\r\n', '\n').trim();
    const stored = isBox(control) ? String(text.split('\n').includes(control.value)) : text;
    return { control, stored, merged: mergeTexts(storedValue(control), currentValue(control), stored) };
  });
  if (merges.some(({ merged }) => merged === null)) return false;
  markSaved(form, new Map(merges.map(({ control, stored }) => [control, stored])), []);
  for (const { control, merged } of merges) {
    if (merged === null || merged === currentValue(control)) continue;
    Object.assign(control, isBox(control) ? { checked: merged === 'true' } : { value: merged });
    control.dispatchEvent(new Event('input', { bubbles: true }));
  }
  return true;
}
