// Keeps an older page of a draft from replacing the choices that were stored since it was drawn.
import { sha256 } from '../base/ids.ts';
import { canonicalJson } from '../formats/canonical-json.ts';
import type { Form } from '../http/form.ts';
import type { Choices } from './target.ts';

/** The hash of the stored choices when the form was drawn. A program need not send it. */
const basedOnField = 'choicesSeen';

function choicesHash(choices: Choices | null): string {
  return sha256(canonicalJson(JSON.parse(JSON.stringify(choices)))).slice(0, 16);
}

/** The form's hidden field. */
export function choicesSeen(stored: Choices | null): Record<string, string> {
  return { [basedOnField]: choicesHash(stored) };
}

export function undoesOtherChoices(sent: Form, stored: Choices | null, wanted: Choices): boolean {
  const hash = choicesHash(stored);
  return !['', hash].includes(sent.text(basedOnField)) && choicesHash(wanted) !== hash;
}
