import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction, Tab } from '#kit/ui/page-head.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { mainAndMenu } from './head.component.tsx';
import type { CallKindPages, ManagedCalls } from './kind.rules.ts';
import { callPageWords } from './messages.ts';
import { kindsToOpen } from './new.page.tsx';
import { listPublishedCalls } from './queries.ts';
import { CallRows } from './rows.component.tsx';
import {
  allCallsPath,
  type CallOfKind,
  callsFeedPath,
  isOnThisSite,
  newCallPath,
  sortCalls,
} from './rules.ts';

interface Calls {
  /** Those of this site, with the reader's drafts. */
  readonly here: readonly CallOfKind[];
  /** On the main site, the open calls of the other territories. */
  readonly elsewhere: readonly CallOfKind[];
  readonly applications: ManagedCalls['applications'];
}

async function readCalls(visit: Visit, kinds: readonly CallKindPages[]): Promise<Calls> {
  const { ctx, viewer } = visit;
  const all = await listPublishedCalls(ctx, kinds);
  const applications = new Map<string, { path: string; count: number }>();
  for (const kind of viewer.personId === null ? [] : kinds) {
    const managed = await kind.managed(visit);
    all.push(...managed.drafts.map((draft) => ({ ...draft, kind })));
    for (const [path, filed] of managed.applications) applications.set(path, filed);
  }
  const isMainSite = ctx.territory?.main ?? true;
  return {
    here: sortCalls(all.filter((one) => isOnThisSite(ctx, one))),
    elsewhere: all.filter((one) => isMainSite && one.phase === 'open' && !isOnThisSite(ctx, one)),
    applications,
  };
}

interface GroupProps extends Pick<Calls, 'applications'> {
  readonly visit: Visit;
  /** Also the query parameter that holds its page number. */
  readonly id: string;
  readonly title: string;
  readonly calls: readonly CallOfKind[];
  /** Without it, a group without calls is left out. */
  readonly empty?: string;
}

function Group({ visit, id, title, calls, applications, empty }: GroupProps): VNode | null {
  if (calls.length === 0 && !empty) return null;
  const { rows, links } = paged(visit, calls, { label: title, parameter: id, anchor: id, size: 25 });
  return (
    <section class="call-group" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      {rows.length > 0 ? (
        <CallRows {...{ visit, applications }} calls={rows} />
      ) : (
        <p class="muted">{empty}</p>
      )}
      {links}
    </section>
  );
}

/** One tab for each kind that has calls, when there are several. */
function kindTabs(visit: Visit, kinds: readonly CallKindPages[], calls: Calls, shown?: CallKindPages): Tab[] {
  const used = kinds.filter((kind) => kind === shown || calls.here.some((one) => one.kind === kind));
  if (used.length < 2 && calls.here.every((one) => !shown || one.kind === shown)) return [];
  return [
    { path: allCallsPath, label: callPageWords.all[visit.lang], current: !shown },
    ...used.map((kind) => ({
      path: `${allCallsPath}?type=${kind.key}`,
      label: kind.name[visit.lang],
      current: kind === shown,
    })),
  ];
}

function staffActions(visit: Visit, kinds: readonly CallKindPages[]): PageAction[] {
  const own = kindsToOpen(visit, kinds);
  if (own.length === 0) return [];
  const main = { path: newCallPath, label: callPageWords.newCall[visit.lang] };
  return mainAndMenu(
    visit,
    main,
    own.flatMap((kind) => kind.links?.(visit) ?? []),
    true,
  );
}

/** GET /appels?type=: every kind of call, open ones first. With `only`, the list of that kind. */
export function showCalls(allKinds: readonly CallKindPages[], only?: CallKindPages): Screen {
  return async (visit) => {
    const w = inLang(callPageWords, visit.lang);
    const kinds = allKinds.filter((one) => isOffered(visit.ctx, one));
    const shown = only ?? kinds.find((one) => one.key === visit.url.searchParams.get('type'));
    const calls = await readCalls(visit, kinds);
    const tabs = kindTabs(visit, kinds, calls, shown);
    const [above, below]: [ComponentChildren[], ComponentChildren[]] = [[], []];
    for (const kind of shown ? [shown] : kinds) {
      above.push(await kind.above?.(visit));
      if (shown || tabs.length === 0) below.push(await kind.below?.(visit));
    }
    const isShown = (call: CallOfKind): boolean => !shown || call.kind === shown;
    const byPhase = Map.groupBy(calls.here.filter(isShown), ({ phase }) =>
      ['open', 'to_come', 'draft'].includes(phase) ? phase : 'closed',
    );
    const group = { visit, applications: calls.applications };
    const isFirst = calls.here.length === 0 && kindsToOpen(visit, kinds).length > 0;
    return page(visit, {
      title: w.calls,
      description: w.lead,
      heading: { lead: w.lead },
      feed: callsFeedPath,
      actions: staffActions(visit, kinds),
      tabs,
      body: (
        <>
          {above}
          {isFirst ? (
            <EmptyState
              title={w.none}
              text={w.noneHint}
              action={{ href: visit.href(newCallPath), label: w.openFirst }}
            />
          ) : (
            <Group
              {...group}
              id="ouverts"
              title={w.open}
              calls={byPhase.get('open') ?? []}
              empty={w.noneOpen}
            />
          )}
          <Group {...group} id="ailleurs" title={w.elsewhere} calls={calls.elsewhere.filter(isShown)} />
          <Group {...group} id="a-venir" title={w.toCome} calls={byPhase.get('to_come') ?? []} />
          <Group {...group} id="brouillons" title={w.drafts} calls={byPhase.get('draft') ?? []} />
          <Group {...group} id="page" title={w.past} calls={byPhase.get('closed') ?? []} />
          {below}
          <p class="no-print">
            <a href={visit.href(callsFeedPath)} data-turbo="false">
              {w.feed}
            </a>
          </p>
        </>
      ),
    });
  };
}
