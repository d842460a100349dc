import type { ComponentChildren, VNode } from 'preact';
import { MarksKey } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { json } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { JsonLd } from '#kit/ui/json-ld.tsx';
import { page } from '#kit/ui/page.tsx';
import { type ActorProfile, findActor } from '#register/actors/actors/actor.queries.ts';
import { isSupervised, kindText, summaryIn } from '#register/actors/actors/display.rules.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import {
  actorJson,
  attributionsOf,
  jsonLd,
  relationJson,
  siteJson,
  sourcesOf,
} from '#register/actors/actors/json.rules.ts';
import {
  sameSiren,
  type WithdrawalCause,
  whyWithdrawn,
  withdrawnAt,
} from '#register/actors/actors/lookup.queries.ts';
import { valueWords } from '#register/actors/actors/values.messages.ts';
import { CompanyFacts, hasFacts } from '#register/actors/company-facts/facts.component.tsx';
import type { Actor, ActorName } from '#register/actors/core/actor.rules.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { mergePermissions, registerPermissions } from '#register/actors/core/permissions.ts';
import { profileWords } from '#register/actors/core/profile.messages.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { MergeHistory, MergeNotice } from '#register/actors/duplicates/history.component.tsx';
import { mergeHistory } from '#register/actors/duplicates/merges.queries.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { ownFields, storedActors } from '#register/actors/fields/queries.ts';
import type { FactsByType } from '#register/actors/figures/data/fact.rules.ts';
import { headcountsInWords } from '#register/actors/figures/data/figures.rules.ts';
import { declaredStageKey, furthestStage, stageOf } from '#register/actors/figures/data/stage.rules.ts';
import { type FileFigure, figuresDocument } from '#register/actors/figures/export.rules.ts';
import {
  actorFigures,
  type FiguresOfIndicator,
  profileFigures,
} from '#register/actors/figures/figures.queries.ts';
import { actorSites } from '#register/actors/links/sites.queries.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import { logoPath } from '#register/actors/logos/rules.ts';
import { ActorUnitsSection, unitsJson } from '#register/actors/matching/units.component.tsx';
import { actorUnits } from '#register/actors/matching/units.queries.ts';
import { holdsTags, tagKey, tagLabel, tagsIn } from '#register/actors/model/tags.rules.ts';
import { publicPurchases } from '#register/actors/needs/purchase.queries.ts';
import { publicNeeds } from '#register/actors/needs/queries.ts';
import { correctionWords } from '#register/actors/updates/corrections.messages.ts';
import { activitiesOf, lastConfirmed } from '#register/actors/updates/review.queries.ts';
import { deletionNotice } from '#register/community/contacts/deleted.page.tsx';
import { memberBadges } from '#register/community/memberships/queries.ts';
import { takesRequests } from '#register/community/shortlist-links/companies.queries.ts';
import { ShortlistBar, withShortlist } from '#register/community/shortlist-links/links.component.tsx';
import { PublicNeeds } from '#register/for-companies/needs/list.component.tsx';
import { ownPagePath, ownSections } from '#register/for-companies/own-page/public.page.tsx';
import { teamOnlyNotice } from '#register/observatory/open-data/still-published.page.tsx';
import { actorInclusion } from '#register/observatory/settings/inclusion.queries.ts';
import { changeNotice } from '#register/team-table/table/history.page.tsx';
import { findUnit } from '#sirene/public.ts';
import { FieldsBlock } from '../panel/fields.page.tsx';
import { panelWords } from '../panel/messages.ts';
import { RecordNotice } from '../panel/notice.page.tsx';
import { findTeamRecord, teamBlocks } from '../panel/panel.page.tsx';
import type { HistorySource, TeamRecord } from '../panel/record.component.ts';
import { NetworkSection, OfficesSection, RoundsSection } from './highlights.component.tsx';
import { keyFigures } from './key-figures.rules.ts';
import { overviewWords } from './messages.ts';
import { CompanyCharts, ProfileOverview } from './overview.component.tsx';
import { PortfolioSection, readPortfolio } from './portfolio.component.tsx';
import {
  ActorFacts,
  ProfileActivities,
  ProfileFigures,
  ProfileLife,
  ProfileLinks,
  ProfileSites,
  WhyHere,
} from './sections.component.tsx';
import { visibleValues } from './values.page.tsx';

