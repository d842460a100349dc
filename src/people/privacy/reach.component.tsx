import type { VNode } from 'preact';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import type { SignedDocument } from '#kit/context/declaration-shape.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { isUnsent, type StoredMailing } from '../outbox/mailings/rules.ts';
import { privacyWords } from './messages.ts';

interface ReachProps {
  readonly lang: Lang;
  readonly former: readonly string[];
  readonly doubtful: readonly string[];
  readonly searchPath: string;
}

/** The former addresses that an erasure covers, and those that it leaves. */
export function OtherAddresses({ lang, former, doubtful, searchPath }: ReachProps): VNode {
  const w = inLang(privacyWords, lang);
  return (
    <>
      {former.length > 0 && (
        <Notice kind="warning" title={w.formerAddresses}>
          <ul>
            {former.map((email) => (
              <li key={email}>{email}</li>
            ))}
          </ul>
        </Notice>
      )}
      {doubtful.length > 0 && (
        <Notice kind="info" title={w.doubtfulAddresses}>
          <ul>
            {doubtful.map((email) => (
              <li key={email}>
                <a href={addressIn(lang, `${searchPath}?q=${encodeURIComponent(email)}`)}>{email}</a>
              </li>
            ))}
          </ul>
          <p>{w.doubtfulAddressesHint}</p>
        </Notice>
      )}
    </>
  );
}

export function ErasedDocuments({
  lang,
  documents,
}: {
  lang: Lang;
  documents: readonly SignedDocument[];
}): VNode | null {
  const theirs = documents.filter((one) => one.isTheirs);
  if (theirs.length === 0) return null;
  return (
    <Notice kind="warning" title={privacyWords.documents[lang]}>
      <ul>
        {theirs.map(({ id, description }) => (
          <li key={id}>{description[lang]}</li>
        ))}
      </ul>
    </Notice>
  );
}

/** Only a territory's subjects are shown: another's could tell which application is meant. */
export function NamingMailings({
  lang,
  mailings,
}: {
  lang: Lang;
  mailings: readonly StoredMailing[];
}): VNode | null {
  const w = inLang(privacyWords, lang);
  if (mailings.length === 0) return null;
  return (
    <Notice kind="warning" title={w.mailings}>
      <ul>
        {mailings.map((one) => (
          <li key={one.id}>
            {[one.path.startsWith('/territoire/') && one.subject, formatInstant(one.savedAt, lang)]
              .filter(Boolean)
              .join(', ')}
            {'. '}
            {isUnsent(one) ? w.draftShortened : w.mailingStopped}
          </li>
        ))}
      </ul>
    </Notice>
  );
}
