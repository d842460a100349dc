import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  Logo,
  Marked,
  MatchingNotes,
  NeedTags,
  PurchaseTag,
  ShortlistToggle,
  SourceLink,
} from '#register/parts.tsx';
import {
  closureWords,
  countryName,
  factText,
  factTypes,
  type Headline,
  headlineText,
  headlineTypes,
  type Purchase,
  placeText,
  sectorsOf,
  sourceName,
  summaryIn,
} from '#register/public.ts';
import { HandPick } from '../cohorts/members.component.tsx';
import { cohortWords } from '../cohorts/messages.ts';
import { showcaseWords } from './messages.ts';
import { type Champion, sheetPath, shortened } from './rules.ts';

interface CardProps {
  readonly visit: Visit;
  readonly champion: Champion;
  readonly purchase: Purchase | undefined;
  /** It was not in the previous cohort. */
  readonly isNew: boolean;
  /** It is in the directory that is being read, from which a shortlist is made. */
  readonly isInDirectory: boolean;
  /** The search whose words are marked. */
  readonly query: string;
  /** Links that other modules add. */
  readonly children?: ComponentChildren;
}

export function ChampionCard({
  visit,
  champion,
  purchase,
  isNew,
  isInDirectory,
  query,
  children,
}: CardProps): VNode {
  const { lang } = visit;
  const w = inLang(showcaseWords, lang);
  const { actor, name, logo, headlines, countries, archived, url } = champion;
  const known = headlineTypes.filter((type) => headlineText(headlines[type], lang).value !== null);
  const summary = summaryIn(actor, lang);
  const place = [
    placeText(actor, lang),
    actor.activeFrom && w.founded(actor.activeFrom.slice(0, 4)),
    actor.activeUntil && w.closed(actor.activeUntil.slice(0, 4)),
  ];
  return (
    <li class="champion">
      <div class="logo-row">
        <Logo name={name} logo={logo} />
        <div>
          <h3 data-state={champion.fictitious ? 'fictitious' : undefined}>
            {archived ? (
              name
            ) : (
              <a href={visit.href(url ?? `/acteurs/${actor.slug}`)}>
                <Marked text={name} query={query} />
              </a>
            )}
          </h3>
          <p class="card-meta">{place.filter(Boolean).join(' · ')}</p>
        </div>
      </div>
      <CardTags visit={visit} champion={champion} purchase={purchase} isNew={isNew} query={query} />
      {summary && (
        <p class="champion-pitch" lang={summary.lang === lang ? undefined : summary.lang}>
          <Marked
            text={query === '' ? shortened(summary.text, 180) : summary.text}
            query={query}
            isExcerpt={query !== ''}
          />
        </p>
      )}
      <NeedTags needs={champion.needs} lang={lang} />
      <MatchingNotes needs={champion.needs} query={query} lang={lang} />
      {countries.length > 0 && (
        <p class="card-meta">
          <strong>{w.abroad}</strong> · {countries.map((code) => countryName(code, lang)).join(', ')}
        </p>
      )}
      {known.length > 0 && (
        <dl class="champion-figures">
          {known.map((type) => (
            <CardFigure key={type} lang={lang} headline={headlines[type]} />
          ))}
        </dl>
      )}
      {isInDirectory && <ShortlistToggle visit={visit} slug={actor.slug} name={name} />}
      <div class="champion-links">
        {!archived && !url && (
          <a href={visit.href(sheetPath(actor.slug))} data-turbo="false">
            {w.sheet}
            <span class="visually-hidden">, {name}</span>
          </a>
        )}
        {!archived && !url && children}
        {champion.handPick && <HandPick lang={lang} name={name} {...champion.handPick} />}
        <CardSources lang={lang} champion={champion} />
      </div>
    </li>
  );
}

function CardTags({
  visit: { lang },
  champion,
  purchase,
  isNew,
  query,
}: Omit<CardProps, 'isInDirectory'>): VNode {
  const w = inLang(showcaseWords, lang);
  const { actor, archived } = champion;
  return (
    <ul class="tags">
      {archived && (
        <li class="tag" data-state="archived">
          {cohortWords.archived[lang]}
        </li>
      )}
      {champion.closed && (
        <li class="tag" data-state="closed">
          {closureWords.closed[lang]}
        </li>
      )}
      <PurchaseTag purchase={purchase} lang={lang} />
      {isNew && (
        <li class="tag" data-state="new">
          {w.isNew}
        </li>
      )}
      {champion.fictitious && <li class="visually-hidden">{w.fictitious}</li>}
      {sectorsOf(actor).map(({ code, name }) => (
        <li key={code} class="tag">
          <Marked text={name[lang]} query={query} />
        </li>
      ))}
    </ul>
  );
}

function CardFigure({ lang, headline }: { lang: Lang; headline: Headline }): VNode {
  const { label, value, growth, note } = headlineText(headline, lang);
  return (
    <div>
      <dt>
        {label} <small>{note}</small>
      </dt>
      <dd>
        {growth && (
          <span class="growth" data-state={(headline.growth ?? 0) > 0 ? 'up' : undefined}>
            {growth}
            <span class="visually-hidden"> {showcaseWords.yearOnYear[lang]},</span>
          </span>
        )}{' '}
        <strong>{value}</strong>
      </dd>
    </div>
  );
}

function CardSources({ lang, champion }: { lang: Lang; champion: Champion }): VNode | null {
  const facts = [...headlineTypes.flatMap((type) => champion.headlines[type].basis), ...champion.offices];
  const { stated } = champion.headlines.round;
  if (facts.length === 0 && !stated) return null;
  return (
    <details>
      <summary>
        {showcaseWords.sources[lang]}
        <span class="visually-hidden">, {champion.name}</span>
      </summary>
      <ul class="champion-sources">
        {stated && (
          <li>
            {showcaseWords.raisedToDate[lang]} —{' '}
            <SourceLink source={stated.source} title={sourceName(stated.source)}>
              {stated.source.publisher}
            </SourceLink>
            , {showcaseWords.readOn[lang](formatPartialDate(stated.readOn, lang))}
          </li>
        )}
        {facts.map((fact) => (
          <li key={fact.id}>
            {factTypes[fact.type][lang]}, {formatPartialDate(fact.date, lang)},{' '}
            {fact.country === null ? factText(fact, lang) : countryName(fact.country, lang)} —{' '}
            <SourceLink source={fact.source} title={sourceName(fact.source)}>
              {fact.source.publisher}
            </SourceLink>
            , {showcaseWords.readOn[lang](formatPartialDate(fact.readOn, lang))}
          </li>
        ))}
      </ul>
    </details>
  );
}
