// The team's list of posts, with its bin, and what is done to a selection.
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import type { List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { LinksTo } from '../core/links.component.tsx';
import { mayEditSite, postVerb, type SiteVerb } from '../core/permissions.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { siteState } from '../core/site.queries.ts';
import { postExportNames } from './export-names.rules.ts';
import { siteWords, stateRefusals, stateWords } from './messages.ts';
import { crumbsTo, loadPost } from './posts.page.tsx';
import { listPosts, type Post } from './queries.ts';
import { type Change, changePosts, setDeleted } from './states.actions.ts';
import { postListPath } from './text.rules.ts';

type State = keyof typeof stateWords;

function stateOf({ deletedAt, publishAt, draft, withdrawn }: Post): State {
  if (deletedAt) return 'deleted';
  if (draft) return publishAt ? 'scheduled' : 'draft';
  return withdrawn ? 'unpublished' : 'published';
}

const meanings = {
  draft: 'neutral',
  scheduled: 'waiting',
  published: 'good',
  unpublished: 'neutral',
  deleted: 'failed',
} as const;
const refusals = { ...siteRefusals, ...stateRefusals };

/** By the end of their path: the label of each action, and the states that it changes. */
const steps = {
  publication: { label: 'publish', from: ['draft', 'scheduled', 'unpublished'] },
  depublication: { label: 'unpublish', from: ['published'] },
  suppression: { label: 'delete', from: ['draft', 'scheduled', 'published', 'unpublished'] },
  retablissement: { label: 'restore', from: ['deleted'] },
} as const satisfies Record<string, { label: Change; from: readonly State[] }>;
export const bulkSteps = Object.keys(steps) as (keyof typeof steps)[];

/** In the list's address, the time of the deletion that its notice offers to undo. */
const deletedParameter = 'suppression';

export async function postList({ ctx, viewer, lang, href }: Visit): Promise<List<Post> & { rows: Post[] }> {
  const w = inLang(siteWords, lang);
  const state = await siteState(ctx);
  const may = (verb: SiteVerb): boolean => mayEditSite(viewer, verb, state, ctx.territory);
  if (!may('post.write') && !may('labels.announce')) throw new Stop('FORBIDDEN');
  const rows = (await listPosts(ctx, { state: 'deleted too', textMax: 0 })).filter((one) =>
    may(postVerb(one.labelCall)),
  );
  const all = [
    { id: 'actualites', caption: w.posts },
    { id: 'corbeille', caption: w.bin },
  ];
  return {
    path: postListPath,
    title: w.posts,
    fileName: 'actualites',
    exportNames: postExportNames,
    count: w.count,
    rows,
    key: (row) => row.id,
    name: (row) => row.title[lang],
    columns: [
      {
        id: 'titre',
        head: w.title,
        type: 'text',
        wraps: true,
        value: (row) => row.title[lang],
        cell: (row) => (row.deletedAt ? row.title[lang] : <a href={href(row.path)}>{row.title[lang]}</a>),
      },
      {
        id: 'etat',
        head: w.state,
        type: 'choice',
        filter: true,
        choices: stateChoices(inLang(stateWords, lang), meanings),
        value: stateOf,
      },
      {
        id: 'date',
        head: w.publishDay,
        type: 'date',
        value: (row) => (row.draft ? row.publishAt && civilDay(row.publishAt) : civilDay(row.publishedAt)),
      },
    ],
    ...(rows.some((row) => row.deletedAt) && {
      sections: { all, of: (row) => (row.deletedAt ? 'corbeille' : 'actualites') },
    }),
    empty: { title: w.noPost, text: w.noPostHint },
    actions: bulkSteps.map((step) => ({
      path: `${postListPath}/selection/${step}`,
      label: w[steps[step].label],
    })),
  };
}

export const showPostList: Screen = async (visit) => {
  const w = inLang(siteWords, visit.lang);
  const list = await postList(visit);
  const deletedAt = Number(visit.url.searchParams.get(deletedParameter));
  const keys = list.rows.flatMap((row) => (row.deletedAt?.getTime() === deletedAt ? `&ligne=${row.id}` : []));
  const undo = `${postListPath}/selection/retablissement?selection=lignes${keys.join('')}`;
  return page(visit, {
    title: w.manage,
    crumbs: crumbsTo(visit, null),
    actions: [{ path: '/actualites/nouvelle', label: w.write, main: true }],
    notice: keys.length > 0 && {
      kind: 'success',
      text: w.deleted,
      children: <a href={visit.href(undo)}>{w.undo}</a>,
    },
    body: await listView(visit, list),
  });
};

export function bulkScreens(step: keyof typeof steps): ActScreens {
  const { label, from } = steps[step];
  return bulkFieldForm<Post, unknown>({
    refusals,
    load: async (visit) => {
      const w = inLang(siteWords, visit.lang);
      const leads = {
        publish: w.publishNowLead,
        unpublish: w.unpublishLead,
        delete: w.deleteLead,
        restore: w.restoreLead,
      };
      return {
        list: await postList(visit),
        applies: (row: Post) => from.some((state) => state === stateOf(row)),
        fields: ask.group({}),
        page: { title: w[label], lead: leads[label] },
        about: (rows) =>
          (label === 'unpublish' || label === 'delete') && (
            <LinksTo visit={visit} ids={rows.map(({ id }) => id)} />
          ),
        act: async ({ ctx, viewer }, rows) => {
          const at = ctx.now();
          const done = await changePosts(ctx, viewer, rows, label, at);
          return done.ok && label === 'delete'
            ? ok({ name: deletedParameter, value: String(at.getTime()) })
            : done;
        },
      };
    },
  });
}

export const deleteScreens: ActScreens = fieldScreens({
  load: async (visit) => ({ post: found(await loadPost(visit)), at: visit.ctx.now() }),
  page: (visit, { post }) => ({
    title: siteWords.delete[visit.lang],
    kicker: post.title[visit.lang],
    lead: siteWords.deleteLead[visit.lang],
    before: <LinksTo visit={visit} ids={[post.id]} />,
    crumbs: crumbsTo(visit, post),
    button: { label: siteWords.delete[visit.lang], kind: 'danger' },
  }),
  act: ({ ctx, viewer }, { post, at }) => setDeleted(ctx, viewer, post.id, at),
  refusals,
  next: (_, __, { at }) => `${postListPath}?${deletedParameter}=${at.getTime()}`,
});
