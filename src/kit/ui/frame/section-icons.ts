import type { MenuEntry } from '../../http/workspace.ts';
import type { IconName } from '../icons/icon.tsx';

const sectionIcons: Readonly<Record<MenuEntry['section'], IconName>> = {
  home: 'home',
  application: 'award',
  company: 'building',
  inbox: 'inbox',
  directory: 'building',
  people: 'people',
  memberships: 'euro',
  surveys: 'checklist',
  events: 'calendar',
  missions: 'plane',
  site: 'layout',
  mail: 'mail',
  calls: 'megaphone',
  champions: 'trophy',
  annualReports: 'chart',
  figures: 'chart',
  ownApplications: 'document',
  reviews: 'star',
  candidatures: 'document',
  labels: 'award',
  funding: 'wallet',
  envelopes: 'wallet',
  applications: 'document',
  payments: 'euro',
  reports: 'checklist',
  abroad: 'globe',
  sittings: 'council',
  deliberations: 'vote',
  members: 'people',
  users: 'people',
  journal: 'history',
  settings: 'settings',
};

export function iconOf({ section }: Pick<MenuEntry, 'section'>): IconName {
  return sectionIcons[section];
}
