import type { VNode } from 'preact';
import { CommitmentCard, Mark, meansFirst, ReportedFact, SourceLine, Worded } from '#evidence/parts.tsx';
import { pledgedAmount, targetText } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import {
  isVoted,
  ReservationBadge,
  ReservationLine,
  ResolutionLine,
  VotedBadge,
} from '../../candidature/commitments/resolution.component.tsx';
import type { Reservation } from '../../candidature/commitments/status.queries.ts';
import { filingWords } from '../../candidature/filing/messages.ts';
import { Day } from '../../core/day.component.tsx';
import { labelWords } from '../../core/messages.ts';
import { type CommitmentStanding, outcomes, type Slippage } from '../../model/commitment-standing.rules.ts';
import { type CommitmentFact, commitmentFacts } from './commitment-facts.rules.ts';
import { engagementWords, followUpWords, standingNames, standingTones } from './messages.ts';
import { hasFinding } from './progress.rules.ts';
import type { Followed } from './queries.ts';
import { sharingWords } from './sharing.messages.ts';

interface FollowedCardProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly followed: Followed;
  /** Where whoever writes the follow-up notes what came next; null for everybody else. */
  readonly notePath: string | null;
  /** Level of the heading in its page; 3 by default. */
  readonly level?: 2 | 3;
  /** On a public page, only the team sees this one. */
  readonly isTeamOnly?: boolean;
}

/** One commitment of a label: where it stands, how far it slipped from the first promise, what happened and what shows it. */
export function FollowedCard({ visit, slug, followed, notePath, level = 3, isTeamOnly }: FollowedCardProps) {
  const Heading = `h${level}` as const;
  const { lang } = visit;
  const w = inLang(followUpWords, lang);
  const { commitment, deliveries, slippage, resolutions } = followed;
  const facts = commitmentFacts(commitment, deliveries);
  const folder = commitment.publishedAt === null ? `/candidatures/${slug}/dossier` : '';
  return (
    <article class="panel" id={`engagement-${commitment.id}`}>
      <Heading>
        <a href={visit.href(`${folder}/engagements/${commitment.id}`)}>
          <Worded wording={commitment.wording} lang={lang} />
        </a>
      </Heading>
      <p class="row">
        <StandingOf visit={visit} standing={shownStanding(followed)} />{' '}
        {slippage !== null && !commitment.reservation && slipSaid(visit, slippage)}
        {isTeamOnly && <span class="badge">{w.unpublished}</span>}
      </p>
      <ReservationLine lang={lang} commitment={commitment} />
      {commitment.target && <p>{targetText(commitment.target, lang)}</p>}
      <CommitmentTerms visit={visit} followed={followed} />
      <ResolutionLine visit={visit} resolution={resolutions?.get(commitment.id)} />
      {facts.length === 0 ? (
        !commitment.reported && <p class="muted">{w.nothing}</p>
      ) : (
        <ol class="timeline">
          {facts.map((fact) => (
            <Happened key={fact.id} visit={visit} slug={slug} fact={fact} resolutions={resolutions} />
          ))}
        </ol>
      )}
      {notePath !== null && (
        <p class="no-print">
          <a href={visit.href(notePath)}>
            {w.note}
            <span class="visually-hidden">{w.noteOf(commitment.wording.fr)}</span>
          </a>
        </p>
      )}
    </article>
  );
}

function CommitmentTerms({ visit, followed }: Pick<FollowedCardProps, 'visit' | 'followed'>): VNode {
  const { lang } = visit;
  const w = inLang(followUpWords, lang);
  const { commitment, deliveries, standing } = followed;
  const hasAmount = commitment.kind === 'cash' || commitment.kind === 'in_kind';
  return (
    <dl class="facts">
      <Fact term={w.by}>{commitment.owner}</Fact>
      {hasAmount && (
        <Fact term={engagementWords.amount[lang]}>
          {formatAmount(pledgedAmount(commitment), lang)}
          {commitment.kind === 'in_kind' && ` (${filingWords.inKind[lang]})`}
        </Fact>
      )}
      <Fact term={w.firstDue}>
        {commitment.due === null && !commitment.dueWords ? (
          <Unknown text={w.dueUnknown} />
        ) : (
          <>
            <DayOrWords visit={visit} date={commitment.due} words={commitment.dueWords?.[lang]} />{' '}
            {commitment.dueMark !== null && <Mark visit={visit} mark={commitment.dueMark} />}
          </>
        )}
      </Fact>
      {commitment.now.due !== commitment.due && (
        <Fact term={w.nowDue}>
          <DayOrWords visit={visit} date={commitment.now.due} />
        </Fact>
      )}
      <ReportedFact lang={lang} reported={commitment.reported} recordedCents={commitment.now.amountCents} />
      {followed.officeFinding && (
        <Fact term={sharingWords.officeFinding[lang]}>
          <StandingOf visit={visit} standing={followed.officeFinding} />
        </Fact>
      )}
      {commitment.reported && (
        <Fact term={sharingWords.finding[lang]}>
          {hasFinding(commitment, deliveries) ? (
            <StandingOf visit={visit} standing={standing} />
          ) : (
            sharingWords.noFinding[lang]
          )}
        </Fact>
      )}
    </dl>
  );
}

