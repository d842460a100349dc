import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { fieldsInOrder, kindText, summaryIn } from '../actors/display.rules.ts';
import { acronymOf } from '../core/acronym.rules.ts';
import type { Actor } from '../core/actor.rules.ts';
import { ClosedTag } from '../core/closed-tag.component.tsx';
import { placeText } from '../core/country.rules.ts';
import { websiteStanding } from '../core/website.rules.ts';
import { editWords } from '../editing/messages.ts';
import { type FactsByType, roundKinds } from '../figure-data/fact.rules.ts';
import type { Stage } from '../figure-data/stage.rules.ts';
import { introductionWords } from '../introductions/messages.ts';
import { requestPath } from '../introductions/rules.ts';
import { Logo } from '../logos/logo.component.tsx';
import type { StoredLogo } from '../logos/rules.ts';
import { memberWords } from '../memberships/messages.ts';
import { addressOf, everyActor } from '../model/filters.rules.ts';
import { type Purchase, purchaseText } from '../need-data/purchase.rules.ts';
import { ownPageWords } from '../own-page/messages.ts';
import { hostOf } from '../own-page/rules.ts';
import { RecordMenu } from '../panel/menu.component.tsx';
import type { TeamRecord } from '../panel/record.component.ts';
import { ShortlistToggle } from '../shortlist-links/links.component.tsx';
import { withCompanies } from '../shortlist-links/rules.ts';
import { headlineTypes, yearTotals } from './company-figures.rules.ts';
import type { KeyFigure } from './key-figures.rules.ts';
import { overviewWords } from './messages.ts';
import { YearChart } from './year-chart.component.tsx';

interface OverviewProps {
  readonly visit: Visit;
  readonly actor: Actor;
  readonly logo: StoredLogo | undefined;
  readonly figures: readonly KeyFigure[];
  /** The year on its member's badge. */
  readonly memberIn?: number | undefined;
  readonly stage: Stage | null;
  readonly purchase: Purchase | undefined;
  /** For the team, whose main button is « Modifier ». */
  readonly record: TeamRecord | null;
  /** It can be asked for an introduction. */
  readonly takesRequests: boolean;
  /** Where the reader edits this page, if it is their company's. */
  readonly ownPath: string | null;
}

/** The top of a profile. It shows only what is known. */
export function ProfileOverview({
  visit,
  actor,
  logo,
  figures,
  memberIn,
  stage,
  purchase,
  record,
  takesRequests,
  ownPath,
}: OverviewProps): VNode {
  const { lang } = visit;
  const summary = summaryIn(actor, lang);
  const acronym = actor.kind === 'academic' && acronymOf(actor.name, actor.otherNames);
  return (
    <header class="profile-head">
      <div class="profile-identity">
        <Logo name={actor.name} logo={logo} size="large" />
        <div>
          <p class="page-kicker">{kindText(actor, lang)}</p>
          <h1>{actor.name}</h1>
          {acronym && <p>{acronym}</p>}
          <ClosedTag visit={visit} of={actor} />
          {purchase && !purchase.isLinkOnly && (
            <span class="tag" data-state="bought">
              {purchaseText(purchase, lang)}
            </span>
          )}{' '}
          {memberIn && (
            <span class="tag" data-kind="member">
              {memberWords.badge[lang](memberIn)}
            </span>
          )}
          {summary !== null && (
            <p class="lead" lang={summary.lang === lang ? undefined : summary.lang}>
              {summary.text}
            </p>
          )}
          <Details visit={visit} actor={actor} stage={stage} />
        </div>
        <div class="profile-side no-print">
          {record && (
            <div class="record-actions">
              <a class="button" href={visit.href(`/acteurs/${actor.slug}/modifier`)}>
                {editWords.edit[lang]}
              </a>
              <RecordMenu visit={visit} actor={record} />
            </div>
          )}
          {ownPath && (
            <a class="button" href={visit.href(ownPath)}>
              {ownPageWords.edit[lang]}
            </a>
          )}
          <ContactLinks visit={visit} actor={actor} takesRequests={takesRequests && ownPath === null} />
        </div>
      </div>
      <FigureRow
        label={overviewWords.keyFigures[lang]}
        figures={figures.map(({ source, note, ...figure }) => ({
          ...figure,
          note: `${note}, source`,
          href: visit.href(`/acteurs/${actor.slug}${source}`),
        }))}
      />
    </header>
  );
}

function ContactLinks({
  visit,
  actor,
  takesRequests,
}: Pick<OverviewProps, 'visit' | 'actor' | 'takesRequests'>): VNode {
  const { website, slug } = actor;
  return (
    <p class="profile-contact">
      {takesRequests && (
        <a class="button" href={visit.href(withCompanies(requestPath, [slug]))} rel="nofollow">
          {introductionWords.ask[visit.lang]}
        </a>
      )}
      <ShortlistToggle visit={visit} slug={slug} name={actor.name} />
      {website !== null && websiteStanding(website) === 'linked' && (
        <a class="button" data-kind="secondary" href={website} rel="external" referrerpolicy="origin">
          {hostOf(website)}
        </a>
      )}
    </p>
  );
}

function Details({ visit, actor, stage }: Pick<OverviewProps, 'visit' | 'actor' | 'stage'>): VNode {
  const w = inLang(overviewWords, visit.lang);
  const { activeFrom, activeUntil, website } = actor;
  const place = placeText(actor, visit.lang);
  const fields = fieldsInOrder(actor);
  return (
    <>
      <ul class="profile-details">
        {place !== null && <li>{place}</li>}
        {activeFrom !== null && <li>{w.since(activeFrom.slice(0, 4))}</li>}
        {stage !== null && <li>{roundKinds[stage][visit.lang]}</li>}
        {activeUntil !== null && <li>{w.until(activeUntil.slice(0, 4))}</li>}
        {website !== null && websiteStanding(website) === 'unchecked' && <li>{hostOf(website)}</li>}
        <li>
          {/* The browser, unlike Turbo, opens the folded section that holds the target. */}
          <a href="#facts" data-turbo="false">
            {w.sources}
          </a>
        </li>
      </ul>
      {fields.length > 0 && (
        <ul class="tags">
          {fields.map(({ code, name }) => (
            <li key={code}>
              <a
                class="tag"
                href={visit.href(addressOf('/acteurs', { filters: { ...everyActor, domain: [code] } }))}
              >
                {name[visit.lang]}
              </a>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

/** The series of a company that have at least two known years. The page of its facts gives them as tables. */
export function CompanyCharts({
  lang,
  facts,
  today,
}: {
  lang: Lang;
  facts: FactsByType;
  today: string;
}): VNode | null {
  const series = headlineTypes
    .map((type) => ({ type, years: yearTotals([facts], type, today) }))
    .filter(({ years }) => years.filter((one) => one.total !== null).length > 1);
  if (series.length === 0) return null;
  return (
    <div class="year-charts">
      {series.map(({ type, years }) => (
        <div key={type}>
          <YearChart lang={lang} type={type} years={years} />
        </div>
      ))}
    </div>
  );
}
