import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { mailingWords } from '../mailing.messages.ts';
import type { DoubtfulLink } from './checks.rules.ts';
import { historyWords, holdWords, linkWords, writingWords } from './messages.ts';
import type { StoredMailing } from './rules.ts';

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
  mailing: { hold },
}: {
  lang: Lang;
  mailing: StoredMailing;
}): VNode | null {
  return hold && <Notice kind="warning" title={historyWords.heldTitle[lang]} text={holdWords[hold][lang]} />;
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
  return <HoldNotice lang={lang} mailing={draft} />;
}

function duration(seconds: number, lang: Lang): string {
  const [unit, size] =
    seconds >= 172_800 ? ['day', 86_400] : seconds >= 7200 ? ['hour', 3600] : ['minute', 60];
  return Math.floor(seconds / size).toLocaleString(lang, { style: 'unit', unit, unitDisplay: 'long' });
}

/** Below this, no provider's limit is likely to be reached. */
const fewMessages = 100;

/** How long `count` messages take to leave, and under which limits. */
export function sendingTime({ ctx, lang, site }: Visit, seconds: number, count: number): string {
  if (site.mail !== 'smtp' || count === 0) return '';
  const w = inLang(writingWords, lang);
  const limits = (['perHour', 'perDay'] as const).flatMap((period) => {
    const limit = ctx.hosting?.mailLimits?.[period];
    return limit ? w[period](limit.toLocaleString(lang)) : [];
  });
  const why = limits.length > 0 ? w.limits(limits.join(', ')) : w.noLimit;
  if (seconds >= 60) return `${w.takes(duration(seconds, lang))} ${why}`;
  return count > fewMessages ? `${w.quick} ${why}` : w.quick;
}
