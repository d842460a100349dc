// How an answer's figures are stored, given what the company has chosen on its page since.
import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { readChoices, storedFigures } from '../publishing/queries.ts';
import {
  type FigureGroup,
  groupOf,
  keeps,
  type Side,
  type YearlyName,
  yearSubject,
} from '../publishing/rules.ts';
import type { Answer } from './queries.ts';

interface Visibility {
  /** Undefined if the answer asks for nothing. */
  readonly hiddenBy: Side | undefined;
  /** The ids of the public figures that stay beside it. */
  readonly kept: readonly string[];
}

export type VisibilityOf = (answer: Answer, name: YearlyName) => Visibility;

/** The team may have changed the value, or made it confidential, when correcting the answer. */
function hiderOf(answer: Answer, name: YearlyName, isHiddenByCompany: boolean): Side | undefined {
  const sent = answer.original ?? answer;
  const isOwnValue = sent.answers[name] === (answer.confidential[name] ?? answer.answers[name]);
  if (isHiddenByCompany && isOwnValue) return 'company';
  if (!(name in answer.confidential)) return undefined;
  return name in sent.confidential ? 'company' : 'team';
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
    const hiddenBy = hiderOf(answer, name, keeps('company', about, choices.get(answer.actorId)));
    const keepsPublic = hiddenBy === 'company' && published.get(answer.id)?.includes(about.group);
    const kept = keepsPublic ? (open.get(answer.actorId + subject) ?? []) : [];
    return { hiddenBy, kept: kept.map((one) => one.id) };
  };
}
