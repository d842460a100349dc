import type { CallKindPages } from '#intake/public.ts';
import { nationalListing } from './queries.ts';

/** They are only listed here: the office's site runs them. */
export const nationalCallPages: CallKindPages = {
  ...nationalListing,
  prize: nationalListing.name,
  about: nationalListing.name,
  covers: [],
  isInMenu: () => false,
  mayOpen: () => false,
  starts: async () => ({ links: [] }),
  managed: async () => ({ drafts: [], applications: new Map() }),
  underWay: async () => [],
};
