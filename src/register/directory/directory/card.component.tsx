import type { VNode } from 'preact';
import { inLang, type Lang, untranslated } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import type { Visit } from '#kit/http/visit.ts';
import { fieldsInOrder, kindOf, legalFormName, summaryIn } from '#register/actors/actors/display.rules.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import { closureText } from '#register/actors/core/closed-tag.component.tsx';
import { placeText } from '#register/actors/core/country.rules.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { type FactsByType, roundKinds } from '#register/actors/figures/data/fact.rules.ts';
import { factText } from '#register/actors/figures/data/fact-text.rules.ts';
import type { Stage } from '#register/actors/figures/data/stage.rules.ts';
import { statedNote } from '#register/actors/figures/data/stated-total.rules.ts';
import { latestOf } from '#register/actors/figures/data/summary.rules.ts';
import { Logo } from '#register/actors/logos/logo.component.tsx';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import type { Need } from '#register/actors/needs/need.rules.ts';
import { NeedTags, PurchaseTag } from '#register/actors/needs/tags.component.tsx';
import { Marked, MatchingNotes } from '#register/actors/search/matches.component.tsx';
import { memberWords } from '#register/community/memberships/messages.ts';
import { ShortlistToggle } from '#register/community/shortlist-links/links.component.tsx';
import type { CardMarks } from './marks.rules.ts';

interface CardProps {
  readonly visit: Visit;
  readonly actor: Actor;
  readonly logo: StoredLogo | undefined;
  /** The code of its legal form, where another one of the page bears the same name; undefined elsewhere. */
  readonly namesake?: string | null | undefined;
  /** Public ones only. */
  readonly facts?: FactsByType | undefined;
  readonly needs?: readonly Need[] | undefined;
  readonly stage?: Stage | undefined;
  /** The year on its member's badge. */
  readonly memberIn?: number | undefined;
  readonly marks?: CardMarks | undefined;
  /** Where to ask for an introduction, if it takes requests. */
  readonly introduction?: string | undefined;
  /** The search whose words are marked. */
  readonly query?: string;
}

/** An actor in the list, without what is unknown. The whole card is its link; the profile has the rest, and the sources. */
export function ActorCard(props: CardProps): VNode {
  const { visit, actor, logo, namesake, facts, needs, stage, memberIn, marks, query = '' } = props;
  const { lang } = visit;
  const { introduction } = props;
  const summary = summaryIn(actor, lang);
  const closure = closureText(visit, actor);
  const cohort = marks?.cohorts?.get(actor.slug);
  const about = [
    kindOf(actor).name[lang],
    placeText(actor, lang),
    namesake !== undefined && legalFormName(namesake)[lang],
  ];
  return (
    <li class="card actor-card" data-towns={actor.communeCode ?? ''} data-introduction={introduction}>
      <Logo name={actor.name} logo={logo} />
      <div>
        <div class="actor-name">
          <h3 class="card-title">
            <a href={visit.href(`/acteurs/${actor.slug}`)}>
              <Marked text={actor.name} query={query} />
            </a>
          </h3>
          <ul class="tags">
            {closure && (
              <li class="tag" data-state="closed">
                {closure}
              </li>
            )}
            <PurchaseTag purchase={marks?.purchases.get(actor.slug)} lang={lang} />
            {cohort && (
              <li class="tag" data-state="champion" title={cohort[lang]}>
                Champion
                <span class="visually-hidden" lang={untranslated(cohort, lang)}>
                  {` · ${cohort[lang]}`}
                </span>
              </li>
            )}
            {memberIn && (
              <li class="tag" data-kind="member">
                {memberWords.badge[lang](memberIn)}
              </li>
            )}
          </ul>
        </div>
        {summary !== null && (
          <p class="actor-pitch" lang={summary.lang === lang ? undefined : summary.lang}>
            <Marked text={summary.text} query={query} isExcerpt />
          </p>
        )}
        <p class="actor-facts">
          <span class="card-meta" data-namesake={namesake === undefined ? undefined : ''}>
            <Marked text={about.filter(Boolean).join(' · ')} query={query} />
          </span>{' '}
          {stage && <span data-state="stage">{roundKinds[stage][lang]}</span>}{' '}
          {fieldsInOrder(actor).map(({ code, name }) => (
            <span key={code} data-sector>
              <Marked text={name[lang]} query={query} />{' '}
            </span>
          ))}
        </p>
        <NeedTags needs={needs} lang={lang} />
        <MatchingNotes needs={needs} query={query} lang={lang} />
      </div>
      {facts && <CardFigures lang={lang} facts={facts} />}
      <ShortlistToggle visit={visit} slug={actor.slug} name={actor.name} />
    </li>
  );
}

type FiguresProps = { readonly lang: Lang; readonly facts: FactsByType };

function CardFigures({ lang, facts }: FiguresProps): VNode | null {
  const w = inLang(listWords, lang);
  const { headcount, raised } = latestOf(facts);
  const people = headcount?.bracket?.high ?? headcount?.number ?? null;
  if (raised.euroCents === null && people === null) return null;
  return (
    <p class="actor-figures">
      {raised.euroCents !== null && (
        <span>
          <strong>
            {!raised.isComplete && '≥\u00a0'}
            {formatShortAmount(raised.euroCents, lang)}
          </strong>{' '}
          {w.raisedAfter}
          {raised.stated && ` (${statedNote(raised, lang)})`}
        </span>
      )}{' '}
      {headcount && people !== null && (
        <span>
          <strong>{factText(headcount, lang)}</strong> {w.peopleIn(people, headcount.date)}
        </span>
      )}
    </p>
  );
}
