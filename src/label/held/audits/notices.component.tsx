import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Notice } from '../../examination/decisions/audit.queries.ts';
import { noticeWords } from './messages.ts';

type Props = {
  readonly visit: Visit;
  readonly notices: readonly Notice[];
  readonly today: string;
  readonly isForTeam?: boolean;
};

/** What a territory was told before a decision, each version with its answer; the last one first. */
export function Notices({ visit, notices, today, isForTeam = false }: Props) {
  const { lang } = visit;
  const w = inLang(noticeWords, lang);
  const replyBy = isForTeam ? w.replyBy : w.teamReplyBy;
  return (
    <div class="stack">
      {notices.toReversed().map((one, rank) => (
        <article class="panel" key={one.id}>
          <h3>
            {w[one.kind]}, {w.version(one.version)}
          </h3>
          <p class="muted">
            {w.told(formatDay(one.at, lang))}. {rank > 0 && `${w.replaced}.`}
          </p>
          <div class="prose" lang="fr">
            <TypedText text={one.said} />
          </div>
          {one.reply !== null ? (
            <>
              <h4>
                {w.reply}, {formatDay(one.reply.at, lang)}
              </h4>
              <div class="prose" lang="fr">
                <TypedText text={one.reply.said} />
              </div>
            </>
          ) : (
            <p>
              {today > one.replyBy ? w.noReply : rank === 0 && replyBy(formatPartialDate(one.replyBy, lang))}
            </p>
          )}
        </article>
      ))}
    </div>
  );
}
