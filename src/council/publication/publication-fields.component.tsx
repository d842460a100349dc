import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { Shown } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DocumentBlocks } from '../minutes/document-blocks.component.tsx';
import { knownFacts } from '../minutes/item-text.rules.ts';
import { isTextOutdated } from '../minutes/minutes.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { memberList, memberName } from '../model/member-list.rules.ts';
import { actField } from './actes.rules.ts';
import {
  type ActToPublish,
  type Author,
  type AuthoredAct,
  type AuthorGroup,
  amendmentField,
  amendmentsToCheck,
  authorGroups,
  chairField,
  hasWithdrawn,
  replacementCapacity,
  withAuthor,
} from './authors.rules.ts';
import type { ExtractDetails } from './extract.rules.ts';
import { deadlineWords, extractWords } from './messages.ts';
import { preparingWords } from './register.messages.ts';
import { textPath } from './text.rules.ts';

export interface PublicationAnswers {
  readonly chair: string;
  readonly amendments: unknown;
  /** One for each of `authorGroups`. */
  readonly authors: readonly (Author | null)[];
}

/** What is asked before these acts are published: a check of each amended text, and an author for each chair. */
export function publicationFields(
  visit: Visit,
  acts: readonly ActToPublish[],
): FormField<PublicationAnswers> {
  const groups = authorGroups(acts);
  const key = groups[0]?.key;
  return ask
    .group<PublicationAnswers>({
      chair: ask
        .hidden()
        .check((sent) => key !== undefined && sent !== key && { field: null, code: 'CHAIRS_CHANGED' })
        .named(chairField),
      amendments: ask.each(acts, (one) => amendmentCheck(visit, one)).onlyWith(chairField, [key ?? '']),
      authors: ask.each(groups, (group) =>
        authorField(visit.lang, group, groups.length > 1).onlyWith(chairField, [key ?? '']),
      ),
    })
    .check(({ authors }) =>
      groups.flatMap((group, index) => {
        const author = authors[index]?.author;
        const left = author && group.acts.find((one) => hasWithdrawn(author, one));
        return left
          ? [{ field: group.authorField, code: 'AUTHOR_WITHDREW', text: `${left.details?.item.rank}` }]
          : [];
      }),
    );
}

/** Each chair is suggested as the author. */
export function publicationContent(acts: readonly ActToPublish[]): {
  readonly hidden: Readonly<Record<string, string>>;
  readonly values: Shown<PublicationAnswers>;
} {
  const groups = authorGroups(acts);
  const authors = groups.map(({ chair, isReplacement }) => ({
    author: chair?.name ?? '',
    capacity: isReplacement ? replacementCapacity : '',
  }));
  return { hidden: { [chairField]: groups[0]?.key ?? '' }, values: { authors } };
}

/** Each act with its author, in the order given. */
export function authoredActs(acts: readonly ActToPublish[], { authors }: PublicationAnswers): AuthoredAct[] {
  const groups = authorGroups(acts);
  return acts.map((one) => {
    const index = groups.findIndex((group) => group.acts.includes(one));
    const author = present(authors[index], 'the form reads the author of each group');
    return withAuthor(one, author);
  });
}

function authorField(lang: Lang, group: AuthorGroup, isAmongOthers: boolean): FormField<Author> {
  const d = inLang(deadlineWords, lang);
  const w = inLang(preparingWords, lang);
  const withdrawn = group.chair ? [] : (group.acts[0]?.details?.withdrawn ?? []);
  const warning = withdrawn.length > 0 ? w.withdrew(memberList(withdrawn, lang)) : undefined;
  // Only the page limits their length.
  const line = (label: string, hint: string | undefined, code: string): FormField<string> =>
    ask
      .text(label, { hint, max: 200 })
      .asText()
      .check((text) => text === '' && code);
  const fields = {
    author: line(d.author, warning, 'AUTHOR_REQUIRED').named(group.authorField),
    capacity: line(d.capacity, d.capacityHint, 'CAPACITY_REQUIRED').named(group.capacityField),
  };
  if (!isAmongOthers) return ask.group(fields);
  const label = group.chair ? w.chairedBy(memberName(group.chair, lang)) : w.noChair;
  const numbers = group.acts.map(({ act }) => act.number?.text ?? act.title[lang]);
  return ask.group(ask.section(label, fields, { kind: 'group', hint: numbers.join(', ') }));
}

function amendmentCheck(visit: Visit, one: ActToPublish): FormField<unknown> {
  const { act, details } = one;
  if (!details || amendmentsToCheck(one).length === 0) return ask.fixed(null);
  const w = inLang(preparingWords, visit.lang);
  const label = w.amended([act.number?.text, act.title[visit.lang]].filter(Boolean).join(', '));
  const fields = {
    comparison: ask
      .note(label, <AmendedText visit={visit} act={act} details={details} />)
      .named(actField('comparison', act)),
    box: ask
      .tick(w.matchesAmendments)
      .asText()
      .check((text) => text !== 'yes' && { code: 'AMENDMENTS_UNCHECKED', text: `${details.item.rank}` })
      .named(amendmentField(one)),
  };
  return ask.group(ask.section(label, fields, { kind: 'group' }));
}

interface Props {
  readonly visit: Visit;
  readonly act: Deliberation;
  readonly details: ExtractDetails;
}

/** The adopted amendments, then what would be published. */
function AmendedText({ visit, act, details }: Props): VNode {
  const w = inLang(preparingWords, visit.lang);
  const sitting = act.sitting?.slug ?? '';
  const rows = knownFacts([
    ...amendmentsToCheck({ act, details }).map((one) => [w.adoptedAmendment(one.number), one.text] as const),
    [extractWords.object[visit.lang], act.object],
    [w.articlesToPublish, details.text?.articles],
  ]);
  const correction = `/conseil/seances/${sitting}/rectificatifs/points/${details.item.rank}/texte`;
  return (
    <div class="stack">
      <DocumentBlocks blocks={[{ kind: 'facts', rows }]} />
      {isTextOutdated(details.item) && (
        <p>
          <strong>{w.notEditedSince}</strong>
        </p>
      )}
      <p class="row">
        <a href={visit.href(textPath(sitting, details.itemId))}>{details.text ? w.editText : w.writeText}</a>
        <a href={visit.href(correction)}>{w.editHeading}</a>
      </p>
    </div>
  );
}
