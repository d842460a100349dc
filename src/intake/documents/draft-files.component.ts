// The files that come with a draft's whole form, from a browser without scripts.
import type { FormField } from '#kit/fields/form-field.ts';
import type { Filling } from '#kit/questionnaire/filling.ts';
import { type ChosenFiles, chosenFilesField } from '#kit/questionnaire/form-fields.ts';
import { filesMax } from './rules.ts';

/** `attached` are the files that the draft has already; `pressed` is the key of the question whose button sent the form. */
export function draftFilesField(
  filling: Filling,
  attached: readonly unknown[],
  pressed: string | null,
): FormField<ChosenFiles> {
  return chosenFilesField(filling, pressed).check((chosen) => {
    const count = [...chosen.values()].flat().length;
    return count > 0 && attached.length + count > filesMax && 'TOO_MANY_FILES';
  });
}
