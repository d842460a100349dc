import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { page } from '#kit/ui/page.tsx';
import { originWords } from '../../core/origin.messages.ts';
import { publicStates } from '../../model/support-window.rules.ts';
import { knownCandidature } from '../candidatures/access.page.ts';
import { publicCrumbs } from '../candidatures/navigation.component.tsx';
import { AlsoSupports, LetterSheet } from './letter.component.tsx';
import { letterWords } from './messages.ts';
import { lettersToPrint } from './pairs/queries.ts';
import type { SignedLetter } from './queries.ts';
import { alsoSupported, readSupporters } from './supporters/queries.ts';

/** Its capacity, date and checksum, and its text if its signatory published it. Never their name. */
function PublicLetter({ visit, letter }: { visit: Visit; letter: SignedLetter }): VNode {
  return (
    <>
      <p class="piece-meta">
        {letter.capacity},{' '}
        <time datetime={letter.signedAt.toISOString()}>{formatDay(letter.signedAt, visit.lang)}</time>
      </p>
      {letter.origin && <p class="piece-meta">{originWords.signedOn[visit.lang](letter.origin.site)}</p>}
      <Fingerprint lang={visit.lang} sha256={letter.sha256} />
      {letter.publication === 'published' && (
        <details>
          <summary>{letterWords.readText[visit.lang]}</summary>
          <LetterSheet
            visit={visit}
            letter={{ ...letter, signatoryName: null, origin: undefined, fileSha256: undefined }}
          />
        </details>
      )}
    </>
  );
}

async function supporterList(visit: Visit, candidatureId: string): Promise<VNode> {
  const w = inLang(letterWords, visit.lang);
  const { count, named } = await readSupporters(visit.ctx, candidatureId);
  if (count === 0) return <p class="muted">{w.nonePublic}</p>;
  const inForce = await lettersToPrint(visit.ctx, candidatureId);
  const elsewhere = await alsoSupported(
    visit.ctx,
    candidatureId,
    named.map((one) => one.structureName),
  );
  return (
    <>
      <p>{w.supportedBy(count, count - named.length)}</p>
      <ul class="pieces">
        {named.map(({ structureName, letters }) => (
          <li class="piece" key={structureName}>
            <span class="piece-kind" aria-hidden="true">
              {w.letterKind}
            </span>
            <div class="piece-body">
              <p class="piece-name">{structureName}</p>
              {inForce
                .filter((letter) => letters.some((one) => one.invitationId === letter.invitationId))
                .map((letter) => (
                  <PublicLetter key={letter.id} visit={visit} letter={letter} />
                ))}
              {elsewhere.has(structureName) && (
                <p>
                  {w.alsoSupports} <AlsoSupports visit={visit} also={elsewhere.get(structureName) ?? []} />
                </p>
              )}
            </div>
          </li>
        ))}
      </ul>
    </>
  );
}

/** GET /candidatures/:slug/lettres: the letters of a candidature that was filed, as the public may read them. */
export const showPublicLetters: Screen = async (visit) => {
  const slug = visit.params['slug'] ?? '';
  const candidature = await knownCandidature(visit);
  // A draft's letters are its team's business until the file is deposited.
  const letters = publicStates.includes(candidature.state)
    ? await supporterList(visit, candidature.id)
    : null;
  const w = inLang(letterWords, visit.lang);
  return page(visit, {
    title: w.title,
    crumbs: publicCrumbs(visit.lang, slug, candidature.title),
    heading: { kicker: candidature.title[visit.lang], lead: w.publicLead },
    body: letters ?? <p>{w.notYetPublic}</p>,
  });
};
