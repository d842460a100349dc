import { isMethodPage } from '#evidence/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Area, type AreaState, isOffered } from '#kit/context/areas.ts';
import type { Role } from '#kit/context/viewer.ts';
import { frameWords } from '#kit/http/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { WorkspaceSource } from '#kit/http/workspace.ts';
import { page } from '#kit/ui/page.tsx';
import { guideHtml } from './html.component.ts';
import { showMethod } from './method.page.tsx';
import { readGuide } from './text.queries.ts';

interface Guide {
  /** Its text is docs/guides/NAME.LANG.md. */
  readonly name: string;
  readonly title: Said;
  /** Whose workspace lists it, besides the administrator's. Anybody signed in may read it. */
  readonly roles: readonly Role[];
  readonly area?: Area;
}

const guides: readonly Guide[] = [
  {
    name: 'territory',
    title: { fr: 'Guide de l’équipe d’un territoire', en: 'Guide for a territory’s team' },
    roles: ['territory_lead', 'territory_editor'],
  },
  {
    name: 'clerk',
    title: { fr: 'Guide du secrétariat d’une assemblée', en: 'Guide for a council clerk' },
    roles: ['council_secretariat', 'council_president'],
    area: 'council',
  },
  {
    name: 'office',
    title: { fr: 'Guide de la direction du programme', en: 'Guide for the programme office' },
    roles: ['programme_office', 'deciding_authority'],
    area: 'programme',
  },
  {
    name: 'fund',
    title: { fr: 'Guide du gestionnaire de fonds', en: 'Guide for a fund manager' },
    roles: ['fund_manager', 'operator'],
    area: 'funding',
  },
  {
    name: 'company',
    title: { fr: 'Guide de l’entreprise', en: 'Guide for a company' },
    roles: ['company_manager', 'company_member'],
  },
];

const visitorGuide: Said = {
  fr: 'Guide du visiteur et de l’investisseur',
  en: 'Guide for visitors and investors',
};
const directory: Said = { fr: 'Annuaire', en: 'Directory' };

export const workspace: WorkspaceSource = {
  tools: ({ acting }, ctx) =>
    guides
      .filter((guide) => isOffered(ctx, guide))
      .filter(({ roles }) => acting && (acting.role === 'administrator' || roles.includes(acting.role)))
      .map(({ name, title }) => ({ kind: 'guide', path: `/mon-espace?guide=${name}`, label: title })),
  tasks: async () => [],
};

/** GET /mon-espace?guide=NAME shows that guide in place of the workspace. */
export function withGuides(showWorkspace: Screen): Screen {
  return async (visit) => {
    const name = visit.url.searchParams.get('guide');
    if (name === null) return showWorkspace(visit);
    const guide = found(guides.find((one) => one.name === name && isOffered(visit.ctx, one)));
    return page(visit, {
      title: guide.title[visit.lang],
      crumbs: [{ path: '/mon-espace', label: frameWords.workspace[visit.lang] }],
      body: (
        <article
          class="prose"
          dangerouslySetInnerHTML={{ __html: await render(guide.name, visit.lang, visit.ctx) }}
        />
      ),
    });
  };
}

/** GET /territoire/guide, the guides that need no account: the visitor's, or the method. */
export const showVisitorGuide: Screen = async (visit) => {
  if (isMethodPage(visit.path, visit.url.searchParams)) return showMethod(visit);
  return page(visit, {
    title: visitorGuide[visit.lang],
    crumbs: [{ path: '/acteurs', label: directory[visit.lang] }],
    body: (
      <article
        class="prose"
        dangerouslySetInnerHTML={{ __html: await render('visitor', visit.lang, visit.ctx) }}
      />
    ),
  });
};

async function render(name: string, lang: Lang, state: AreaState): Promise<string> {
  return guideHtml(await readGuide(name, lang, state), (_heading, number) => `section-${number}`);
}

/** The sections of the guide at this path, for the search. */
export async function guideSections(
  { ctx, lang }: Visit,
  path: string,
): Promise<{ path: string; title: string; text: string }[]> {
  const guide = guides.find(({ name }) => path.endsWith(`?guide=${name}`));
  const parts = guide ? (await readGuide(guide.name, lang, ctx)).split(/^## /m).slice(1) : [];
  return parts.map((text, at) => ({
    path: `${path}#section-${at + 1}`,
    title: text.split('\n', 1)[0] ?? '',
    text,
  }));
}
