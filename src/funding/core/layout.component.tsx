import type { ComponentChildren } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Crumb, page } from '#kit/ui/page.tsx';
import type { Standing } from '../model/envelope.rules.ts';
import { applicationsPath, awardsPath, callsPath, fundingPath, paymentsPath } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { fundingWords } from './messages.ts';

const rooms = [
  { path: fundingPath, fr: 'Vue d’ensemble', en: 'Overview' },
  { path: callsPath, fr: 'Appels', en: 'Calls' },
  { path: applicationsPath, fr: 'Dossiers', en: 'Applications', verbs: ['applications.list'] },
  { path: awardsPath, fr: 'Aides', en: 'Awards', verbs: ['applications.list'] },
  { path: paymentsPath, fr: 'Paiements', en: 'Payments', verbs: ['books.audit', 'envelope.manage'] },
  { path: `${fundingPath}/portefeuille`, fr: 'Portefeuille', en: 'Portfolio' },
  { path: '/international', fr: 'International', en: 'Abroad' },
  { path: `${fundingPath}/nature`, fr: 'En nature', en: 'In kind' },
  { path: `${fundingPath}/rapport`, fr: 'Rapport', en: 'Report' },
  { path: `${fundingPath}/exports`, fr: 'Exports', en: 'Exports' },
] as const;

interface Options {
  readonly title: string;
  readonly kicker?: string;
  readonly lead?: string;
  readonly crumbs?: readonly Crumb[];
  readonly standing?: Standing;
  /** What this reader can do here, the usual thing first. */
  readonly actions?: readonly Crumb[];
  readonly status?: number;
  readonly body: ComponentChildren;
}

/** A page of the funding, with the way to the others. */
export function fundingPage(
  visit: Visit,
  { kicker, lead, standing, actions = [], body, ...options }: Options,
): Response {
  const { lang, viewer } = visit;
  const open = rooms.filter(
    (one) => !('verbs' in one) || one.verbs.some((verb) => mayWithAny(viewer, fundingPermissions, verb)),
  );
  return page(visit, {
    ...options,
    body: (
      <>
        {!options.crumbs && !visit.site.menu && (
          <nav class="no-print" aria-label={fundingWords.funding[lang]}>
            <ul class="view-tabs">
              {open.map((one) => (
                <li key={one.path}>
                  <a href={visit.href(one.path)} aria-current={visit.path === one.path ? 'page' : undefined}>
                    {one[lang]}
                  </a>
                </li>
              ))}
            </ul>
          </nav>
        )}
        <header class="page-head">
          {kicker && <p class="page-kicker">{kicker}</p>}
          <h1>{options.title}</h1>
          {lead && <p class="lead">{lead}</p>}
          {actions.length > 0 && (
            <div class="page-actions no-print">
              {actions.map(({ path, label }, rank) => (
                <a
                  key={path}
                  class="button"
                  data-kind={rank > 0 ? 'secondary' : undefined}
                  href={visit.href(path)}
                >
                  {label}
                </a>
              ))}
            </div>
          )}
        </header>
        {standing === 'rehearsal' && <RehearsalNotice lang={lang} />}
        {body}
      </>
    ),
  });
}

export function RehearsalNotice({ lang }: { readonly lang: Lang }) {
  return (
    <div class="notice" data-kind="warning">
      <p>{fundingWords.rehearsal[lang]}</p>
    </div>
  );
}

export function fundingCrumb(lang: Lang): Crumb {
  return { path: fundingPath, label: fundingWords.funding[lang] };
}

/** Says why a button that the reader expects is not there. */
export function ObstacleNotice({ text }: { readonly text: string }) {
  return (
    <div class="notice" data-kind="info">
      <p>{text}</p>
    </div>
  );
}
