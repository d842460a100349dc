import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Day } from '../core/day.component.tsx';
import { originWords } from '../core/origin.messages.ts';
import { type LetterContent, type LetterPromise, letterParagraphs } from './letter.rules.ts';
import type { AlsoSupported } from './queries.ts';
import { letterSigningWords } from './signing.messages.ts';

type Props = { readonly visit: Visit; readonly also: readonly AlsoSupported[] };

/** The other candidatures that a structure supports, by name. */
export function AlsoSupports({ visit, also }: Props) {
  return (
    <>
      {also.map((one, rank) => (
        <>
          {rank > 0 && ', '}
          <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[visit.lang]}</a>
        </>
      ))}
    </>
  );
}

/** What a letter promises: nature, words, amount, term; what is not known says so. Nothing when nothing is promised. */
export function LetterPromiseFacts({ visit, promise }: { visit: Visit; promise: LetterPromise | null }) {
  if (promise === null) return null;
  const w = inLang(letterSigningWords, visit.lang);
  return (
    <dl class="facts">
      <Fact term={w.promised}>
        {w[promise.kind]}
        {w.colon} {promise.wording}
      </Fact>
      <Fact term={w.amount}>
        {promise.amountCents === null ? (
          <span class="unknown">{formatAmount(null, visit.lang)}</span>
        ) : (
          formatAmount(promise.amountCents, visit.lang)
        )}
      </Fact>
      <Fact term={w.dueShort}>
        <Day visit={visit} date={promise.due} />
      </Fact>
    </dl>
  );
}

/** A letter as it reads on paper: before its signature when `signedAt` is null. */
export type LetterOnPaper = Pick<
  LetterContent,
  'structureName' | 'capacity' | 'body' | 'promise' | 'lang' | 'origin'
> & {
  /** Null once erased, and where the public reads: the name is not published. */
  readonly signatoryName: string | null;
  readonly signedAt: Date | null;
};

/** The sheet: structure and date above, text in the letter's own language, promise, signature. */
export function LetterSheet({ visit, letter }: { visit: Visit; letter: LetterOnPaper }) {
  const { signedAt } = letter;
  return (
    <article class="letter">
      <header class="letter-head">
        <p>
          <strong>{letter.structureName}</strong>
        </p>
        {signedAt && (
          <p>
            <time datetime={signedAt.toISOString()}>{formatDay(signedAt, visit.lang)}</time>
          </p>
        )}
      </header>
      <div class="prose" lang={letter.lang === visit.lang ? undefined : letter.lang}>
        {letterParagraphs(letter.body).map((paragraph, rank) => (
          // Paragraphs have no other identity than their place, and never move.
          <p key={String(rank)}>
            {paragraph.split('\n').map((line, at) => (
              <>
                {at > 0 && <br />}
                {line}
              </>
            ))}
          </p>
        ))}
      </div>
      <LetterPromiseFacts visit={visit} promise={letter.promise} />
      <footer class="letter-sign">
        {letter.signatoryName !== null && <p>{letter.signatoryName}</p>}
        <p>{letter.capacity}</p>
        {letter.origin && <p class="muted">{originWords.signedOn[visit.lang](letter.origin.site)}</p>}
      </footer>
    </article>
  );
}

/** When a version was signed, and the fingerprint that proves it has not changed. */
export function LetterProof({ visit, letter }: { visit: Visit; letter: { signedAt: Date; sha256: string } }) {
  const w = inLang(letterSigningWords, visit.lang);
  return (
    <>
      <p>{w.signedOn(formatInstant(letter.signedAt, visit.lang))}</p>
      <p>
        {w.hash}
        {w.colon} <code class="hash">{letter.sha256}</code>
      </p>
    </>
  );
}
