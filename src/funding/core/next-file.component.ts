// « Save and go to the next », on the form of one file.
import { type Button, buttonsOf, type FormLook } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { selectionWords } from './messages.ts';

/** The form's own buttons, and one more if another file waits for the same step. */
export function withNextButton(
  { lang }: Visit,
  button: FormLook['button'],
  nextPath: string | null,
): Button[] {
  const next = {
    label: selectionWords.saveAndNext[lang],
    kind: 'secondary',
    name: 'then',
    value: 'next',
  } as const;
  return [...buttonsOf({ button }), ...(nextPath ? [next] : [])];
}

/** Where a saved form leads. */
export async function pathAfter(visit: Visit, nextPath: string | null, usual: string): Promise<string> {
  return nextPath && (await visit.form()).text('then') === 'next' ? nextPath : usual;
}
