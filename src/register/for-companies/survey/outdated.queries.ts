import { sql } from 'kysely';
import { among } from '#kit/db/parameters.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { type LaterEdit, readLaterEdits } from '#register/actors/publishing/later-edits.queries.ts';
import { allValues, changedKeys } from './answer.rules.ts';
import type { Answer } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

/** By the key of an answer's field, the last edit made since it was sent. It is the company's if any was. */
export type Outdated = ReadonlyMap<string, LaterEdit>;

type Sent = Pick<Answer, 'id' | 'answers' | 'confidential' | 'logo'> &
  Partial<Pick<Answer, 'original' | 'correctedAt'>>;

/** By answer. A value that the team corrected after the edit is not outdated. */
export async function readOutdated(
  { db }: Reader,
  campaign: Campaign,
  answers: readonly Sent[],
): Promise<Map<string, Outdated>> {
  if (answers.length === 0) return new Map();
  const byId = new Map(answers.map((one) => [one.id, one]));
  const waiting = sql`select r.id, i.actor_id, r.at, r.last_ranks, i.campaign_id
    from register.survey_answer as r join register.survey_invitation as i on i.id = r.invitation_id
    where ${among('r.id', [...byId.keys()])}`;
  const keys = new Map<string | null, string>([
    ...['headcount', 'turnover', 'raised'].map((key) => [`${key}_${campaign.year}`, key] as const),
    ...campaign.questions.map(({ key, column }) => [column, key] as const),
  ]);
  const outdated = new Map<string, Map<string, LaterEdit>>();
  for (const edit of await readLaterEdits(db, waiting)) {
    const key = keys.get(edit.key) ?? edit.key;
    const answer = byId.get(edit.id);
    if (!answer || !(key === 'logo' ? answer.logo : key in allValues(answer))) continue;
    const { original, correctedAt } = answer;
    if (original && correctedAt && correctedAt >= edit.at && changedKeys(original, answer).includes(key))
      continue;
    const own = outdated.get(edit.id) ?? new Map<string, LaterEdit>();
    own.set(key, own.get(key)?.side === 'company' ? { ...edit, side: 'company' } : edit);
    outdated.set(edit.id, own);
  }
  return outdated;
}

export function withoutOutdated<One extends Sent>(answer: One, outdated: Outdated | undefined): One {
  if (outdated === undefined) return answer;
  const current = (values: Sent['answers']): Sent['answers'] =>
    Object.fromEntries(Object.entries(values).filter(([key]) => !outdated.has(key)));
  return {
    ...answer,
    answers: current(answer.answers),
    confidential: current(answer.confidential),
    logo: outdated.has('logo') ? null : answer.logo,
  };
}
