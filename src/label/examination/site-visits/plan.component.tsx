import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { CallContent } from '../../model/call-content.rules.ts';
import { type Attendee, type SiteVisitState, visitSides } from '../../model/site-visit.rules.ts';
import { sideNames, visitStates, visitWords } from './messages.ts';
import type { SiteVisit } from './queries.ts';

const tones = { planned: 'info', sent: 'warning', closed: 'success', cancelled: undefined } as const;

export function VisitBadge({ state, lang }: { state: SiteVisitState; lang: Lang }) {
  return (
    <span class="badge" data-tone={tones[state]}>
      {visitStates[state][lang]}
    </span>
  );
}

type VisitPlanFactsProps = {
  readonly visit: Visit;
  readonly site: SiteVisit;
  readonly call: CallContent;
  /** Null without any, or for a reader who has no use for them. */
  readonly names: string | null;
};

/** When, where, what will be looked at and with whom, by role. */
export function VisitPlanFacts({ visit, site, call, names }: VisitPlanFactsProps) {
  const { lang } = visit;
  const w = inLang(visitWords, lang);
  const { startsAt, places, criteria, attendees } = site.plan;
  return (
    <section aria-labelledby="plan">
      <h2 id="plan">{w.plan}</h2>
      <dl class="facts">
        <Fact term={w.when}>
          <time datetime={startsAt.toISOString()}>{formatInstant(startsAt, lang)}</time>
        </Fact>
        <Fact term={w.places}>
          <ol>
            {places.map((place, rank) => (
              <li key={String(rank)}>{place}</li>
            ))}
          </ol>
        </Fact>
        <Fact term={w.lookedAt}>
          <ul>
            {call.criteria
              .filter(({ key }) => criteria.includes(key))
              .map(({ key, name }) => (
                <li key={key}>
                  {key}. {name[lang]}
                </li>
              ))}
          </ul>
        </Fact>
        <AttendeeFacts lang={lang} attendees={attendees} />
        {names !== null && (
          <Fact term={w.names}>
            <TypedText text={names} />
          </Fact>
        )}
      </dl>
    </section>
  );
}

/** Who takes part, by side and by role. */
export function AttendeeFacts({ lang, attendees }: { lang: Lang; attendees: readonly Attendee[] }) {
  return (
    <>
      {visitSides
        .filter((side) => attendees.some((one) => one.side === side))
        .map((side) => (
          <Fact key={side} term={sideNames[side][lang]}>
            <ul>
              {attendees
                .filter((one) => one.side === side)
                .map(({ role }, rank) => (
                  <li key={String(rank)}>{role[lang]}</li>
                ))}
            </ul>
          </Fact>
        ))}
    </>
  );
}

type TeamVisitsProps = {
  readonly visit: Visit;
  readonly slug: string;
  readonly visits: readonly SiteVisit[];
};

/** What the team finds in its file of the visits it receives, with the last day to answer where a report waits. */
export function TeamVisits({ visit, slug, visits }: TeamVisitsProps) {
  if (visits.length === 0) return null;
  const { lang } = visit;
  const w = inLang(visitWords, lang);
  return (
    <section aria-labelledby="visits">
      <h2 id="visits">{w.yours}</h2>
      <ul class="stack" data-gap="small">
        {visits.map(({ id, state, plan, awaits }) => (
          <li key={id}>
            <a href={visit.href(`/candidatures/${slug}/dossier/visites/${id}`)}>
              {w.of(formatInstant(plan.startsAt, lang))}
            </a>{' '}
            <VisitBadge state={state} lang={lang} />{' '}
            {awaits !== null && w.replyUntil(formatPartialDate(awaits, lang))}
          </li>
        ))}
      </ul>
    </section>
  );
}
