import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { page } from '#kit/ui/page.tsx';
import { knownCandidature } from '../candidatures/access.page.ts';
import { publicCrumbs } from '../candidatures/navigation.component.tsx';
import { originWords } from '../core/origin.messages.ts';
import { publicStates } from '../model/support-window.rules.ts';
import { AlsoSupports, LetterSheet } from './letter.component.tsx';
import { letterWords } from './messages.ts';
import { type PublicLetter, publicLetters } from './queries.ts';

/**
 * The letters of a candidature as the public reads them: structure, capacity, date, fingerprint, and the text where its
 * signatory ticked « publier ». Never a name.
 */
export function LetterList({ visit, letters }: { visit: Visit; letters: readonly PublicLetter[] }) {
  const w = inLang(letterWords, visit.lang);
  if (letters.length === 0) return <p class="muted">{w.nonePublic}</p>;
  return (
    <ul class="pieces">
      {letters.map((letter) => (
        <li class="piece" key={letter.sha256}>
          <span class="piece-kind" aria-hidden="true">
            {w.letterKind}
          </span>
          <div class="piece-body">
            <p class="piece-name">{letter.structureName}</p>
            <p class="piece-meta">
              {letter.capacity},{' '}
              <time datetime={letter.signedAt.toISOString()}>{formatDay(letter.signedAt, visit.lang)}</time>
            </p>
            {letter.site && <p class="piece-meta">{originWords.signedOn[visit.lang](letter.site)}</p>}
            <Fingerprint lang={visit.lang} sha256={letter.sha256} />
            {letter.elsewhere.length > 0 && (
              <p>
                {w.alsoSupports} <AlsoSupports visit={visit} also={letter.elsewhere} />
              </p>
            )}
            {letter.text && (
              <details>
                <summary>{w.readText}</summary>
                <LetterSheet visit={visit} letter={{ ...letter, ...letter.text, signatoryName: null }} />
              </details>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

/** GET /candidatures/:slug/lettres: the letters of a candidature that was filed, as the public may read them. */
export const showPublicLetters: Screen = async (visit) => {
  const slug = visit.params['slug'] ?? '';
  const candidature = await knownCandidature(visit);
  // A draft's letters are its team's business until the file is deposited.
  const letters = publicStates.includes(candidature.state)
    ? await publicLetters(visit.ctx, candidature.id)
    : null;
  const w = inLang(letterWords, visit.lang);
  return page(visit, {
    title: w.title,
    crumbs: publicCrumbs(visit.lang, slug, candidature.title),
    heading: { kicker: candidature.title[visit.lang], lead: w.publicLead },
    body: <>{letters === null ? <p>{w.notYetPublic}</p> : <LetterList visit={visit} letters={letters} />}</>,
  });
};
