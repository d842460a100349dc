import { grantListing } from '#funding/public.ts';
import type { CallListing } from '#intake/public.ts';
import { labelListing } from '#label/public.ts';
import { placeListing } from '#outreach/public.ts';

/** The kinds of call on the home page, in the search and in the sitemap. */
export const callListings: readonly CallListing[] = [grantListing, labelListing, placeListing];
