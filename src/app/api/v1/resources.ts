import type { Resource } from '#kit/api/resource.ts';
import { actorResource, columnResource } from '#register/api/actors.page.ts';

/** Everything under /api/v1: one list for the server, the OpenAPI document and the tests. */
export const resources: readonly Resource[] = [actorResource, columnResource];
