// The tabs of an award's page.

import type { ComponentChildren, VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Tab } from '#kit/ui/page-head.tsx';
import { TabPanels } from '../core/tab-panels.component.tsx';
import { type Application, isAward } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';

const tabNames = {
  apercu: { fr: 'Aperçu', en: 'Overview' },
  rapports: { fr: 'Rapports', en: 'Reports' },
  comptes: { fr: 'Écritures', en: 'Ledger' },
  decision: { fr: 'Décision et documents', en: 'Decision and documents' },
  demande: { fr: 'Demande', en: 'Application' },
} as const satisfies Record<string, Said>;
export type AwardTab = keyof typeof tabNames;

const tabs = Object.keys(tabNames) as AwardTab[];

/** Where the result of a step is shown. */
const tabsAfter: ReadonlyMap<string | null, AwardTab> = new Map([
  ['correctCosts', 'rapports'],
  ['approveAmendment', 'decision'],
]);

function currentTab({ url: { searchParams } }: Visit): AwardTab {
  return (
    tabs.find((one) => one === searchParams.get('onglet')) ??
    tabsAfter.get(searchParams.get('fait')) ??
    'apercu'
  );
}

export function tabPath({ id }: Application, tab: AwardTab): string {
  return tab === 'apercu' ? applicationPath(id) : `${applicationPath(id)}?onglet=${tab}`;
}

export function awardTabs(visit: Visit, application: Application): Tab[] {
  if (!isAward(application)) return [];
  return tabs.map((tab) => ({
    path: tabPath(application, tab),
    label: tabNames[tab][visit.lang],
    current: tab === currentTab(visit),
  }));
}

interface Props {
  readonly visit: Visit;
  readonly panels: Readonly<Record<AwardTab, ComponentChildren>>;
}

export function AwardPanels({ visit, panels }: Props): VNode {
  return <TabPanels current={currentTab(visit)} panels={panels} />;
}
