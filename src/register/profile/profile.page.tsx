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
import { findUnit } from '#sirene/public.ts';
import { type ActorProfile, findActor } from '../actors/actor.queries.ts';
import { isSupervised, kindText, summaryIn } from '../actors/display.rules.ts';
import {
  actorJson,
  attributionsOf,
  jsonLd,
  relationJson,
  siteJson,
  sourcesOf,
} from '../actors/json.rules.ts';
import { sameSiren, type WithdrawalCause, whyWithdrawn, withdrawnAt } from '../actors/lookup.queries.ts';
import { valueWords } from '../actors/values.messages.ts';
import { actorValues } from '../actors/values.queries.ts';
import { CompanyFacts } from '../company-facts/facts.component.tsx';
import { factWords } from '../company-facts/messages.ts';
import type { Actor, ActorName } from '../core/actor.rules.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import {
  figurePermissions,
  linkPermissions,
  mergePermissions,
  registerPermissions,
} from '../core/permissions.ts';
import { profileWords } from '../core/profile.messages.ts';
import { territoryUrl } from '../core/territory.page.ts';
import { MergeHistory, MergeNotice } from '../duplicates/history.component.tsx';
import { mergeActWords } from '../duplicates/merge.messages.ts';
import { mergeHistory } from '../duplicates/merges.queries.ts';
import { editWords } from '../editing/messages.ts';
import { companyKinds } from '../figure-data/fact.rules.ts';
import { type FileFigure, figuresDocument } from '../figures/export.rules.ts';
import { actorFigures, type FiguresOfIndicator, profileFigures } from '../figures/figures.queries.ts';
import { actorSites } from '../links/sites.queries.ts';
import { logoWords } from '../logos/messages.ts';
import { actorLogos } from '../logos/queries.ts';
import { logoPath } from '../logos/rules.ts';
import { ActorUnitsSection, unitsJson } from '../matching/units.component.tsx';
import { actorUnits } from '../matching/units.queries.ts';
import { memberBadges } from '../memberships/queries.ts';
import { actorInclusion } from '../settings/inclusion.queries.ts';
import { changeNotice } from '../table/history.page.tsx';
import { correctionWords } from '../updates/corrections.messages.ts';
import { activitiesOf, lastConfirmed } from '../updates/review.queries.ts';
import { NetworkSection, OfficesSection, RoundsSection } from './highlights.component.tsx';
import { keyFigures } from './key-figures.rules.ts';
import { overviewWords } from './messages.ts';
import { CompanyCharts, ProfileOverview } from './overview.component.tsx';
import { ownValuesSection } from './own-values.component.tsx';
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
    told: await actorValues(ctx, slug),
    reasons: await actorInclusion(ctx, slug),
    sharing: await sameSiren(ctx, siren, slug),
    merges: await mergeHistory(ctx, slug),
    life: {
      confirmedOn: await lastConfirmed(ctx, slug),
      activities: siren === null ? [] : await activitiesOf(ctx, slug),
    },
    may: {
      keepLinks: may(viewer, linkPermissions, 'link.keep'),
      enterFigures: may(viewer, figurePermissions, 'figure.enter'),
      merge: may(viewer, mergePermissions, 'actors.merge'),
    },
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
    figures
      .filter((one) => one.code !== null)
      .map((one) => ({ ...one, actor: { slug, name }, indicator, shown: one.id === shownId })),
  );
}

/** A section that a higher module adds to an actor's page, through `registerRoutes`; null where it has nothing to say. */
export type ProfileSection = (visit: Visit, actor: Actor) => Promise<ComponentChildren>;

/** GET /acteurs/:slug and /acteurs/:slug.json: one actor, its facts, its links, and where each was read. */
export async function showActor(visit: Visit, sections: readonly ProfileSection[]): Promise<Response> {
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
  return drawProfile(visit, profile, sections);
}

