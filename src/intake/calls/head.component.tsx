// The heading and the tabs that every call has.

import type { Lang } from '#kit/base/i18n.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Menu } from '#kit/ui/menu.tsx';
import type { Crumb, PageOptions } from '#kit/ui/page.tsx';
import type { PageAction, Tab } from '#kit/ui/page-head.tsx';
import { readApplicantDetails, withApplicantDetails } from '../core/applicant-details.rules.ts';
import type { CallLink } from './kind.rules.ts';
import { nextStepNames, callPageWords as words } from './messages.ts';
import { keyDate, PhaseBadge } from './rows.component.tsx';
import {
  allCallsPath,
  type CallOfKind,
  type CallTabPaths,
  callOrigin,
  type NextStep,
  stepTabs,
} from './rules.ts';
import { callStages } from './stages.component.ts';

export { nextStepNames, words as callPageWords };

type TabName = keyof CallTabPaths;

const tabNames: readonly TabName[] = ['overview', 'questionnaire', 'applications', 'jury', 'decision'];

/** The list of calls, on this territory's site or else on the main one. */
export function allCallsCrumb(lang: Lang, territory?: Pick<Scope, 'slug' | 'main'>): Crumb {
  return { path: scopedPath('territory', territory, allCallsPath), label: words.calls[lang] };
}

export function callTabs(lang: Lang, paths: CallTabPaths, current: TabName | null): Tab[] {
  return tabNames.flatMap((name) => {
    const path = paths[name];
    return path ? { path, label: words[name][lang], current: name === current } : [];
  });
}

export function nextStepLink(lang: Lang, paths: CallTabPaths, step: NextStep): CallLink | null {
  const path = paths[stepTabs[step]];
  return path ? { path, label: nextStepNames[step][lang] } : null;
}

/** The dark button, and a menu for the other links. Without `isStaff`, a lone other link is a light button. */
export function mainAndMenu(
  visit: Visit,
  main: CallLink | null,
  others: readonly CallLink[],
  isStaff: boolean,
): PageAction[] {
  const rest = others.filter((one) => one.path !== main?.path);
  const menu = (
    <Menu key="menu" id="page-menu" icon="more" label={frameWords.moreActions[visit.lang]}>
      {rest.map(({ path, label }) => (
        <a key={path} href={visit.href(path)}>
          {label}
        </a>
      ))}
    </Menu>
  );
  const isFolded = rest.length > (isStaff && main ? 0 : 1);
  return [main && { ...main, main: true }, ...(isFolded ? [menu] : rest)];
}

export interface CallHead {
  readonly call: CallOfKind;
  /** Null for a reader who does not work on the call. */
  readonly tabs: CallTabPaths | null;
  /** Null when the page has nothing to offer, or has its own dark button. */
  readonly main: CallLink | null;
  readonly others: readonly CallLink[];
  /** How many applications await a decision. With it, the call's dates are drawn as stages. */
  readonly undecided?: number | undefined;
}

export function callFrame(
  visit: Visit,
  { call, tabs, main, others, undecided }: CallHead,
  current: TabName = 'overview',
): Pick<PageOptions, 'title' | 'heading' | 'crumbs' | 'stages' | 'tabs' | 'actions'> {
  const { lang } = visit;
  const badge = <PhaseBadge lang={lang} phase={call.phase} />;
  const stages = undecided === undefined ? undefined : callStages(call, undecided, lang);
  const details = !stages && (
    <p class="call-state">
      {!tabs && badge} <span>{keyDate(call, lang)}</span>
    </p>
  );
  return {
    title: call.title[lang],
    heading: {
      kicker: callOrigin(call, lang),
      state: tabs && <span class="call-phase">{badge}</span>,
      details,
    },
    stages,
    crumbs: [allCallsCrumb(lang)],
    tabs: tabs ? callTabs(lang, tabs, current) : undefined,
    actions: mainAndMenu(visit, main && keepingDetails(visit, main), others, tabs !== null),
  };
}

/** A company that comes from its territory's site reads the call, then finds its details in the sign-up form. */
function keepingDetails({ url }: Visit, link: CallLink): CallLink {
  if (!link.path.endsWith('/inscription')) return link;
  return { ...link, path: withApplicantDetails(link.path, readApplicantDetails(url.searchParams)) };
}
