// The records whose changes webhooks announce: those that /api/v1 gives to the endpoint's mandate.

import { resources } from '#app/api/v1/resources.ts';
import { registrationVersions } from '#events/api/registrations.queries.ts';
import { versionBatches } from '#kit/api/versions.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { findScope } from '#people/public.ts';
import type { WebhookSource, WebhookSources } from '#people/webhooks/queries.ts';
import type { WatchedRecord } from '#people/webhooks/rules.ts';
import {
  actorVersions,
  contactVersions,
  factVersions,
  membershipVersions,
} from '#register/directory/workspace/versions.queries.ts';

/** In the viewer's territory, if they have one. */
async function scoped(ctx: Ctx, { acting }: Viewer): Promise<Ctx> {
  const territory = acting && (await findScope(ctx, 'territory', acting.organisationId));
  return { ...ctx, territory: territory ?? undefined };
}

/** Erasures are journalled under `people`. */
const registerSubjects = ['register', 'people/person', 'people/address', 'people/retention'];

/** These lists are too long to read through the API after each write. */
function ofRegister(read: (ctx: Ctx) => Promise<readonly WatchedRecord[]>): WebhookSource {
  return {
    dependsOn: registerSubjects,
    read: async (ctx, viewer) => {
      const own = await scoped(ctx, viewer);
      return own.territory ? read(own) : [];
    },
  };
}

/** A version is the hash of the API's own answer, so a change that this viewer cannot see gives no event. */
function ofApi(name: string, dependsOn: readonly string[], filters: object = {}): WebhookSource {
  return {
    dependsOn,
    read: async (ctx, viewer) => {
      const resource = present(
        resources.find((one) => one.name === name),
        `the API serves ${name}`,
      );
      const own = resource.byTerritory ? await scoped(ctx, viewer) : ctx;
      const request = { ctx: own, viewer, lang: 'fr', publicUrl: '' } as const;
      const versions: WatchedRecord[] = [];
      for await (const batch of versionBatches(resource, request, filters)) versions.push(...batch);
      return versions;
    },
  };
}

export const webhookSources: WebhookSources = {
  actor: ofRegister(actorVersions),
  fact: ofRegister(factVersions),
  contact: ofRegister(contactVersions),
  mail_status: ofApi('mail-statuses', ['register', 'events', 'people']),
  membership: ofRegister(membershipVersions),
  note: ofApi('notes', registerSubjects),
  need: ofApi('needs', ['register']),
  introduction: ofApi('introductions', registerSubjects),
  survey_answer: ofApi('survey-answers', registerSubjects),
  post: ofApi('posts', ['site'], { state: ['published', 'unpublished'] }),
  place_call: ofApi('calls', ['outreach', 'people/organisation'], { kind: 'place' }),
  place_application: ofApi('applications', ['outreach', 'jury', ...registerSubjects], { kind: 'place' }),
  event: ofApi('events', ['events']),
  registration: {
    ...ofRegister(registrationVersions),
    dependsOn: ['events', 'people/person', 'people/address'],
  },
  cohort: ofApi('cohorts', ['champions', 'register']),
  call: ofApi('calls', ['label', 'funding']),
  application: ofApi('applications', ['label', 'funding', 'evidence', 'people/organisation']),
  award: ofApi('awards', ['funding']),
  deliberation: ofApi('deliberations', ['council', 'people/organisation']),
};
