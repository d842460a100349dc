import type { RequestStore } from '#intake/public.ts';

export const fundingRequests: RequestStore = { schema: 'funding', ownerColumn: 'application_id' };
