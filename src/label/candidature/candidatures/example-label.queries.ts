import { type RawBuilder, sql } from 'kysely';
import { eventRows } from '#journal/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { storySubject } from '#people/public.ts';
import { noCallSlug } from '../../model/no-call.rules.ts';

/**
 * Whether a candidature is the label of one of the example's fictitious territories: the only rehearsals that answer no call.
 * They have results, but no dossier to examine.
 */
export function isExampleLabel(alias: string): RawBuilder<boolean> {
  return sql`(${sql.ref(`${alias}.standing`)} = 'rehearsal'
    and ${sql.ref(`${alias}.edition_id`)} in (select id from label.edition where slug = ${sql.lit(noCallSlug)}))`;
}

/** Whether a candidature is the one of the example's story, and got its label. It then counts among the fictitious labels. */
export function isStoryLabel(alias: string): RawBuilder<boolean> {
  const id = sql.ref(`${alias}.id`);
  return sql`(${id} = ${sql.lit(exampleId('candidature/digital-grenoble-repetition'))}
    and exists (select from label.candidature_transition where candidature_id = ${id} and event = 'labelled')
    and exists (select from ${eventRows('example.loaded')} as loaded where subject = ${sql.lit(storySubject)}))`;
}
