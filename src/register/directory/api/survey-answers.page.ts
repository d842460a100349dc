import { z } from 'zod';
import { pageOf, passes } from '#kit/api/paging.ts';
import { declareResource, type Resource } from '#kit/api/resource.ts';
import { saidShape } from '#kit/api/shapes.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { type CellValue, isNumeric } from '#kit/fields/field.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { isNeedKey, needFields } from '#register/actors/needs/cells.rules.ts';
import { type Answer, readAnswers, readCampaigns } from '#register/for-companies/survey/queries.ts';
import {
  type Campaign,
  profileFields,
  surveyFields,
  tableKeys,
  valueText,
} from '#register/for-companies/survey/questions.rules.ts';
import { actorFilter, isTeamOf } from './actor-reference.page.ts';
import { stateWords, surveyAnswerWords } from './daily.messages.ts';
import { factWords } from './messages.ts';
import { actorOfRow } from './owners.queries.ts';
import { filteredActors, ownTerritory, team } from './team.page.ts';

const stateShape = z.enum(['waiting', 'accepted', 'refused', 'replaced']);
const valueShape = z
  .union([z.string(), z.number(), z.boolean(), z.array(z.string())])
  .nullable()
  .describe('An amount in cents, a choice by its key. Null for a blank, a table or a need');

const answerRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  surveyId: z.uuid(),
  year: z.int(),
  actorId: z.uuid(),
  state: stateShape,
  name: z.string().nullable(),
  email: z.string().nullable(),
  sentAt: z.iso.datetime(),
  correctedAt: z.iso.datetime().nullable(),
  answers: z.array(
    z.object({
      key: z.string(),
      label: saidShape,
      value: valueShape,
      text: saidShape.describe('The answer as a page shows it'),
      confidential: z.boolean().describe('The company marked it confidential in this answer'),
    }),
  ),
});
type AnswerRecord = z.output<typeof answerRecord>;

interface Row extends Answer {
  readonly campaign: Campaign;
  readonly fields: readonly Field[];
}

async function rowsOf(
  db: ReadDb,
  territory: Scope,
  actorIds?: readonly string[],
  year?: number,
): Promise<Row[]> {
  const ctx = { db, territory };
  const profile = profileFields(await actorFields(ctx));
  const rows: Row[] = [];
  for (const campaign of (await readCampaigns(ctx)).filter((one) => passes(year, one.year))) {
    const fields = [...surveyFields(campaign), ...profile, ...needFields];
    for (const answer of await readAnswers(ctx, campaign.id, actorIds))
      rows.push({ ...answer, campaign, fields });
  }
  return rows;
}

function jsonValue(field: Field, value: CellValue): z.output<typeof valueShape> {
  if (typeof value !== 'string') return value && [...value];
  if (field.type === 'boolean') return value === 'yes';
  return isNumeric(field) && Number.isFinite(Number(value)) ? Number(value) : value;
}

function recordOf({ campaign, fields, ...row }: Row, territory: Scope): AnswerRecord {
  const values = { ...row.answers, ...row.confidential };
  const tables = tableKeys(campaign);
  const answers = fields
    .filter(({ key }) => key in values)
    .map((field) => {
      const { key, label } = field;
      const value = values[key] ?? null;
      return {
        key,
        label,
        value: tables.includes(key) || isNeedKey(key) ? null : jsonValue(field, value),
        text: { fr: valueText(field, value, 'fr'), en: valueText(field, value, 'en') },
        confidential: key in row.confidential,
      };
    });
  return {
    id: row.id,
    territory: territory.slug,
    surveyId: campaign.id,
    year: campaign.year,
    actorId: row.actorId,
    state: row.state,
    name: row.name,
    email: row.email,
    sentAt: row.at.toISOString(),
    correctedAt: row.correctedAt?.toISOString() ?? null,
    answers,
  };
}

export const surveyAnswerResource: Resource = declareResource({
  name: 'survey-answers',
  singular: 'SurveyAnswer',
  title: surveyAnswerWords.title,
  description: surveyAnswerWords.description,
  byTerritory: true,
  readers: team,
  needsFullToken: true,
  record: answerRecord,
  filters: {
    actor: actorFilter,
    year: { shape: z.coerce.number().int().min(1), said: factWords.year },
    state: { shape: z.array(stateShape), said: stateWords },
  },
  list: async (request, { actor, year, state }, page) => {
    const territory = ownTerritory(request);
    const rows = await rowsOf(request.ctx.db, territory, await filteredActors(request, actor), year);
    const kept = rows.filter((row) => passes(state, row.state));
    return pageOf(kept, page, (row) => recordOf(row, territory));
  },
  find: async (request, id) => {
    const actor = await actorOfRow(request.ctx, id);
    if (!actor || !isTeamOf(request, actor.territory.id)) return null;
    const row = (await rowsOf(request.ctx.db, actor.territory, [actor.id])).find((one) => one.id === id);
    return row ? recordOf(row, actor.territory) : null;
  },
});
