import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { BlockView } from '#kit/ui/block.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { fieldsInOrder, kindText, summaryIn } from '#register/actors/actors/display.rules.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { acronymOf } from '#register/actors/core/acronym.rules.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import { ClosedTag } from '#register/actors/core/closed-tag.component.tsx';
import { placeText } from '#register/actors/core/country.rules.ts';
import { websiteStanding } from '#register/actors/core/website.rules.ts';
import { type FactsByType, roundKinds } from '#register/actors/figures/data/fact.rules.ts';
import type { Stage } from '#register/actors/figures/data/stage.rules.ts';
import { Logo } from '#register/actors/logos/logo.component.tsx';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { addressOf, everyActor } from '#register/actors/model/filters.rules.ts';
import { type Purchase, purchaseText } from '#register/actors/needs/purchase.rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { ShortlistToggle } from '#register/community/shortlist-links/links.component.tsx';
import { withCompanies } from '#register/community/shortlist-links/rules.ts';
import { introductionWords } from '#register/for-companies/introductions/messages.ts';
import { requestPath } from '#register/for-companies/introductions/rules.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { hostOf } from '#register/for-companies/own-page/rules.ts';
import { RecordMenu } from '../panel/menu.component.tsx';
import type { TeamRecord } from '../panel/record.component.ts';
import { headlineTypes, yearTotals } from './company-figures.rules.ts';
import type { KeyFigure } from './key-figures.rules.ts';
import { overviewWords } from './messages.ts';
import { yearChart } from './year-chart.rules.ts';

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
    <div class="block-cards">
      {series.map(({ type, years }) => (
        <BlockView key={type} block={yearChart(type, years, lang)} lang={lang} isCard />
      ))}
    </div>
  );
}
