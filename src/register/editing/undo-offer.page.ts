import { redirect } from '#kit/http/answers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withChange } from '../fields/change.rules.ts';

/** The hidden field by which a form asks for « Annuler » on the next page. */
export const offerUndo = { _undo: 'yes' } as const;

/** Released programs read the slug from the redirect, so it names the change only when the form asks for it. */
export async function afterChange(visit: Visit, path: string, changeId: string | null): Promise<Response> {
  return redirect(
    visit,
    (await visit.form()).text('_undo') === offerUndo._undo ? withChange(path, changeId) : path,
  );
}