async function drawProfile(
  visit: Visit,
  profile: ActorProfile,
  sections: readonly ProfileSection[],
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
  const ownValues = await ownValuesSection(visit, slug);
  const added = await Promise.all(sections.map((section) => section(visit, actor)));
  const mayEdit = may(visit.viewer, registerPermissions, 'actor.edit', visit.ctx.territory?.id);
  const notice = mayEdit && (await changeNotice(visit, { slug }));
  const today = civilDay(visit.ctx.now());
  const figures = keyFigures(facts, whole.figures, today, lang);
  const logoUrl = logo && visit.site.publicUrl + logoPath(logo.sha256);
  return page(visit, {
    title: actor.name,
    description: summaryIn(actor, lang)?.text ?? kindText(actor, lang),
    crumbs: directoryCrumbs(lang),
    body: (
      <>
        <JsonLd data={{ ...jsonLd(actor, territoryUrl(visit), lang), logo: logoUrl }} />
        {notice}
        <ProfileOverview
          visit={visit}
          actor={actor}
          logo={logo}
          figures={figures}
          memberIn={memberIn}
          isTeam={mayEdit}
        />
        {whole.may.merge && <TeamActions visit={visit} actor={actor} />}
        <MergeNotice visit={visit} merges={whole.merges} />
        <CompanyCharts lang={lang} facts={facts} today={today} />
        <div class="with-aside profile-body">
          <div class="profile-sections">
            <RoundsSection visit={visit} slug={slug} facts={facts} today={today} />
            <PortfolioSection visit={visit} actor={actor} portfolio={portfolio} logos={logos} />
            <OfficesSection visit={visit} facts={facts} sites={whole.sites} today={today} />
            {ownValues}
            {added}
            <ProfileFigures visit={visit} slug={slug} told={whole.figures} enters={whole.may.enterFigures} />
            <NetworkSection visit={visit} slug={slug} relations={relations} logos={logos} />
            <Provenance visit={visit} profile={profile} whole={whole} />
            <MergeHistory visit={visit} merges={whole.merges} undoes={whole.may.merge ? 'yes' : 'no'} />
          </div>
          <ProfileAside visit={visit} profile={profile} whole={whole} />
        </div>
      </>
    ),
  });
}

function ProfileAside({ visit, profile: { actor }, whole }: ProvenanceProps): VNode {
  const { lang } = visit;
  return (
    <aside class="profile-aside">
      <CompanyFacts visit={visit} facts={{ ...whole.facts, office: [] }} slug={actor.slug} />
      <div class="profile-about">
        <h2>{overviewWords.about[lang]}</h2>
        <ProfileLife visit={visit} actor={actor} confirmedOn={whole.life.confirmedOn} />
        <p>
          <a href={visit.href(`/acteurs/${actor.slug}.json`)}>{profileWords.data[lang]}</a>
        </p>
      </div>
    </aside>
  );
}

type ProvenanceProps = {
  visit: Visit;
  profile: ActorProfile;
  whole: Awaited<ReturnType<typeof wholeProfile>>;
};

/** Folded for visitors, open for the team, who work on these values. */
function Provenance({ visit, profile: { actor, relations }, whole }: ProvenanceProps) {
  const { lang } = visit;
  return (
    <details class="provenance" open={whole.may.merge}>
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
        <ProfileLinks visit={visit} slug={actor.slug} relations={relations} mayKeep={whole.may.keepLinks} />
        <ProfileSites
          visit={visit}
          slug={actor.slug}
          sites={whole.sites}
          headSiret={whole.headSiret}
          mayKeep={whole.may.keepLinks}
        />
        <WhyHere visit={visit} reasons={whole.reasons} />
        <details>
          <summary>{profileWords.marks[lang]}</summary>
          <MarksKey visit={visit} />
        </details>
      </div>
    </details>
  );
}

function TeamActions({ visit, actor: { slug, kind } }: { visit: Visit; actor: Actor }) {
  const { lang } = visit;
  return (
    <div class="page-actions">
      <a class="button" href={visit.href(`/acteurs/${slug}/modifier`)}>
        {editWords.edit[lang]}
      </a>
      <a class="button" data-kind="secondary" href={visit.href(`/acteurs/${slug}/logo`)}>
        {logoWords.change[lang]}
      </a>
      {companyKinds.includes(kind) && (
        <a class="button" data-kind="secondary" href={visit.href(`/acteurs/${slug}/faits/gestion`)}>
          {factWords.manage[lang]}
        </a>
      )}
      <a class="button" data-kind="secondary" href={visit.href(`/acteurs/${slug}/archiver`)}>
        {editWords.archive[lang]}
      </a>
      <a class="button" data-kind="secondary" href={visit.href(`/acteurs/${slug}/fusion`)}>
        {mergeActWords.mergeWith[lang]}
      </a>
    </div>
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
