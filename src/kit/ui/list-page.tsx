// What a working list hands to the page around it, and the one-line heading of such a page.
import { type ComponentChildren, createContext, type VNode } from 'preact';
import { frameWords } from '../http/messages.ts';
import type { Visit } from '../http/visit.ts';
import {
  Actions,
  Count,
  type Heading,
  mainLink,
  type PageAction,
  secondaryLinks,
  shownActions,
  type Tab,
} from './page-head.tsx';

export interface ListHead {
  /** The tab of the whole list, for a page without tabs of its own. */
  readonly all: Tab;
  readonly views: readonly Tab[];
  /** The link that saves a view. */
  readonly addView: VNode | null;
  /** Null for a list that holds nothing yet. */
  readonly search: VNode | null;
  /** A `set-cookie` value. */
  readonly cookie: string | null;
  /** The list's script asks for the page without the menus around it. */
  readonly isMainOnly: boolean;
}

/** The heading's parts; or the one frame that was asked for; or the address to go to instead. */
export type ListPart =
  { readonly head: ListHead } | { readonly listFrame: VNode } | { readonly redirect: string };

const listParts = new WeakMap<Request, ListPart>();

export function setListPart({ request }: Visit, part: ListPart): void {
  listParts.set(request, part);
}

/** Given once, so that an error page drawn afterwards does not get it. */
export function takeListPart({ request }: Visit): ListPart | undefined {
  const part = listParts.get(request);
  listParts.delete(request);
  return part;
}

/** The page's lead, which the list shows under its rows. */
export const listLead = createContext<ComponentChildren>(null);

/** A lead stays under the title while there are no rows, or with the details that it introduces. */
export function leadsFromTop(heading: Heading, head: ListHead): boolean {
  return Boolean(heading.details) || head.search === null;
}

interface Props {
  readonly visit: Visit;
  readonly title: string;
  readonly heading: Heading;
  readonly actions: readonly PageAction[];
  readonly tabs: readonly Tab[];
  readonly head: ListHead;
  readonly breadcrumb: ComponentChildren;
  /** The badge of the example. */
  readonly mark?: ComponentChildren;
  readonly stages?: ComponentChildren;
}

/** More of a page's own tabs would be cut off there, so they get a row under the title. */
const tabsBesideTitle = 4;

export function ListPageHead(props: Props): VNode {
  const { visit, title, heading, actions, tabs, head, breadcrumb, mark, stages } = props;
  const isInView = head.views.some((one) => one.current);
  const own = tabs.map((one) => (isInView ? { ...one, current: false } : one));
  const hasAll = tabs.length === 0 && (head.addView !== null || head.views.length > 0);
  const all = [...(hasAll ? [head.all] : own), ...head.views];
  const shown = shownActions(visit, actions);
  // Rows need the room: everything but the dark button and an action with an icon then goes in the menu.
  const isCrowded = head.search !== null && shown.length > 1;
  const folded = isCrowded
    ? shown.filter((one) => one !== mainLink(shown) && !('icon' in one))
    : secondaryLinks(shown);
  // A page below the menu's is a record's, and its tabs are the record's own.
  const isRecord = visit.site.menu ? !visit.site.menu.isListed : Boolean(heading.details);
  const hasTabRow = tabs.length > 0 && (isRecord || (!visit.site.menu && tabs.length > tabsBesideTitle));
  const nav = all.length > 0 && (
    <nav
      class="list-views no-print"
      data-row={hasTabRow ? '' : undefined}
      aria-label={frameWords.tabs[visit.lang]}
    >
      <ul class="view-tabs">
        {all.map(({ path, label, count, current = path === visit.path }) => (
          <li key={path}>
            <a href={visit.href(path)} aria-current={current ? 'page' : undefined}>
              {label}
              <Count count={count ?? 0} />
            </a>
          </li>
        ))}
      </ul>
      {head.addView}
    </nav>
  );
  return (
    <header
      id="list-head"
      class="list-head"
      data-tab-row={hasTabRow ? '' : undefined}
      data-turbo-prefetch="false"
    >
      <div class="list-title">
        {breadcrumb}
        {heading.kicker && <p class="page-kicker">{heading.kicker}</p>}
        <h1>{heading.text ?? title}</h1> {heading.state} {mark}
      </div>
      {!hasTabRow && nav}
      {!hasTabRow && head.search}
      <Actions visit={visit} shown={shown} folded={folded} />
      {leadsFromTop(heading, head) && (heading.lead || heading.details) && (
        <div class="list-about">
          {heading.lead && <p class="lead">{heading.lead}</p>}
          {heading.details}
        </div>
      )}
      {stages}
      {hasTabRow && nav}
      {hasTabRow && head.search}
    </header>
  );
}
