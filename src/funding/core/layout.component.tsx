import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import type { Tab } from '#kit/ui/page-head.tsx';
import type { Standing } from '../model/envelope.rules.ts';
import { applicationsPath, awardsPath, callsPath, fundingPath, paymentsPath } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { fundingWords } from './messages.ts';

const tabs = [
  { path: fundingPath, fr: 'Vue d’ensemble', en: 'Overview' },
  { path: callsPath, fr: 'Appels', en: 'Calls' },
  { path: applicationsPath, fr: 'Dossiers', en: 'Applications', verbs: ['applications.list'] },
  { path: awardsPath, fr: 'Aides', en: 'Awards', verbs: ['applications.list'] },
  { path: paymentsPath, fr: 'Paiements', en: 'Payments', verbs: ['books.audit', 'envelope.manage'] },
  { path: `${fundingPath}/portefeuille`, fr: 'Portefeuille', en: 'Portfolio' },
  { path: '/international', fr: 'International', en: 'International' },
  { path: `${fundingPath}/nature`, fr: 'En nature', en: 'In kind' },
  { path: `${fundingPath}/rapport`, fr: 'Rapport', en: 'Report' },
  { path: `${fundingPath}/exports`, fr: 'Exports', en: 'Exports' },
] as const;

/** The tabs of the public funding pages. A signed-in person has the side menu instead. */
export function fundingTabs({ lang, viewer, site }: Visit): Tab[] {
  if (site.menu) return [];
  return tabs
    .filter(
      (one) => !('verbs' in one) || one.verbs.some((verb) => mayWithAny(viewer, fundingPermissions, verb)),
    )
    .map((one) => ({ path: one.path, label: one[lang] }));
}

/** The warning shown on every page of the rehearsal accounts. */
export function rehearsalNotice(standing: Standing | undefined, lang: Lang): NoticeProps | null {
  return standing === 'rehearsal' ? { kind: 'warning', text: fundingWords.rehearsal[lang] } : null;
}

/** Beside a title, unless the frame already marks the example there. */
export function RehearsalBadge({
  visit: { lang, site },
  standing,
}: {
  readonly visit: Visit;
  readonly standing: Standing;
}): VNode | null {
  if (standing === 'real' || (site.menu && site.example && !site.isCopy)) return null;
  return <span class="badge">{fundingWords.rehearsalMark[lang]}</span>;
}

export function RehearsalNotice({ lang }: { readonly lang: Lang }): VNode {
  return <Notice kind="warning" text={fundingWords.rehearsal[lang]} />;
}

export function fundingCrumb(lang: Lang): Crumb {
  return { path: fundingPath, label: fundingWords.funding[lang] };
}
