// The mail to others that names a person. Words are looked up in an index, so the cost does not grow with the rest of the outbox.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { addressesOf } from '../core/persons.queries.ts';
import { everyMailing, type MailingWithPassages } from '../outbox/mailings/queries.ts';
import { type StoredMailing, withoutMentions } from '../outbox/mailings/rules.ts';
import { mentionFinder } from './mentions.rules.ts';

type Reader = Pick<Ctx, 'db'>;

/** SQL condition on `people.outbox_message`: its own text has all the words of one of the person's names or addresses. */
export function mayMention({ names, addresses }: ErasedPerson): RawBuilder<boolean> {
  const words = sql`people.words(subject || ' ' || body || ' ' || coalesce(kept_text, '') || ' ' || coalesce(reply_to, ''))`;
  const each = [...names, ...addresses].map((term) => sql`${words} @> people.words(${term})`);
  return sql`erased_at is null and (${sql.join([sql`false`, ...each], sql` or `)})`;
}

interface NamingMailing {
  readonly mailing: StoredMailing;
  /** Without the lines that name the person. Null if none does. */
  readonly erased: StoredMailing | null;
  /** The indexes of its shared passages that name them. */
  readonly passages: readonly number[];
}

export async function mailingsNaming(
  reader: Reader,
  { addresses, names, namesakes }: ErasedPerson,
): Promise<NamingMailing[]> {
  const [holdsName, holdsAddress, holdsNamesake] = [
    mentionFinder(names),
    mentionFinder(addresses),
    mentionFinder(namesakes),
  ];
  const mailings = await everyMailing(reader);
  const authors = await addressesOf(reader, [...new Set(mailings.map((one) => one.authorId))]);
  return mailings.flatMap(({ sharedTexts, ...mailing }: MailingWithPassages) => {
    const { authorId, subject, content } = mailing;
    const isNamesakes = holdsNamesake(
      `${authors.get(authorId)} ${subject} ${content?.text} ${content?.otherText}`,
    );
    const mentions = (text: string): boolean => holdsAddress(text) || (!isNamesakes && holdsName(text));
    const erased = withoutMentions(mailing, mentions);
    const passages = (sharedTexts ?? []).flatMap((text, index) => (text && mentions(text) ? index : []));
    return erased || passages.length > 0 ? { mailing, erased, passages } : [];
  });
}

/** The mailings that erasing this person would cut short or shorten. */
export async function unfinishedMailingsNaming(
  reader: Reader,
  person: ErasedPerson,
): Promise<StoredMailing[]> {
  const named = (await mailingsNaming(reader, person)).map((one) => one.mailing);
  const { rows } = await sql<{ id: string }>`select id from people.mailing
    where id = any(${named.map((one) => one.id)}::uuid[]) and (state not in ('queued', 'paused')
      or exists (select from people.outbox_message where mailing_id = mailing.id and state = 'waiting'))`.execute(
    reader.db,
  );
  return named.filter((one) => rows.some((row) => row.id === one.id));
}