/** What the page of an actor tells besides its facts and links, and what this visitor may do there. */
async function wholeProfile(visit: Visit, { actor }: ActorProfile) {
  const { ctx, viewer } = visit;
  const { slug, siren } = actor;
  const unit = siren === null ? null : await findUnit(ctx, siren);
  return {
    unitHref: unit === null ? null : visit.href(`/repertoire/${siren}`),
    headSiret: unit?.establishments.find((one) => one.role === 'head')?.siret ?? null,
    units: found(await actorUnits(ctx, slug)),
    sites: await actorSites(ctx, slug),
    ...(await profileFigures(ctx, slug)),
    told: await visibleValues(ctx, viewer, slug),
    reasons: await actorInclusion(ctx, slug),
    sharing: await sameSiren(ctx, siren, slug),
    merges: await mergeHistory(ctx, slug),
    life: {
      confirmedOn: await lastConfirmed(ctx, slug),
      activities: siren === null ? [] : await activitiesOf(ctx, slug),
    },
    mayMerge: may(viewer, mergePermissions, 'actors.merge'),
  };
}

/** A profile as data; null is « non connu ». */
export async function profileJson(visit: Visit, { actor, relations }: ActorProfile) {
  const { ctx, lang } = visit;
  const { slug } = actor;
  const sites = await actorSites(ctx, slug);
  const figures = await actorFigures(ctx, slug);
  const sources = sourcesOf([actor], [...relations, ...sites]);
  return {
    attributions: attributionsOf(sources),
    sources,
    actor: actorJson(actor, territoryUrl(visit)),
    legalUnits: unitsJson(found(await actorUnits(ctx, slug)), lang),
    relations: relations.map(relationJson),
    sites: sites.map(siteJson),
    figures: figuresDocument(figures.flatMap((one) => filed(actor, one))),
  };
}

/** The figures of a profile, as files hold them. */
function filed({ slug, name }: ActorName, { indicator, years }: FiguresOfIndicator): FileFigure[] {
  return years.flatMap(({ figures, shownId }) =>
    figures.map((one) => ({ ...one, actor: { slug, name }, indicator, shown: one.id === shownId })),
  );
}

/** A section that a higher module adds to an actor's page, through `registerRoutes`; null where it has nothing to say. */
export type ProfileSection = (visit: Visit, actor: Actor) => Promise<ComponentChildren>;

/** What the modules above the register add to an actor's page. */
export interface ProfileAdditions {
  readonly sections: readonly ProfileSection[];
  readonly historySources: readonly HistorySource[];
}

/** GET /acteurs/:slug and /acteurs/:slug.json: one actor, its facts, its links, and where each was read. */
export async function showActor(visit: Visit, added: ProfileAdditions): Promise<Response> {
  const asked = visit.params['slug'] ?? '';
  const slug = asked.replace(/\.json$/, '');
  const listed = await findActor(visit.ctx, slug);
  const gone = listed === null ? await withdrawnAt(visit.ctx, slug) : null;
  if (gone !== null)
    return asked.endsWith('.json')
      ? json({ withdrawn: civilDay(gone) }, 410)
      : withdrawnPage(visit, gone, await whyWithdrawn(visit.ctx, slug));
  const profile = found(listed);
  if (asked.endsWith('.json')) return json(await profileJson(visit, profile));
  const record = await findTeamRecord(visit, { slug: profile.actor.slug });
  // The team works on this page, which may be about a team-only actor.
  return drawProfile(record ? visit : await withShortlist(visit), profile, record, added);
}

