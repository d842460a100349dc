import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { managedWords } from './messages.ts';

/** Asked of a selection that would give access to companies that have a manager. */
export function managedField(isAsked: boolean): FormField<'skip' | 'include'> {
  const { question, skip, include } = managedWords;
  return ask
    .choice(question, { skip, include }, { kind: 'radio' })
    .ifBlank(isAsked ? 'skip' : 'include')
    .askedIf(isAsked)
    .named('managed');
}
