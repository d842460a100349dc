import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { erasedKinds, keptKinds, type NameGround, nameGrounds } from '#kit/context/declaration-shape.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { keptReasons, kindNames, nameGroundWords } from './kinds.messages.ts';
import { privacyWords, retentionWords } from './messages.ts';
import {
  contactRetentionYears,
  followedSearchRetention,
  introductionRetention,
  type Retention,
  undoDays,
} from './retention.rules.ts';

export function RetentionNotice({ lang, retention }: { lang: Lang; retention: Retention }): VNode {
  const w = inLang(retentionWords, lang);
  const { mailDays, withdrawnFileDays, countedFrom } = retention;
  return (
    <section class="prose" aria-labelledby="conservation">
      <h2 id="conservation">{w.title}</h2>
      <ul>
        <li>
          <strong>{w.mail}.</strong> {mailDays === null ? w.mailUnlimited : w.mailKept(mailDays)}
        </li>
        <li>
          <strong>{w.files}.</strong>{' '}
          {withdrawnFileDays === null ? w.filesUnlimited : w.filesKept(withdrawnFileDays)}
        </li>
        <li>
          <strong>{w.calls}.</strong>{' '}
          {retention.callDays === null ? w.filesUnlimited : w.callsKept(retention.callDays)}
        </li>
        <li>
          <strong>{w.contacts}.</strong> {w.contactsKept(contactRetentionYears)}
        </li>
        <li>
          <strong>{w.members}.</strong> {w.membersKept(contactRetentionYears)}
        </li>
        <li>
          <strong>{w.surveys}.</strong> {w.surveysKept(contactRetentionYears, undoDays)}
        </li>
        <li>
          <strong>{w.introductions}.</strong>{' '}
          {w.introductionsKept(introductionRetention.months, introductionRetention.unconfirmedDays)}
        </li>
        <li>
          <strong>{w.followedSearches}.</strong>{' '}
          {w.followedSearchesKept(followedSearchRetention.months, followedSearchRetention.unconfirmedDays)}
        </li>
        <li>
          <strong>{w.history}.</strong> {w.historyKept(undoDays)}
        </li>
        {retention.fixed?.map(({ about, days }) => (
          <li key={about.en}>
            <strong>{about[lang]}.</strong> {w.daysKept(days)}
          </li>
        ))}
        <li>
          <strong>{w.photos}.</strong> {w.photosKept}
        </li>
      </ul>
      {countedFrom && <p>{w.countedFrom(formatDay(countedFrom, lang))}</p>}
    </section>
  );
}

/** What an erasure removes and keeps, with the law. `grounds`: why one person's name stays; without it, every case is listed. */
export function ErasureNotice({ lang, grounds }: { lang: Lang; grounds?: readonly NameGround[] }): VNode {
  const w = inLang(privacyWords, lang);
  const cases = (
    <ul>
      {(grounds ?? nameGrounds).map((ground) => (
        <li key={ground}>{nameGroundWords[ground][lang]}</li>
      ))}
    </ul>
  );
  return (
    <>
      {grounds && grounds.length > 0 && (
        <Notice kind="warning" title={w.nameKept}>
          {cases}
        </Notice>
      )}
      <section class="prose" aria-labelledby="efface">
        <h2 id="efface">{w.erasedTitle}</h2>
        <ul>
          {erasedKinds.map((kind) => (
            <li key={kind}>
              {kind === 'account' && grounds?.length ? w.accountEmail : kindNames[kind][lang]}
            </li>
          ))}
          <li>{w.mailCancelled}</li>
        </ul>
      </section>
      <section class="prose" aria-labelledby="conserve">
        <h2 id="conserve">{w.keptTitle}</h2>
        <p>{w.keptLead}</p>
        <ul>
          {keptKinds.map((kind) => (
            <li key={kind}>
              <strong>{kindNames[kind][lang]}.</strong> {keptReasons[kind][lang]}
            </li>
          ))}
        </ul>
        {!grounds && <p>{w.nameKeptCases}</p>}
        {!grounds && cases}
      </section>
    </>
  );
}

/** What the program adds to the privacy page, whatever its editors wrote. */
export function PrivacyNotice({ lang, retention }: { lang: Lang; retention: Retention }): VNode {
  return (
    <>
      <RetentionNotice lang={lang} retention={retention} />
      <ErasureNotice lang={lang} />
    </>
  );
}