async function drawProfile(
  visit: Visit,
  profile: ActorProfile,
  record: TeamRecord | null,
  { sections, historySources }: ProfileAdditions,
): Promise<Response> {
  const { lang } = visit;
  const { actor, relations } = profile;
  const { slug } = actor;
  const whole = await wholeProfile(visit, profile);
  const { facts } = whole;
  const portfolio = await readPortfolio(visit, profile);
  const linked = relations.flatMap(({ from, to }) => [from.slug, to.slug]);
  const logos = await actorLogos(visit.ctx, [
    ...new Set([slug, ...linked, ...portfolio.actors.map((one) => one.slug)]),
  ]);
  const logo = logos.get(slug);
  const memberIn = (await memberBadges(visit.ctx, [slug])).get(slug);
  const ownPath = await ownPagePath(visit, slug);
  const added = await Promise.all(sections.map((section) => section(visit, actor)));
  const today = civilDay(visit.ctx.now());
  const figures = keyFigures(facts, whole.figures, today, lang);
  const needs = (await publicNeeds(visit.ctx, [slug], today)).get(slug) ?? [];
  const [stored] = await storedActors(visit.ctx, { slugs: [slug] });
  const logoUrl = logo && visit.site.publicUrl + logoPath(logo.sha256);
  return page(visit, {
    title: actor.name,
    description: summaryIn(actor, lang)?.text ?? kindText(actor, lang),
    crumbs: directoryCrumbs(lang),
    body: (
      <>
        <JsonLd data={{ ...jsonLd(actor, territoryUrl(visit), lang), logo: logoUrl }} />
        {record && (await teamNotices(visit, record))}
        <MergeNotice visit={visit} merges={whole.merges} />
        <div class="profile">
          <ProfileOverview
            visit={visit}
            actor={actor}
            logo={logo}
            figures={figures}
            memberIn={memberIn}
            purchase={(await publicPurchases(visit.ctx, [slug], today)).get(slug)}
            stage={furthestStage([stageOf(facts), stored?.values[declaredStageKey]])}
            record={record}
            takesRequests={record === null && (await takesRequests(visit.ctx, slug))}
            ownPath={ownPath}
          />
          {record && (await teamSection(visit, record, historySources))}
          <div class="profile-sections">
            <PublicNeeds needs={needs} lang={lang} />
            {added}
            {await ownSections(visit, slug, record !== null)}
            <RoundsSection visit={visit} slug={slug} facts={facts} today={today} />
            <OtherFacts visit={visit} slug={slug} facts={facts} />
            <OfficesSection visit={visit} facts={facts} sites={whole.sites} today={today} />
            {!record && (await publicColumns(visit, stored))}
            <NetworkSection visit={visit} slug={slug} relations={relations} logos={logos} />
            <PortfolioSection visit={visit} actor={actor} portfolio={portfolio} logos={logos} />
            {whole.mayMerge && <MergeHistory visit={visit} merges={whole.merges} undoes="yes" />}
          </div>
          <FigureDetails visit={visit} profile={profile} whole={whole} />
          <Provenance visit={visit} profile={profile} whole={whole} />
          <ProfileLife
            visit={visit}
            actor={actor}
            confirmedOn={whole.life.confirmedOn}
            isClaimable={!record?.isTeamOnly && ownPath === null}
          />
        </div>
        <ShortlistBar visit={visit} />
      </>
    ),
  });
}

async function teamNotices(visit: Visit, record: TeamRecord): Promise<VNode> {
  return (
    <>
      {await changeNotice(visit, { slug: record.slug })}
      {await deletionNotice(visit, record.slug)}
      <RecordNotice visit={visit} record={record} />
      {record.isTeamOnly && (await teamOnlyNotice(visit, record.id))}
    </>
  );
}

/** The panel's blocks, without the fields that the top of the page shows. */
async function teamSection(
  visit: Visit,
  record: TeamRecord,
  sources: readonly HistorySource[],
): Promise<VNode> {
  const shown = {
    title: panelWords.ownColumns[visit.lang],
    fields: record.fields.filter((field) => field.own),
  };
  const { details, history } = await teamBlocks({ visit, record, level: 'h2' }, shown, sources);
  return (
    <div class="profile-team">
      <div class="record">{details}</div>
      <div class="record">
        {history}
        <p class="record-details">{overviewWords.teamOnly[visit.lang]}</p>
      </div>
    </div>
  );
}

/** The values of the territory's public columns. Those that hold tags make one line. */
async function publicColumns(visit: Visit, actor: StoredActor | undefined): Promise<VNode | null> {
  const all = (await ownFields(visit.ctx)).filter((field) => field.public);
  if (!actor) return null;
  const tagged = all.filter(({ label, type }) => holdsTags(label.fr, type));
  const tags = tagsIn(tagged.map((field) => field.show(actor.values[field.key] ?? null, visit.lang)));
  const stored = { ...actor, values: { ...actor.values, [tagKey]: [...tags.values()].join(', ') || null } };
  const fields = [
    ownField({ key: tagKey, label: tagLabel, type: 'text', choices: [], public: true }),
    ...all.filter((field) => !tagged.includes(field)),
  ];
  const title = panelWords.ownColumns[visit.lang];
  return (
    <FieldsBlock visit={visit} title={title} level="h2" stored={stored} fields={fields} isEditable={false} />
  );
}

