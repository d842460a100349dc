import type { VNode } from 'preact';
import type { PledgeResolution } from '#council/public.ts';
import { targetText, type VotedTerms } from '#evidence/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { AreaLink } from '../../core/area-link.component.tsx';
import type { DepositVote } from '../../model/deposit-content.rules.ts';
import { resolutionWords as w } from './resolution.messages.ts';
import type { DossierCommitment, Reservation } from './status.queries.ts';

export function resolutionName({ number, assembly, date }: DepositVote, lang: Lang): string {
  const name = number ? w.numbered[lang](number.text) : w.resolution[lang];
  return [name, assembly.name, date && formatPartialDate(date, lang)].filter(Boolean).join(', ');
}

export function changeText(
  { wording, owner, kind, amountCents, due, target }: VotedTerms,
  lang: Lang,
): string {
  const terms = [
    wording[lang] ?? wording.fr,
    owner,
    amountCents === null ? w.noAmount[lang] : formatAmount(BigInt(amountCents), lang),
    kind === 'in_kind' && w.inKind[lang],
    due && formatPartialDate(due, lang),
    target && targetText(target, lang),
  ];
  return `${w.changed[lang]} ${w.votedTerms[lang]} ${terms.filter(Boolean).join(', ')}`;
}

export function isVoted(resolution: PledgeResolution | undefined): boolean {
  return resolution?.isConfirmed === true && !resolution.changedFrom;
}

function voteText(vote: DepositVote, lang: Lang): string {
  const name = resolutionName(vote, lang);
  return vote.changedFrom ? `${changeText(vote.changedFrom, lang)} (${name})` : name;
}

/** What a version says of a commitment's vote. */
export function votesText(votes: readonly DepositVote[], lang: Lang): string {
  return votes.length === 0 ? w.awaited[lang] : votes.map((vote) => voteText(vote, lang)).join('. ');
}

interface Props {
  readonly visit: Visit;
  readonly resolution: PledgeResolution | undefined;
}

export function ResolutionLine({ visit, resolution }: Props): VNode | null {
  if (!resolution) return null;
  const { vote, isConfirmed, changedFrom } = resolution;
  return (
    <p>
      {changedFrom && <strong>{changeText(changedFrom, visit.lang)}. </strong>}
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

export function reservationText(reservation: Reservation, lang: Lang): string {
  return w[reservation][lang];
}

/** Takes the place of the badge that says « Promis ». */
export function ReservationBadge({
  lang,
  reservation,
}: {
  readonly lang: Lang;
  readonly reservation: Reservation;
}): VNode {
  return (
    <span class="badge" data-tone="warning">
      {w[reservation === 'awaited' ? 'proposedBadge' : 'notVotedBadge'][lang]}
    </span>
  );
}

export function ReservationLine({
  lang,
  commitment,
}: {
  readonly lang: Lang;
  readonly commitment: DossierCommitment;
}): VNode | null {
  if (!commitment.reservation) return null;
  return (
    <p>
      <strong>{w[commitment.reservation][lang]}</strong>
    </p>
  );
}

/** For a box to tick. */
export function commitmentLabel({ wording, owner, reservation }: DossierCommitment, lang: Lang): string {
  const label = `${wording[lang] ?? wording.fr} (${owner})`;
  return reservation ? `${label}. ${w[reservation][lang]}` : label;
}
