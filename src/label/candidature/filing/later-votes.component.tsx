import type { VNode } from 'preact';
import { voteChangesSince } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { AreaLink } from '../../core/area-link.component.tsx';
import { laterVoteWords } from './later-votes.messages.ts';

/** Beside a filed version: the council votes that were added, corrected or withdrawn after it, each with its day. */
export async function laterVotes(visit: Visit, candidatureId: string, filedAt: Date): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const changes = await voteChangesSince(ctx, `label/candidature/${candidatureId}`, filedAt);
  if (changes.length === 0) return null;
  const w = inLang(laterVoteWords, lang);
  return (
    <section class="stack" aria-labelledby="later-votes">
      <h2 id="later-votes">{w.title}</h2>
      <p>{w.lead}</p>
      <ul>
        {changes.map(({ change, vote, at }) => (
          <li key={vote.id}>
            {[vote.assembly.name, vote.date && formatPartialDate(vote.date, lang)].filter(Boolean).join(', ')}
            <br />
            {change === 'withdrawn' ? (
              vote.title[lang]
            ) : (
              <AreaLink visit={visit} path={`/conseil/deliberations/${vote.slug}`}>
                {vote.title[lang]}
              </AreaLink>
            )}{' '}
            – {vote.wording[lang]}
            <br />
            <strong>{w[change](formatDay(at, lang))}</strong>
          </li>
        ))}
      </ul>
    </section>
  );
}