type ShownStanding = CommitmentStanding | Reservation | 'voted';

/** On a page, a commitment that a resolution confirms is voted rather than announced or valued. Files keep the released standings. */
export function shownStanding({ commitment, standing, resolutions }: Followed): ShownStanding {
  if (commitment.reservation && !outcomes.some((one) => one === standing)) return commitment.reservation;
  const isPending = standing === 'announced' || standing === 'valued';
  return isPending && isVoted(resolutions?.get(commitment.id)) ? 'voted' : standing;
}

/** Where a commitment stands, as a badge. */
export function StandingOf({ visit, standing }: { visit: Visit; standing: ShownStanding }) {
  if (standing === 'voted') return <VotedBadge lang={visit.lang} />;
  if (standing === 'awaited' || standing === 'notVoted' || standing === 'rejected')
    return <ReservationBadge lang={visit.lang} reservation={standing} />;
  const name = standingNames[standing][visit.lang];
  return (
    <span class="badge" data-tone={standingTones[standing]}>
      {name.charAt(0).toUpperCase() + name.slice(1)}
    </span>
  );
}

function slipSaid(visit: Visit, { months, to }: Slippage): string | null {
  const w = inLang(followUpWords, visit.lang);
  if (to === 'kept') return w.slipKept(months);
  if (to === 'today') return w.slipToday(months);
  return months > 0 ? w.slipPlanned(months) : null;
}

function DayOrWords({
  visit,
  date,
  words,
}: {
  visit: Visit;
  date: PartialDate | null;
  words?: string | undefined;
}) {
  return words === undefined ? <Day visit={visit} date={date} /> : <span>{words}</span>;
}

function Happened({
  visit,
  slug,
  fact,
  resolutions,
}: {
  visit: Visit;
  slug: string;
  fact: CommitmentFact;
  resolutions: Followed['resolutions'];
}) {
  const { lang } = visit;
  const w = inLang(followUpWords, lang);
  const { piece = null, address = null } = fact.shownBy ?? {};
  return (
    <li class="moment" data-certainty={fact.at === null ? 'unknown' : 'exact'}>
      <p class="moment-date">
        <DayOrWords visit={visit} date={fact.at} />
      </p>
      <p>
        {fact.what !== 'note' && <strong>{w[fact.what]}. </strong>}
        {fact.amountCents !== null && `${formatAmount(fact.amountCents, lang)}. `}
        {fact.due !== null && `${formatPartialDate(fact.due, lang)}. `}
        <Worded wording={fact.said} lang={lang} />
      </p>
      <ResolutionLine visit={visit} resolution={resolutions?.get(fact.id)} />
      {fact.source !== null && (
        <p class="moment-note">
          <SourceLine visit={visit} source={fact.source} />{' '}
          {fact.mark !== null && <Mark visit={visit} mark={fact.mark} />}
        </p>
      )}
      {address !== null && (
        <p class="moment-note">
          <a href={address.url} rel="external">
            {new URL(address.url).host}
          </a>
          , {w.seenOn(formatPartialDate(address.seenOn, lang))}
        </p>
      )}
      {piece !== null && (
        <p class="moment-note">
          <a
            href={visit.href(`/candidatures/${slug}/suivi/preuves/${piece.id}`)}
            download={piece.filename}
            data-turbo="false"
          >
            {piece.filename}
          </a>
        </p>
      )}
    </li>
  );
}

type PublicCommitmentsProps = { readonly visit: Visit; readonly published: readonly Followed[] };

/** The commitments of a candidature that are everybody's; those of a draft are not shown, nor counted. */
export function PublicCommitments({ visit, published }: PublicCommitmentsProps) {
  const w = inLang(labelWords, visit.lang);
  return (
    <section aria-labelledby="commitments">
      <h2 id="commitments">{w.commitments}</h2>
      {published.length === 0 && <p>{w.commitmentsNone}</p>}
      <div class="columns">
        {published
          .toSorted((a, b) => meansFirst(a.commitment, b.commitment))
          .map((one) => (
            <CommitmentCard
              key={one.commitment.id}
              visit={visit}
              commitment={one.commitment}
              brief
              badge={<StandingOf visit={visit} standing={shownStanding(one)} />}
            >
              <ResolutionLine visit={visit} resolution={one.resolutions?.get(one.commitment.id)} />
            </CommitmentCard>
          ))}
      </div>
    </section>
  );
}
