import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { juryAnswers, juryQuestionnaire } from '#kit/questionnaire/reading/for-jury.ts';
import type { DepositContent } from '../../../model/deposit-content.rules.ts';
import type { DraftQuestionnaire } from '../../../model/questionnaire.rules.ts';

/** Until its first deposit, a dossier answers the call's latest version. It then keeps the questions of that deposit. Null without any. */
export async function findQuestionnaire(
  ctx: Pick<Ctx, 'db' | 'now'>,
  candidatureId: string,
): Promise<DraftQuestionnaire | null> {
  const { rows } = await sql<Omit<DraftQuestionnaire, 'filedOn'> & { filedAt: Date | null }>`
    select asking.version, asking.content -> 'questionnaire' as asked, typed.content as typed,
      (select min(deposit.at) from label.deposit
        where candidature_id = candidature.id and candidature.known_from <> 'never') as "filedAt"
    from label.candidature
    join label.edition as opened on opened.id = candidature.edition_id
    join label.edition as asking on asking.slug = opened.slug and asking.version = coalesce(
      (select coalesce((content -> 'questionnaire' ->> 'version')::int, 0) from label.deposit
        where candidature_id = candidature.id and candidature.known_from <> 'never' order by number desc limit 1),
      (select max(version) from label.edition where slug = opened.slug))
    left join label.questionnaire_draft as typed on typed.candidature_id = candidature.id
    where candidature.id = ${candidatureId} and asking.content -> 'questionnaire' -> 'items' -> 0 is not null`.execute(
    ctx.db,
  );
  if (!rows[0]) return null;
  const { filedAt, ...draft } = rows[0];
  return { ...draft, filedOn: civilDay(filedAt ?? ctx.now()) };
}

/** That of one version of a call, for a form that was drawn under it. */
export async function questionnaireAt(
  ctx: Pick<Ctx, 'db'>,
  slug: string,
  version: string,
): Promise<Questionnaire | undefined> {
  const { rows } = await sql<{ asked: Questionnaire | null }>`
    select content -> 'questionnaire' as asked from label.edition where slug = ${slug} and version::text = ${version}`.execute(
    ctx.db,
  );
  return rows[0]?.asked ?? undefined;
}

/** Those of all the versions of a call that have one, oldest first. */
async function questionnaireVersions(ctx: Pick<Ctx, 'db'>, slug: string): Promise<Questionnaire[]> {
  const { rows } = await sql<{ asked: Questionnaire | null }>`
    select content -> 'questionnaire' as asked from label.edition where slug = ${slug} order by version`.execute(
    ctx.db,
  );
  return rows.flatMap(({ asked }) => asked ?? []);
}

/** Without the answers that any version of the call hides from the jury. */
export async function contentForJury(ctx: Pick<Ctx, 'db'>, content: DepositContent): Promise<DepositContent> {
  const { questionnaire, call } = content;
  if (!questionnaire) return content;
  const asked = juryQuestionnaire(questionnaire.asked, await questionnaireVersions(ctx, call.slug));
  const answers = juryAnswers(asked, questionnaire.answers);
  return { ...content, questionnaire: { ...questionnaire, asked, answers } };
}
