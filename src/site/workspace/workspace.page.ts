import { allFigures } from '#evidence/public.ts';
import { listPublishedCalls, newCallPath } from '#intake/public.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath, scopeKindOfMandate } from '#kit/context/scope.ts';
import { type Mandate, may, roles, type Viewer } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import {
  type ChangeKind,
  type FirstStep,
  type Happening,
  type KeyFigure,
  setting,
  shortcut,
  type Task,
  type Tool,
  tab,
  type WorkspaceSource,
} from '#kit/http/workspace.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { applicationStartPath, currentApplication, labelStarts } from '#label/public.ts';
import { callListings } from '#network/public.ts';
import { holdersOf } from '#people/public.ts';
import { directorySize, territoryAbroad, territoryPerimeter, viewsByMonth } from '#register/public.ts';
import { pageNames } from '../core/editor.messages.ts';
import { auditExpiry } from '../core/legal.rules.ts';
import { menuPaths } from '../core/menu.rules.ts';
import { type PageName, pages } from '../core/page.rules.ts';
import { mayEditSite, pageVerbs, type SiteVerb, sitePermissions } from '../core/permissions.ts';
import { laterAreas } from '../core/settings.rules.ts';
import { type SiteState, sitePath, siteState } from '../core/site.queries.ts';
import { technicalWords } from '../guides/messages.ts';
import { technicalPath } from '../guides/technical.page.tsx';
import { auditWords, statementWords } from '../legal/accessibility.messages.ts';
import { contactWords } from '../legal/messages.ts';
import { processingWords } from '../legal/processing.messages.ts';
import { legalPaths } from '../legal/rules.ts';
import { menuWords } from '../menu/messages.ts';
import { ownPageWords } from '../own-pages/messages.ts';
import { pageListPath } from '../own-pages/paths.rules.ts';
import { viewsPath } from '../page-views/counter.rules.ts';
import { audienceWords } from '../page-views/messages.ts';
import { findPage } from '../pages/queries.ts';
import { siteWords } from '../posts/messages.ts';
import { listPosts } from '../posts/queries.ts';
import { areaWords, checklistWords, settingsWords } from '../settings/messages.ts';

export const workspace: WorkspaceSource = { tools, firstSteps, changes, tasks, figures, happenings };

const words = {
  published: { fr: '· actualité publiée', en: '· news item published' },
  project: { fr: 'Notre projet', en: 'Our project' },
  views: { fr: 'Pages vues', en: 'Page views' },
  news: { fr: 'Actualités', en: 'News' },
  legal: {
    fr: 'L’éditeur et l’hébergeur du site, exigés par la loi.',
    en: 'The site’s publisher and host, as the law requires.',
  },
  privacy: {
    fr: 'Les informations données aux visiteurs sur leurs données personnelles.',
    en: 'Information for visitors about their personal data.',
  },
  settings: {
    fr: 'Les activités de ce site et son fuseau horaire.',
    en: 'What this site is used for, and its time zone.',
  },
} as const;

const legalTools: readonly Tool[] = [
  setting(legalPaths.contacts, contactWords.title, contactWords.about),
  setting(legalPaths.processing, processingWords.title, processingWords.about),
  setting(legalPaths.statement, statementWords.title, auditWords.about),
  setting(technicalPath, technicalWords.title, technicalWords.about),
];

const auditNoticeDays = 90;

async function tasks(ctx: Ctx, viewer: Viewer): Promise<Task[]> {
  if (!may(viewer, sitePermissions, 'settings.edit')) return [];
  const { audit } = (await siteState(ctx)).legal;
  if (!audit || auditExpiry(audit) > addDays(civilDay(ctx.now()), auditNoticeDays)) return [];
  return [{ path: legalPaths.audit, label: auditWords.renew, due: auditExpiry(audit) }];
}

function opensOnApplication(ctx: Ctx, state: SiteState): boolean {
  return Boolean(state.opensOnApplication && ctx.territory && ctx.territory.id === state.root?.id);
}

async function applicationTab(ctx: Ctx, { role, organisationId }: Mandate): Promise<Tool> {
  const { label } = sections.application;
  const current = await currentApplication(ctx, organisationId);
  if (!current) return tab('application', await applicationStartPath(ctx, role), label);
  const root = `/candidatures/${current.slug}`;
  return tab('application', `${root}/dossier`, current.holdsLabel ? words.project : label, [root]);
}

