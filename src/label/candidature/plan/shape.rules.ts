// A plan in dossier.json and in the API.
import { z } from 'zod';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import {
  funderKinds,
  fundingStates,
  type Plan,
  planActionsMax,
  planPrioritiesMax,
} from '../../model/plan.rules.ts';

/** As for the commitments of dossier.json. */
const commitmentsMax = 1000;

const id = z.string().min(1).max(100);
const text = z.string().max(10_000);
const date = z.string().refine(isPartialDate).nullable().describe('A year, a month or a day');
const cents = z.int().min(0);
const image = z.object({ sha256: z.string().regex(/^[0-9a-f]{64}$/), width: z.int(), height: z.int() });

const amount = z.object({
  totalCents: cents
    .nullable()
    .describe('Null if it is unknown. What it has beyond `byYear` belongs to no year'),
  byYear: z.record(z.string().regex(/^\d{4}$/), cents),
});

const action = z.object({
  id,
  title: text,
  description: text,
  priority: text.nullable(),
  lead: text.nullable(),
  start: date,
  end: date,
  cost: amount,
  isRunningCosts: z.boolean(),
  finding: z.object({ key: text, title: text, isAnswered: z.boolean() }).nullable(),
});

const target = z.object({
  id: id.describe('Its commitment'),
  actionId: id.nullable(),
  wording: text,
  startValue: z.number().nullable(),
  value: z.number().nullable(),
  due: date,
});

const fundingLine = z.object({
  id: id.describe('Its commitment'),
  funder: text,
  funderKind: z.enum(funderKinds).nullable(),
  wording: text,
  kind: z.enum(['cash', 'in_kind']),
  amount,
  actionId: id.nullable(),
  state: z.enum(fundingStates),
  isStatedByTeam: z.boolean().describe('The evidence of its state is outside Totem'),
  stateDay: date,
  isNamedInPublic: z.boolean(),
});

const post = z.object({
  id,
  title: text,
  line: text,
  isFilled: z.boolean(),
  since: date,
  name: text.nullable(),
  portrait: image.nullable(),
});

const place = z.object({
  name: text,
  squareMetres: z.number().min(0).nullable(),
  opening: date,
  provider: text.nullable(),
  picture: image.extend({ alt: text }).nullable(),
});

export const planShape = z.object({
  ambition: text,
  years: z.array(z.int()).max(100).readonly(),
  priorities: z.array(text).max(planPrioritiesMax).readonly(),
  actions: z.array(action).max(planActionsMax).readonly(),
  targets: z.array(target).max(commitmentsMax).readonly(),
  funding: z.array(fundingLine).max(commitmentsMax).readonly(),
  posts: z.array(post).max(100).readonly(),
  board: z
    .array(z.object({ college: text, seats: z.int() }))
    .max(100)
    .readonly(),
  place: place.nullable(),
}) satisfies z.ZodType<Plan>;
