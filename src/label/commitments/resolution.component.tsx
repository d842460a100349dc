import type { VNode } from 'preact';
import type { PledgeResolution } from '#council/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { AreaLink } from '../core/area-link.component.tsx';
import type { DepositVote } from '../model/deposit-content.rules.ts';
import { resolutionWords as w } from './resolution.messages.ts';

export function resolutionName({ number, assembly, date }: DepositVote, lang: Lang): string {
  const name = number ? w.numbered[lang](number.text) : w.resolution[lang];
  return [name, assembly.name, date && formatPartialDate(date, lang)].filter(Boolean).join(', ');
}

/** What a version says of a commitment's vote. */
export function votesText(votes: readonly DepositVote[], lang: Lang): string {
  return votes.length === 0 ? w.awaited[lang] : votes.map((vote) => resolutionName(vote, lang)).join('. ');
}

interface Props {
  readonly visit: Visit;
  readonly resolution: PledgeResolution | undefined;
}

export function ResolutionLine({ visit, resolution }: Props): VNode | null {
  if (!resolution) return null;
  const { vote, isConfirmed } = resolution;
  return (
    <p>
      <AreaLink visit={visit} path={`/conseil/deliberations/${vote.slug}`}>
        {resolutionName(vote, visit.lang)}
      </AreaLink>{' '}
      {!isConfirmed && <small class="muted">{w.presumed[visit.lang]}</small>}
    </p>
  );
}

export function VotedBadge({ lang }: { readonly lang: Lang }): VNode {
  return (
    <span class="badge" data-tone="info">
      {w.voted[lang]}
    </span>
  );
}