function activitiesTool(state: SiteState): Tool {
  const offers = laterAreas
    .filter(({ area }) => state.areasOff.includes(area))
    .map(({ area }) => ({ area, label: { fr: areaWords[area].fr[0], en: areaWords[area].en[0] } }));
  return { ...setting('/site/reglages', settingsWords.settings, words.settings), offers };
}

async function tools(viewer: Viewer, ctx: Ctx): Promise<Tool[]> {
  const state = await siteState(ctx);
  const territory = ctx.territory ?? state.root;
  // Without a prefix, a tool opens on whichever territory the person works for.
  const main = viewer.mandates.every(
    (one) => scopeKindOfMandate(one) !== 'territory' || one.organisationId === state.root?.id,
  );
  const offer = (owner: Ctx['territory'], verb: SiteVerb, tool: Tool): Tool[] =>
    mayEditSite(viewer, verb, state, owner)
      ? [{ ...tool, path: scopedPath('territory', owner && { ...owner, main }, tool.path) }]
      : [];
  const editor = (name: PageName, owner?: Ctx['territory']): Tool[] =>
    offer(owner, pageVerbs[name], {
      kind: 'searched',
      path: pages[name].editor,
      label: pageNames[name],
      place: ownPageWords.title,
      words: 'modifier texte image section homepage edit text',
    });
  const pagesTab = offer(
    territory,
    'page.edit',
    tab('site', pageListPath, ownPageWords.title, [pages.programme.editor]),
  );
  const programmeTab = offer(
    undefined,
    pageVerbs.programme,
    tab('site', pages.programme.editor, pageNames.programme),
  );
  const legal = (name: 'legal' | 'privacy'): Tool[] =>
    offer(undefined, pageVerbs[name], setting(pages[name].editor, pageNames[name], words[name]));
  const { acting } = viewer;
  const applies = acting && opensOnApplication(ctx, state) && may(viewer, sitePermissions, 'page.edit');
  return [
    ...(applies ? [await applicationTab(ctx, acting)] : []),
    ...offer(territory, 'post.write', shortcut('/actualites/nouvelle', siteWords.write)),
    ...(pagesTab.length > 0 ? [...pagesTab, ...editor('programme')] : programmeTab),
    ...offer(territory, 'post.write', tab('site', '/actualites', words.news, ['/actualites'])),
    ...editor('home', territory),
    ...(territory ? editor('territory', territory) : []),
    ...offer(territory, 'page.edit', tab('site', menuPaths.header, menuWords.title, [menuPaths.footer])),
    ...offer(territory, 'identity.edit', tab('site', '/territoire/identite', settingsWords.identity)),
    ...offer(territory, 'views.keep', tab('site', viewsPath, audienceWords.title)),
    ...offer(undefined, 'settings.edit', activitiesTool(state)),
    ...legal('legal'),
    ...legal('privacy'),
    ...legalTools.flatMap((tool) => offer(undefined, 'settings.edit', tool)),
  ];
}

function postFinder(kind: 'news' | 'page'): NonNullable<ChangeKind['find']> {
  return async (ctx, subject) => {
    const id = subject.split('/').at(-1) ?? '';
    const [post] = isId(id) ? await listPosts(ctx, { kind, id }) : [];
    return post ? { name: post.title, path: post.path } : null;
  };
}

const postsShown = 2;

async function happenings(ctx: Ctx, viewer: Viewer): Promise<Happening[]> {
  if (!ctx.territory || !may(viewer, sitePermissions, 'post.write')) return [];
  // A post that was entered lately about an earlier year is no news.
  const since = addDays(civilDay(ctx.now()), -90);
  const posts = (await listPosts(ctx, { limit: postsShown })).filter(
    ({ happenedOn }) => !happenedOn || happenedOn >= since.slice(0, happenedOn.length),
  );
  return posts.map(({ path, title, publishedAt }) => ({
    path,
    name: title,
    label: words.published,
    day: civilDay(publishedAt),
    icon: 'megaphone',
  }));
}

