import { z } from 'zod';
import { pageOf, passes } from '#kit/api/paging.ts';
import { declareResource, type Resource } from '#kit/api/resource.ts';
import { introductionsById, readIntroductions } from '#register/for-companies/introductions/queries.ts';
import {
  countedOutcome,
  type Introduction,
  outcomes,
  stageOf,
} from '#register/for-companies/introductions/rules.ts';
import { actorFilter, isTeamOf } from './actor-reference.page.ts';
import { introductionWords, stateWords } from './daily.messages.ts';
import { territoryOfRow } from './owners.queries.ts';
import { filteredActors, ownTerritory, team } from './team.page.ts';

const stateShape = z
  .enum(['team', 'company', 'accepted', 'declined', 'refused', 'withdrawn', 'closed'])
  .describe('team, company: whom it waits for. A company declines; the team refuses');

const introductionRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  requestId: z.uuid().describe('The same for all the companies of one request'),
  actorId: z.uuid(),
  askedAt: z.iso.datetime(),
  state: stateShape,
  fromTeam: z.boolean(),
  name: z.string().nullable().describe('Of the person who asks. Null once erased, like the next three'),
  email: z.string().nullable(),
  organisation: z.string().nullable(),
  message: z.string().nullable(),
  outcome: z.enum(outcomes).nullable(),
  mission: z.string().nullable(),
});
type IntroductionRecord = z.output<typeof introductionRecord>;

/** Null until its sender has confirmed it. */
function recordOf(row: Introduction): IntroductionRecord | null {
  const state = stageOf(row);
  if (row.state === 'unconfirmed' || state === 'unconfirmed') return null;
  const { name = null, email = null, organisation = null, message = null } = row.sender ?? {};
  return {
    id: row.id,
    territory: row.territory.slug,
    requestId: row.requestId,
    actorId: row.actorId,
    askedAt: row.at.toISOString(),
    state,
    fromTeam: row.isFromTeam,
    name,
    email,
    organisation,
    message,
    outcome: countedOutcome(row),
    mission: row.mission,
  };
}

export const introductionResource: Resource = declareResource({
  name: 'introductions',
  singular: 'Introduction',
  title: introductionWords.title,
  description: introductionWords.description,
  byTerritory: true,
  readers: team,
  needsFullToken: true,
  record: introductionRecord,
  filters: { actor: actorFilter, state: { shape: z.array(stateShape), said: stateWords } },
  list: async (request, { actor, state }, page) => {
    const territory = ownTerritory(request);
    const actorIds = await filteredActors(request, actor);
    const records = (await readIntroductions({ db: request.ctx.db, territory }))
      .flatMap((row) => recordOf(row) ?? [])
      .filter((one) => passes(actorIds, one.actorId) && passes(state, one.state));
    return pageOf(records, page, (one) => one);
  },
  find: async (request, id) => {
    const territory = await territoryOfRow(request.ctx, 'introduction', id);
    if (!territory || !isTeamOf(request, territory.id)) return null;
    const [row] = await introductionsById({ db: request.ctx.db, territory }, [id]);
    return row ? recordOf(row) : null;
  },
});
