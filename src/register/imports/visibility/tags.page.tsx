// What the page of a list's columns asks and says about private columns of tags that exist already.
import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { Review } from '#kit/imports/review.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { ownOf } from '../own-columns.rules.ts';
import type { ImportNow } from '../queries.ts';
import { publicationWords } from './messages.ts';
import { earlierTagsField } from './questions.rules.ts';
import { type PrivateTags, privateTags } from './tags.queries.ts';

function tagsOf(
  ctx: Reader,
  one: ImportNow,
  { choices: { sheet, columns } }: Review,
): Promise<PrivateTags[]> {
  return privateTags(ctx, one, {
    sheet,
    columns: columns.map(({ index, field }) => ({ index, own: ownOf(field) })),
  });
}

/** Notes the columns that the question on tags may make public. */
export async function withEarlierTags(ctx: Reader, one: ImportNow, review: Review): Promise<Review> {
  const indexes = (await tagsOf(ctx, one, review)).flatMap(({ index, mayBePublic }) =>
    mayBePublic ? [index] : [],
  );
  const { [earlierTagsField]: _, ...others } = review.choices.answers;
  const answers = indexes.length > 0 ? { ...others, [earlierTagsField]: indexes.join(' ') } : others;
  return { ...review, choices: { ...review.choices, answers } };
}

export async function privateTagsNotices(
  { ctx, lang, href }: Visit,
  one: ImportNow,
  review: Review,
): Promise<VNode[]> {
  const staying = (await tagsOf(ctx, one, review)).filter(({ mayBePublic }) => !mayBePublic);
  return staying.map(({ column: { key, label } }) => (
    <Notice key={key} kind="info">
      <p>
        {publicationWords.tagsStayPrivate[lang](label[lang])}{' '}
        <a href={href(`/territoire/colonnes/${key.replace('col_', '')}/visibilite`)}>
          {publicationWords.changeVisibility[lang]}
        </a>
      </p>
    </Notice>
  ));
}
