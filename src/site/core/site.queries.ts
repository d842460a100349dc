import { type RawBuilder, sql } from 'kysely';
import { agendaTopic, territoriesWithAgenda } from '#events/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { createPinnedCache } from '#kit/cache/cache.ts';
import { type Area, isRoleOffered, offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { predates } from '#kit/context/releases.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { isTestCopy } from '#kit/context/site-mode.ts';
import type { Mandate } from '#kit/context/viewer.ts';
import { frameWords } from '#kit/http/messages.ts';
import { defaultIdentity, type NavLink, type SiteFrame, type Visit } from '#kit/http/visit.ts';
import { withViewer } from '#kit/http/with-mandate.ts';
import type { Live } from '#kit/live/live.ts';
import { callsTopic, publicCallOwners } from '#outreach/public.ts';
import { listOrganisations, mainOrganisation, ownSites } from '#people/public.ts';
import { joinPath, subscribePath, subscribeTopic, territoriesTakingSubscribers } from '#register/public.ts';
import { reportsTopic, territoriesWithReports } from '#reports/public.ts';
import { type Identity, socialLinks } from './identity.rules.ts';
import { accessibilityLevel, type LegalSettings } from './legal.rules.ts';
import {
  footerPages,
  leftOutOfMenu,
  type MenuEntry,
  ownPagePath,
  type Placement,
  proofPages,
  sectionsOf,
} from './menu.rules.ts';
import { arranged, type MenuName, type OfferedEntry, renamed, shownEntries } from './menu-choices.rules.ts';
import { paletteOf } from './palette.rules.ts';
import { type Activity, areasOffOf, type SiteSettings, settingsTopic } from './settings.rules.ts';
import { loadTimeZone, storedSettings } from './stored-settings.queries.ts';
import type { SiteTables } from './tables.ts';

type ShownIdentity = Identity & { readonly palette?: Readonly<Record<string, string>> };

/** A published page of the team's that the menu or the footer links to. */
interface LinkedPage {
  readonly id: string;
  readonly territoryId: string | null;
  readonly address: string;
  readonly placement: Placement;
  readonly title: Said;
}

/** What every request needs to know of the instance. */
export interface SiteState extends SiteSettings {
  /** False until the set-up or the settings form has been sent. */
  readonly configured: boolean;
  readonly isCopy: boolean;
  readonly legal: LegalSettings;
  /** It ran release 0.9 or an earlier one. */
  readonly isUpgraded: boolean;
  readonly areasOff: readonly Area[];
  readonly territories: readonly (Scope & { readonly name: string })[];
  /** The territory whose site is served at `/`; none when the instance runs only a programme or a council. */
  readonly root: Scope | undefined;
  /** The territories that keep their directory on their own site, with its address once it is confirmed. */
  readonly ownSites: ReadonlyMap<string, string | null>;
  readonly councilId: string | undefined;
  /** The main council while the council is off: committees may still meet under the same roles. */
  readonly stoppedCouncilId: string | undefined;
  /** The territories that have a public event. */
  readonly agendas: ReadonlySet<string>;
  /** Those that a person can join. */
  readonly takingSubscribers: ReadonlySet<string>;
  /** Those that have a published annual report. */
  readonly reports: ReadonlySet<string>;
  /** Those whose site has a call that gives a place; an instance without a territory is under ''. */
  readonly calls: ReadonlySet<string>;
  /** Those of every site, in their order. */
  readonly linkedPages: readonly LinkedPage[];
  /** By territory; the instance's own is under null. */
  readonly identities: ReadonlyMap<string | null, ShownIdentity>;
}

const cacheOf = memoize((_live: Live) => createPinnedCache<SiteState>(1));

/** Read once, then again after a change of the settings, an identity, a team's page, an organisation, an event, a report or a call. */
export async function siteState(ctx: Pick<Ctx, 'db' | 'live' | 'territory'>): Promise<SiteState> {
  const { live, territory } = ctx;
  const version = Math.max(
    live.version(settingsTopic),
    live.version('people/organisations'),
    live.version(agendaTopic),
    live.version(reportsTopic),
    live.version(callsTopic),
    live.version(subscribeTopic),
  );
  const cache = cacheOf(live);
  const read = (): Promise<SiteState> => cache.get('', String(version), () => readState(ctx));
  const state = await read();
  if (!territory || state.territories.some((one) => one.id === territory.id)) return state;
  cache.delete('');
  return read();
}

async function readLinkedPages({ db }: Pick<Ctx, 'db'>): Promise<LinkedPage[]> {
  const { rows } = await sql<LinkedPage>`
    select id, territory_id as "territoryId", address, placement,
      (select jsonb_build_object('fr', title_fr, 'en', title_en) from site.post_version
        where post_id = post.id order by number desc limit 1) as title
    from site.post
    where placement in ('menu', 'footer') and id not in (select post_id from site.post_withdrawal)
    order by sort_order, id`.execute(db);
  return rows;
}

async function readLegalAndAge({ db }: Pick<Ctx, 'db'>): Promise<Pick<SiteState, 'legal' | 'isUpgraded'>> {
  const { rows } = await sql<{ legal: LegalSettings | null; isUpgraded: boolean }>`
    select jsonb_object_agg(name, content) as legal, ${predates('2300')} as "isUpgraded" from site.legal_setting`.execute(
    db,
  );
  return { legal: rows[0]?.legal ?? {}, isUpgraded: rows[0]?.isUpgraded ?? false };
}

async function readState(ctx: Pick<Ctx, 'db'>): Promise<SiteState> {
  const [settings, organisations, main, council, identities, agendas, reports, callOwners, linkedPages] =
    await Promise.all([
      storedSettings(ctx),
      listOrganisations(ctx),
      mainOrganisation(ctx, 'territory'),
      mainOrganisation(ctx, 'council'),
      ctx.db.withTables<SiteTables>().selectFrom('site.identity').selectAll().execute(),
      territoriesWithAgenda(ctx),
      territoriesWithReports(ctx),
      publicCallOwners(ctx),
      readLinkedPages(ctx),
    ]);
  const inUse: Activity[] = organisations.flatMap(({ id, kind }) => {
    if (kind === 'council') return id === council?.id ? ['council'] : [];
    return ['territory', 'instance', 'other'].includes(kind) ? [] : ['programme'];
  });
  const areasOff = areasOffOf(settings, inUse);
  const root = main && settings.runs.includes('territory') ? main : undefined;
  return {
    ...settings,
    isCopy: await isTestCopy(ctx),
    ...(await readLegalAndAge(ctx)),
    areasOff,
    stoppedCouncilId: areasOff.includes('council') ? council?.id : undefined,
    agendas,
    takingSubscribers: await territoriesTakingSubscribers(ctx),
    reports,
    linkedPages,
    calls: new Set(callOwners.flatMap((id) => id ?? ['', main?.id ?? ''])),
    territories: organisations
      .filter((one) => one.kind === 'territory')
      .map((one) => ({ ...one, main: one.id === main?.id })),
    root,
    ownSites: new Map([...(await ownSites(ctx))].filter(([id]) => id !== root?.id)),
    councilId: settings.runs.includes('council') ? council?.id : undefined,
    identities: new Map(
      identities.map(({ territory_id, content }) => [
        territory_id,
        content.colour ? { ...content, palette: paletteOf(content.colour) } : content,
      ]),
    ),
  };
}

/** The request with the areas that are off, and without the mandates that only those areas use. */
export async function withinAreas(visit: Visit): Promise<Visit> {
  // Without the database the screen fails too, and logs it.
  const state = await siteState(visit.ctx).catch(() => null);
  if (!state?.areasOff.length) return visit;
  const limited = { ...visit, ctx: { ...visit.ctx, areasOff: state.areasOff } };
  const isUsed = ({ role, organisationId }: Mandate): boolean =>
    isRoleOffered(state, role) && organisationId !== state.stoppedCouncilId;
  const { viewer } = visit;
  if (viewer.mandates.every(isUsed)) return limited;
  const mandates = viewer.mandates.filter(isUsed);
  const acting = viewer.acting && !isUsed(viewer.acting) ? (mandates[0] ?? null) : viewer.acting;
  return withViewer(limited, { ...viewer, mandates, acting });
}

/** The territories whose public pages are on this instance. */
export function hostedTerritories({ territories, ownSites }: SiteState): SiteState['territories'] {
  return territories.filter((one) => !ownSites.has(one.id));
}

/** Whether this site is the one served at `/`. */
export function isRoot(state: SiteState, territory: Scope | undefined): boolean {
  return !territory || territory.id === state.root?.id;
}

/** A site's identity. Until it has its own, the root site has the instance's and any other has its territory's name. */
export function identityOf(state: SiteState, territory: Scope | undefined): ShownIdentity {
  const own = territory && state.identities.get(territory.id);
  if (own) return own;
  if (isRoot(state, territory)) return state.identities.get(null) ?? { name: defaultIdentity.name };
  return { name: state.territories.find((one) => one.id === territory?.id)?.name ?? defaultIdentity.name };
}

/** The address of a site's page. The main territory has a prefix too when `/` is a programme's or a council's. */
export function sitePath(state: SiteState, territory: Scope | undefined, path: string): string {
  return scopedPath('territory', territory && { ...territory, main: isRoot(state, territory) }, path);
}

/** Selects the rows of `ctx.territory`. The root site keeps what the instance wrote before it ran a territory. */
export async function ownedBySite(ctx: Ctx): Promise<RawBuilder<boolean>> {
  const root = isRoot(await siteState(ctx), ctx.territory);
  return sql<boolean>`(territory_id = ${ctx.territory?.id ?? null}::uuid or (territory_id is null and ${root}::boolean))`;
}

/** The pages that the instance has for itself when it runs no territory. */
const instancePaths =
  /^\/($|actualites|appels|pages\/|recherche|apercu|territoire\/(identite|menu|pied-de-page|pages($|\/accueil)))/;

/** The territory whose site this request reads; undefined for the instance's own. */
export function territoryRead(
  state: SiteState,
  { ctx, address }: Pick<Visit, 'ctx' | 'address'>,
): Scope | undefined {
  return !ctx.territory || (!state.root && instancePaths.test(address)) ? state.root : ctx.territory;
}

/** `withFuture` adds those that come with their first event, report or call. */
export function siteSections(
  state: SiteState,
  territory: Scope | undefined,
  withFuture = false,
): MenuEntry[] {
  const id = territory?.id ?? '';
  const mayCome = withFuture && territory !== undefined;
  const sections = sectionsOf(
    territory ? [...state.runs, 'territory'] : state.runs,
    state.territories.some((one) => one.id !== state.root?.id),
    identityOf(state, territory).homeLabel,
    mayCome || state.agendas.has(id),
    mayCome || state.reports.has(id),
    mayCome || state.calls.has(id),
  );
  return offered(state, sections);
}

/** For a sub-menu: the sections that have something to show, under the names that the team gave them. */
export async function filledSections({ ctx, site }: Visit): Promise<MenuEntry[]> {
  const state = await siteState(ctx);
  const { header = [], footer = [] } = identityOf(state, ctx.territory).menus ?? {};
  const choices = [...header, ...footer].filter((one) => one.label);
  return siteSections(state, ctx.territory)
    .filter(({ path }) => !site.emptyPaths?.includes(path))
    .map((one) => ({
      ...one,
      label: renamed(one.label, choices.find(({ key }) => key === one.path)?.label),
    }));
}

/** All that a site's menu or footer can hold, as it stands until the team chooses. */
export function offeredEntries(
  state: SiteState,
  territory: Scope | undefined,
  menu: MenuName,
  emptyPaths: readonly string[],
): OfferedEntry[] {
  const present = siteSections(state, territory);
  const isFooter = menu === 'footer';
  // Once the team has arranged the menu, a new section no longer pushes another out.
  const leftOut =
    isFooter || identityOf(state, territory).menus?.header ? [] : leftOutOfMenu(present, emptyPaths);
  const entryOf = (entry: MenuEntry, isHidden = leftOut.includes(entry.path)): OfferedEntry => {
    const filled = emptyPaths.includes(entry.path) ? 'empty' : 'shown';
    return { ...entry, key: entry.path, state: isHidden ? 'hidden' : filled };
  };
  const sections = siteSections(state, territory, true).map((entry): OfferedEntry => {
    const own = present.find((one) => one.path === entry.path);
    return own ? entryOf(own) : { ...entry, key: entry.path, state: 'empty' };
  });
  const pages = state.linkedPages
    .filter((one) =>
      one.territoryId === null ? isRoot(state, territory) : one.territoryId === territory?.id,
    )
    .toSorted((a, b) => Number(a.placement === 'footer') - Number(b.placement === 'footer'))
    .map(({ id, address, title, placement }) => ({
      ...entryOf({ path: ownPagePath(address), label: title }, !isFooter && placement === 'footer'),
      key: id,
    }));
  return offered(state, [
    ...sections,
    ...pages,
    ...footerPages.map((entry) => entryOf(entry, !isFooter)),
    ...(isFooter ? proofPages.map((entry) => entryOf(entry, !state.isUpgraded)) : []),
    ...(territory ? [entryOf({ path: joinPath, label: frameWords.join })] : []),
  ]);
}

type SiteLinks = Partial<SiteFrame>;

/** By territory, language and empty pages. */
const linksOfState = memoize((_state: SiteState) => new Map<string, SiteLinks>());

/** The frame of this request's page, with its site's identity and menu. */
export function siteFrame(state: SiteState, visit: Visit, emptyPaths: readonly string[]): SiteFrame {
  const territory = territoryRead(state, visit);
  const key = `${territory?.id} ${visit.lang} ${emptyPaths}`;
  const links = linksOfState(state).get(key) ?? siteLinks(state, territory, visit.lang, emptyPaths);
  linksOfState(state).set(key, links);
  const accessibility = accessibilityLevel(state.legal, visit.ctx.now());
  const isJoinable = visit.site.mail !== 'none' && state.takingSubscribers.has(territory?.id ?? '');
  const joining = { subscribePath: isJoinable ? sitePath(state, territory, subscribePath) : undefined };
  return { ...visit.site, ...links, ...joining, isCopy: state.isCopy, accessibility };
}

function siteLinks(
  state: SiteState,
  territory: Scope | undefined,
  lang: Lang,
  emptyPaths: readonly string[],
): SiteLinks {
  const { name, signature, logo, colour, palette, links, hidesName, address, menus } = identityOf(
    state,
    territory,
  );
  const linkTo = ({ path, label, also }: MenuEntry): NavLink => ({
    path: sitePath(state, territory, path),
    label: label[lang],
    also,
  });
  const linksOf = (menu: MenuName): NavLink[] => {
    const own = offeredEntries(state, territory, menu, emptyPaths);
    const ownPaths = new Set(own.map(({ path }) => path));
    return offered(state, shownEntries(arranged(own, menus?.[menu]))).map((entry) => ({
      ...linkTo(entry),
      isTyped: !ownPaths.has(entry.path),
    }));
  };
  return {
    areasOff: state.areasOff,
    identity: {
      territoryId: territory?.id,
      name,
      colour,
      palette,
      hidesName,
      address: address ?? (isRoot(state, territory) ? state.legal.contacts?.address : undefined),
      links: socialLinks(links),
      home: sitePath(state, territory, '/'),
      signature: signature?.[lang],
      logo: logo && `/logos/${logo.sha256}`,
    },
    nav: linksOf('header'),
    footer: linksOf('footer'),
    sections: siteSections(state, territory).map(linkTo),
    emptyPaths,
    joinPath: territory && sitePath(state, territory, joinPath),
    searchPath: sitePath(state, territory, '/recherche'),
    previewPath: sitePath(state, territory, '/apercu.png'),
  };
}

/** Loads the time zone, and again whenever any process changes it. Answers the function that stops following. */
export async function followTimeZone(ctx: Pick<Ctx, 'db' | 'live'>): Promise<() => void> {
  await loadTimeZone(ctx);
  // If this read fails, the next request sets the zone.
  return ctx.live.subscribe(settingsTopic, () => loadTimeZone(ctx).catch(() => {}));
}
