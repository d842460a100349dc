// How an answer's figures are stored, given what the company has chosen on its page since.
import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { readChoices, storedFigures } from '#register/actors/publishing/queries.ts';
import {
  type FigureGroup,
  groupOf,
  hiderOfNew,
  type Side,
  type YearlyName,
  yearSubject,
} from '#register/actors/publishing/rules.ts';
import type { Answer } from './queries.ts';

interface Visibility {
  readonly hiddenBy: Side | null;
  /** A value that the profile already has is stored again, in order to hide it. */
  readonly hidesKnown: boolean;
  /** The ids of the public figures that stay beside it. */
  readonly kept: readonly string[];
}

export type VisibilityOf = (answer: Answer, name: YearlyName) => Visibility;

/** Who marked the value as confidential. The team may have done so, or changed the value, when correcting the answer. */
function originOf(answer: Answer, name: YearlyName): { asked: Side | null; isFromCompany: boolean } {
  const sent = answer.original ?? answer;
  const marker = name in sent.confidential ? 'company' : 'team';
  return {
    asked: name in answer.confidential ? marker : null,
    isFromCompany: sent.answers[name] === (answer.confidential[name] ?? answer.answers[name]),
  };
}

export async function readVisibilities(
  db: ReadDb,
  year: number,
  answers: readonly Answer[],
): Promise<VisibilityOf> {
  const ids = answers.map((one) => one.id);
  const { rows } = await sql<{ id: string; groups: FigureGroup[] }>`
    select id, published_groups as groups from register.survey_answer
    where ${among('id', ids)} and published_groups is not null`.execute(db);
  const published = new Map(rows.map((row) => [row.id, row.groups]));
  const publishers = answers.filter((one) => published.has(one.id)).map((one) => one.actorId);
  const figures = await storedFigures({ db }, publishers, year);
  const open = Map.groupBy(
    figures.filter((one) => one.stands && one.hiddenBy === null && one.type !== null),
    (one) => one.actorId + one.subject,
  );
  const choices = await readChoices(
    db,
    answers.map((one) => one.actorId),
  );
  return (answer, name) => {
    const subject = yearSubject(name, year);
    const about = { group: groupOf(name === 'raised' ? 'round' : name), subject };
    const origin = originOf(answer, name);
    const hiddenBy = hiderOfNew(about, origin, choices.get(answer.actorId), []);
    const keepsPublic = hiddenBy === 'company' && published.get(answer.id)?.includes(about.group);
    const kept = keepsPublic ? (open.get(answer.actorId + subject) ?? []) : [];
    const hidesKnown = (origin.asked !== null || hiddenBy === 'company') && kept.length === 0;
    return { hiddenBy, hidesKnown, kept: kept.map((one) => one.id) };
  };
}