/** The company facts that neither the key figures nor another section show. */
function OtherFacts({
  visit,
  slug,
  facts,
}: {
  visit: Visit;
  slug: string;
  facts: FactsByType;
}): VNode | null {
  if ([facts.grant, facts.debt, facts.valuation, facts.exit].every((some) => some.length === 0)) return null;
  const others = { ...facts, round: [], turnover: [], headcount: [], [headcountsInWords]: [], office: [] };
  return <CompanyFacts visit={visit} facts={others} slug={slug} />;
}

/** Earlier years, definitions and sources of the key figures. */
function FigureDetails({
  visit,
  profile: { actor },
  whole: { facts, figures },
}: ProvenanceProps): VNode | null {
  const { lang } = visit;
  if (!hasFacts(facts) && figures.length === 0) return null;
  return (
    <details class="provenance">
      <summary>
        <strong>{overviewWords.figureDetails[lang]}</strong>{' '}
        <small>{overviewWords.figureDetailsHint[lang]}</small>
      </summary>
      <div class="stack">
        <CompanyCharts lang={lang} facts={facts} today={civilDay(visit.ctx.now())} />
        {hasFacts(facts) && (
          <p>
            <a href={visit.href(`/acteurs/${actor.slug}/faits`)}>{overviewWords.allFacts[lang]}</a>
          </p>
        )}
        <ProfileFigures visit={visit} slug={actor.slug} told={figures} facts={facts} />
      </div>
    </details>
  );
}

type ProvenanceProps = {
  visit: Visit;
  profile: ActorProfile;
  whole: Awaited<ReturnType<typeof wholeProfile>>;
};

/** Where each value and link was read, and the values that differ. */
function Provenance({ visit, profile: { actor, relations }, whole }: ProvenanceProps) {
  const { lang } = visit;
  return (
    <details class="provenance">
      <summary>
        <strong>{overviewWords.provenance[lang]}</strong> <small>{overviewWords.provenanceHint[lang]}</small>
      </summary>
      <div class="stack">
        <section class="stack" aria-labelledby="facts">
          <h2 id="facts">{profileWords.facts[lang]}</h2>
          <ActorFacts
            visit={visit}
            actor={actor}
            unitHref={whole.unitHref}
            told={whole.told}
            sharing={whole.sharing}
            supervised={isSupervised(actor, relations)}
            unitState={whole.units.state}
          />
          <p>
            <a href={visit.href(`/acteurs/${actor.slug}/valeurs`)}>{valueWords.all[lang]}</a>
          </p>
          <ProfileActivities visit={visit} activities={whole.life.activities} />
        </section>
        <ActorUnitsSection visit={visit} actor={actor} units={whole.units} />
        <ProfileLinks visit={visit} slug={actor.slug} relations={relations} />
        <ProfileSites visit={visit} sites={whole.sites} headSiret={whole.headSiret} />
        <WhyHere visit={visit} reasons={whole.reasons} />
        {!whole.mayMerge && <MergeHistory visit={visit} merges={whole.merges} undoes="no" />}
        <p>
          <a href={visit.href(`/acteurs/${actor.slug}.json`)}>{profileWords.data[lang]}</a>
        </p>
        <details>
          <summary>{profileWords.marks[lang]}</summary>
          <MarksKey visit={visit} isProof />
        </details>
      </div>
    </details>
  );
}

/** The address of a profile that left the list goes on answering, and says nothing more of it. */
function withdrawnPage(visit: Visit, at: Date, why: WithdrawalCause): Response {
  const { lang } = visit;
  const w = inLang(valueWords, lang);
  const sentences = {
    archived: editWords.archivedNotice,
    'asked to leave': correctionWords.leftOn,
    'list undone': valueWords.withdrawnOn,
  };
  return page(visit, {
    title: w.withdrawn,
    status: 410,
    crumbs: directoryCrumbs(lang),
    body: (
      <div class="empty">
        <h1>{w.withdrawn}</h1>
        <p>{sentences[why][lang](formatDay(at, lang))}</p>
        {why === 'archived' && may(visit.viewer, registerPermissions, 'actor.edit') && (
          <p>
            <a href={visit.href('/territoire/archives')}>{editWords.archived[lang]}</a>
          </p>
        )}
        <p>
          <a class="button" data-kind="secondary" href={visit.href('/acteurs')}>
            {w.backToList}
          </a>
        </p>
      </div>
    ),
  });
}
