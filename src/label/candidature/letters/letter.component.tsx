import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { Day } from '../../core/day.component.tsx';
import { originWords } from '../../core/origin.messages.ts';
import { fileWords } from './files/messages.ts';
import { letterFile, shownBody } from './files/rules.ts';
import {
  type LetterContent,
  type LetterPromise,
  letterParagraphs,
  type StoredLetter,
} from './letter.rules.ts';
import { letterSigningWords } from './signing.messages.ts';
import type { AlsoSupported } from './supporters/queries.ts';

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
  'structureName' | 'capacity' | 'body' | 'promise' | 'lang' | 'origin' | 'fileSha256'
> & {
  /** Null once erased, and where the public reads: the name is not published. */
  readonly signatoryName: string | null;
  readonly signedAt: Date | null;
};

interface SheetProps {
  readonly visit: Visit;
  readonly letter: LetterOnPaper;
  /** The path below which this reader finds its PDF; the page's own by default. */
  readonly folder?: string;
}

/** The sheet: structure and date above, text in the letter's own language, promise, signature. */
export function LetterSheet({ visit, letter, folder = visit.path }: SheetProps) {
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
        {letterParagraphs(shownBody(letter)).map((paragraph, rank) => (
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
      {letter.fileSha256 && (
        <p>
          {letterFile(letter) ? (
            <a href={visit.href(`${folder}/lettre.pdf`)} download>
              {fileWords.download[visit.lang]}
            </a>
          ) : (
            fileWords[letter.signatoryName === null ? 'erased' : 'deleted'][visit.lang]
          )}
        </p>
      )}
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
export function LetterProof({ visit, letter }: { visit: Visit; letter: StoredLetter }) {
  const w = inLang(letterSigningWords, visit.lang);
  return (
    <>
      <p>
        {(letter.fileSha256 ? fileWords.addedOn[visit.lang] : w.signedOn)(
          formatInstant(letter.signedAt, visit.lang),
        )}
      </p>
      <p>
        {w.hash}
        {w.colon} <code class="hash">{letter.sha256}</code>
      </p>
    </>
  );
}

export function DataUse({ visit, isExternal }: { visit: Visit; isExternal: boolean }): VNode {
  const w = inLang(letterSigningWords, visit.lang);
  return (
    <Fold title={w.yourData} compact>
      <p>{isExternal ? w.dataExternal : w.dataNames}</p>
      {!isExternal && <p>{w.dataPublic}</p>}
      <p>{w.dataKept}</p>
    </Fold>
  );
}
