import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { mailingRefusals, mailingWords } from '../mailing.messages.ts';
import type { MailingObstacle } from '../mailing.rules.ts';
import type { DoubtfulLink } from './checks.rules.ts';
import { historyWords, holdWords, linkWords, writingWords } from './messages.ts';
import type { Pace } from './pace.queries.ts';
import { draftPath, listPathOf, type StoredMailing } from './rules.ts';
import { mailingTitle } from './state.component.tsx';

export function LinksNotice({ lang, links }: { lang: Lang; links: readonly DoubtfulLink[] }): VNode | null {
  if (links.length === 0) return null;
  return (
    <Notice kind="warning" title={writingWords.links[lang]}>
      <ul class="list-recipients">
        {links.map(({ url, kind, title }) => (
          <li key={url}>
            {linkWords[kind][lang]} — {title && <bdi>{title}, </bdi>}
            {url}
          </li>
        ))}
      </ul>
    </Notice>
  );
}

export function HoldNotice({
  lang,
  mailing: { hold, content },
}: {
  lang: Lang;
  mailing: StoredMailing;
}): VNode {
  const lost = content?.hasLostLines && hold !== 'erasure';
  return (
    <>
      {hold && <Notice kind="warning" title={historyWords.heldTitle[lang]} text={holdWords[hold][lang]} />}
      {lost && <Notice kind="warning" title={historyWords.lostLines[lang]} text={holdWords.erasure[lang]} />}
    </>
  );
}

/** Why this mailing cannot be sent as it is, with the way to other recipients. */
export function ObstacleNotice(props: {
  visit: Visit;
  mailing: StoredMailing;
  obstacle: MailingObstacle | null;
}): VNode | null {
  const { visit, mailing, obstacle } = props;
  if (!obstacle) return null;
  return (
    <Notice kind="warning" text={mailingRefusals[obstacle][visit.lang]}>
      <p>
        <a href={visit.href(listPathOf(mailing))}>{writingWords.chooseAgain[visit.lang]}</a>
      </p>
    </Notice>
  );
}

/** Each link opens a draft with the selection in `query`. */
export function DraftLinks(props: {
  visit: Visit;
  query: string;
  drafts: readonly StoredMailing[];
}): VNode | null {
  const { visit, query, drafts } = props;
  if (drafts.length === 0) return null;
  return (
    <nav class="mail-templates" aria-labelledby="drafts">
      <h2 id="drafts">{writingWords.drafts[visit.lang]}</h2>
      <ul>
        {drafts.map((one) => (
          <li key={one.id}>
            <a href={visit.href(draftPath({ ...one, query }))}>{mailingTitle(one, visit.lang)}</a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** Above the form of a draft. `isOutdated`: a colleague has saved it since the form was opened, so their texts are shown. */
export function DraftNotice({
  lang,
  draft,
  isOutdated,
}: {
  lang: Lang;
  draft: StoredMailing;
  isOutdated: boolean;
}): VNode | null {
  const w = inLang(writingWords, lang);
  const { subject, content, author, savedAt, sendAt } = draft;
  if (isOutdated)
    return (
      <Notice
        kind="warning"
        title={w.theirVersion(author ?? mailingWords.formerColleague[lang], formatInstant(savedAt, lang))}
      >
        <TypedText
          text={[subject, content?.text, content?.otherSubject, content?.otherText]
            .filter(Boolean)
            .join('\n\n')}
        />
      </Notice>
    );
  if (draft.state === 'scheduled' && sendAt)
    return <Notice kind="info" text={w.isScheduled(formatInstant(sendAt, lang))} />;
  return null;
}

function duration(seconds: number, lang: Lang): string {
  const [unit, size] =
    seconds >= 172_800 ? ['day', 86_400] : seconds >= 7200 ? ['hour', 3600] : ['minute', 60];
  return Math.floor(seconds / size).toLocaleString(lang, { style: 'unit', unit, unitDisplay: 'long' });
}

export function limitsText(limits: Pace['limits'], lang: Lang): string {
  const w = inLang(writingWords, lang);
  const texts = (['perHour', 'perDay'] as const).flatMap((period) => {
    const limit = limits[period];
    return limit ? w[period](limit.toLocaleString(lang)) : [];
  });
  return texts.length > 0 ? w.limits(texts.join(', ')) : w.noLimit;
}

/** Below this, no provider's limit is likely to be reached. */
const fewMessages = 100;

/** How long `count` messages take to leave, and under which limits. */
export function sendingTime({ lang, site }: Visit, pace: Pace, count: number): string {
  if (site.mail !== 'smtp' || count === 0) return '';
  const w = inLang(writingWords, lang);
  const { seconds } = pace;
  if (seconds === null) return w.putOff;
  const why = limitsText(pace.limits, lang);
  if (seconds >= 60) return `${w.takes(duration(seconds, lang))} ${why}`;
  return count > fewMessages ? `${w.quick} ${why}` : w.quick;
}
