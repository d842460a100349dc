import type { Visit } from '#kit/http/visit.ts';
import { personName } from '#people/public.ts';
import { acceptedUnconfirmed } from '../offers/queries.ts';
import { fileWords } from './messages.ts';

interface Added {
  readonly invitationId: string;
  readonly version: number;
  readonly addedBy?: string | null;
}

/** Says of each of these letters which team member added or accepted it. Null for one that its signatory confirmed. */
export async function addedByTexts(
  { ctx, lang }: Visit,
  candidatureId: string,
  letters: readonly Added[],
): Promise<(letter: Added) => string | null> {
  const people = letters.flatMap((one) => one.addedBy ?? []);
  if (people.length === 0) return () => null;
  const names = await personName(ctx, people);
  const accepted = await acceptedUnconfirmed(ctx, candidatureId);
  return ({ invitationId, version, addedBy }) => {
    const words = version === 1 && accepted.has(invitationId) ? fileWords.acceptedBy : fileWords.addedBy;
    return addedBy ? words[lang](names.get(addedBy) ?? null) : null;
  };
}
