import { readdir, readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findScope } from '#people/public.ts';
import { actorFields, type Field, membershipFields, shippedField } from '#register/public.ts';
import type { Cohort, Owner } from '../core/cohort.rules.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import { withFieldLabels } from './field-criteria.rules.ts';
import { type Edition, everyCriterion, type RuleContent, type RuleSet } from './rule-set.rules.ts';

type Reader = Pick<Ctx, 'db'>;

async function latestVersions({ db }: Reader, owner: Owner, id: string | null): Promise<RuleSet[]> {
  const { rows } = await sql<Omit<RuleSet, 'owner'>>`
    select distinct on (s.id) s.id, v.version, v.content
    from champions.rule_set as s join champions.rule_version as v on v.rule_set_id = s.id
    where s.owner_id = ${owner.id} ${id === null ? sql`` : sql`and s.id = ${id}`}
    order by s.id desc, v.version desc`.execute(db);
  return rows.map((row) => ({ ...row, owner }));
}

/** An owner's rule sets, each in its latest version. */
export function listRuleSets(ctx: Reader, owner: Owner): Promise<RuleSet[]> {
  return latestVersions(ctx, owner, null);
}

/** Null for another owner's. */
export async function findRuleSet(ctx: Reader, owner: Owner, id: string): Promise<RuleSet | null> {
  return isId(id) ? ((await latestVersions(ctx, owner, id))[0] ?? null) : null;
}

/** The version that a cohort was published with. */
export async function rulesOfCohort({ db }: Reader, cohort: Cohort): Promise<RuleContent> {
  const { rows } = await sql<{ content: RuleContent }>`select content from champions.rule_version
    where rule_set_id = ${cohort.ruleSetId} and version = ${cohort.ruleVersion}`.execute(db);
  return present(rows[0], 'a cohort has its rules').content;
}

const testableKeys = ['commune', 'kind', 'domains'] as const;

/** The fields that an owner's criteria may test, private ones included. The programme has no columns, sectors or kinds of its own. */
export async function testableFields({ db }: Reader, owner: Owner): Promise<Field[]> {
  const territory = owner.kind === 'territory' ? await findScope({ db }, 'territory', owner.id) : null;
  if (!territory) return testableKeys.map((key) => shippedField(key));
  return [...(await actorFields({ db, territory })), ...(await membershipFields({ db, territory }))].filter(
    (field) => field.own || testableKeys.some((key) => key === field.key),
  );
}

/** A cohort's rules as anybody may read them: a criterion on a column that is private today stays unnamed. */
export async function publicRules(ctx: Reader, cohort: Cohort): Promise<RuleContent> {
  const rules = await rulesOfCohort(ctx, cohort);
  if (!everyCriterion(rules).some((one) => one.test)) return rules;
  const fields = await testableFields(ctx, cohort.owner);
  return withFieldLabels(
    rules,
    fields.filter((field) => field.public),
  );
}

/** The territory's rule sets that test this field. */
export async function ruleSetsUsing(
  ctx: Pick<Ctx, 'db' | 'territory'>,
  key: string,
): Promise<{ name: Said; path: string }[]> {
  const { territory } = ctx;
  const ruleSets = territory ? await listRuleSets(ctx, { ...territory, kind: 'territory', name: '' }) : [];
  return ruleSets
    .filter(({ content }) => everyCriterion(content).some((one) => one.test?.key === key))
    .map((ruleSet) => ({ name: ruleSet.content.title, path: ruleSetPath(ruleSet) }));
}

/** One file each; the file's name is the edition's id. */
export async function listEditions(): Promise<Edition[]> {
  const folder = new URL('../../../templates/editions/', import.meta.url);
  const files = (await readdir(folder)).filter((name) => name.endsWith('.json')).sort();
  return Promise.all(
    files.map(async (name) => ({
      ...JSON.parse(await readFile(new URL(name, folder), 'utf8')),
      id: name.slice(0, -'.json'.length),
    })),
  );
}

export async function findEdition(id: string | null | undefined): Promise<Edition | null> {
  return id ? ((await listEditions()).find((one) => one.id === id) ?? null) : null;
}
