import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson, SignedDocument } from '#kit/context/declaration-shape.ts';
import { type NamedLetter, reachedLetters, reachedOffers } from './erasure.queries.ts';
import { erasureWords as w } from './messages.ts';

function describe(letter: NamedLetter, isTheirs: boolean, notes: readonly Said[]): SignedDocument {
  const { id, organisation, candidature, name, email } = letter;
  const signatory = email === null ? name : `${name} (${email})`;
  const text = (lang: Lang): string =>
    [
      w.letter[lang]({ organisation, candidature: candidature[lang], signatory }),
      ...notes.map((note) => note[lang]),
    ].join(' ');
  return { id, email, isTheirs, description: { fr: text('fr'), en: text('en') } };
}

/** The letters and offers that the erasure page lists. */
export async function findSignedLetters(ctx: Ctx, person: ErasedPerson): Promise<SignedDocument[]> {
  const letters = (await reachedLetters(ctx, person)).map((one) =>
    describe(one, one.isTheirs, [one.isFiled ? w.filed : w.unfiled, one.hasFile ? w.pdf : w.typed]),
  );
  const offers = (await reachedOffers(ctx, person)).map((one) => describe(one, true, [w.offer]));
  return [...letters, ...offers];
}