/** The views of the last month that is over, or else of this one. */
async function figures(ctx: Ctx, viewer: Viewer): Promise<KeyFigure[]> {
  if (!ctx.territory || !may(viewer, sitePermissions, 'views.keep')) return [];
  const months = (await viewsByMonth(ctx)).filter(({ fr }) => fr !== null);
  const shown = months.find(({ month }) => month < civilDay(ctx.now()).slice(0, 7)) ?? months[0];
  if (!shown) return [];
  const { month, fr, en } = shown;
  const note = { fr: `en ${formatPartialDate(month, 'fr')}`, en: `in ${formatPartialDate(month, 'en')}` };
  return [{ path: `${viewsPath}?mois=${month}`, label: words.views, value: (fr ?? 0) + (en ?? 0), note }];
}

function changes(viewer: Viewer): ChangeKind[] {
  if (!may(viewer, sitePermissions, 'post.write')) return [];
  return [
    {
      event: 'post.corrected',
      path: '/actualites',
      label: { fr: 'Actualité modifiée', en: 'News item edited' },
      find: postFinder('news'),
    },
    {
      event: 'own_page.published',
      path: pageListPath,
      label: { fr: 'Page publiée', en: 'Page published' },
      find: postFinder('page'),
    },
    { event: 'page.saved', path: '/', label: { fr: 'Page du site modifiée', en: 'Site page edited' } },
  ];
}

/** The checklist that the set-up leaves. A step is done once the thing it asks for exists. */
async function firstSteps(ctx: Ctx, viewer: Viewer): Promise<FirstStep[]> {
  const state = await siteState(ctx);
  if (!state.configured)
    return viewer.acting?.role === 'administrator' && state.territories.length === 0
      ? [{ path: '/site/reglages', label: checklistWords.setUp, done: false, isFirst: true }]
      : [];
  return (await stepsOf(ctx, viewer, state)).map(([name, path, done]) => ({
    path: sitePath(state, ctx.territory, path),
    label: checklistWords[name],
    done,
  }));
}

type Step = readonly [name: keyof typeof checklistWords, path: string, done: boolean];

async function stepsOf(ctx: Ctx, viewer: Viewer, state: SiteState): Promise<Step[]> {
  const page = async (name: Exclude<PageName, 'territory' | 'privacy'>, isFilled = false): Promise<Step> => [
    name,
    pages[name].editor,
    isFilled || (await findPage(ctx, name)).number > 0,
  ];
  const publicSite = async (): Promise<Step[]> => [
    await page('home'),
    ['post', '/actualites/nouvelle', (await listPosts(ctx, { limit: 1, state: 'any' })).length > 0],
  ];
  switch (viewer.acting?.role) {
    case 'territory_lead':
      // The application has its own steps.
      if (opensOnApplication(ctx, state)) return [];
      return [
        [
          'perimeter',
          '/territoire/perimetre/modifier',
          (await territoryPerimeter(ctx, viewer.acting.organisationId)).length > 0 ||
            (await territoryAbroad(ctx, viewer.acting.organisationId)) !== null,
        ],
        ['actors', '/acteurs/imports/nouveau', (await directorySize(ctx)) > 0],
        [
          'figure',
          '/chiffres/gestion/nouveau',
          (await allFigures(ctx)).some((one) => one.figures.length > 0),
        ],
        ...(await publicSite()),
      ];
    case 'programme_office': {
      const hasCall = (await listPublishedCalls(ctx, callListings)).length > 0;
      // A programme without a past is done with that step at its first call.
      return [
        ['call', newCallPath, hasCall],
        ['past', '/labels/imports', hasCall || (await labelStarts(ctx)).length > 0],
        await page('programme'),
      ];
    }
    case 'administrator':
      return [
        ['invite', '/mandats/nouveau', await hasColleague(ctx, viewer)],
        ...(state.root ? [] : await publicSite()),
        ['contacts', legalPaths.contacts, Boolean(state.legal.contacts)],
        await page('legal', Boolean(state.legal.contacts?.host && state.legal.contacts.director)),
      ];
    default:
      return [];
  }
}

async function hasColleague(ctx: Ctx, viewer: Viewer): Promise<boolean> {
  for (const role of roles)
    if ((await holdersOf(ctx, role)).some((one) => one.id !== viewer.personId)) return true;
  return false;
}
