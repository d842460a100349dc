import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DocumentBlocks } from '../minutes/document-blocks.component.tsx';
import { knownFacts } from '../minutes/item-text.rules.ts';
import { isTextOutdated } from '../minutes/minutes.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { memberList, memberName } from '../model/member-list.rules.ts';
import { actField } from './actes.rules.ts';
import {
  type ActToPublish,
  type AuthorGroup,
  amendmentField,
  amendmentsToCheck,
  authorGroups,
  chairField,
  replacementCapacity,
} from './authors.rules.ts';
import type { ExtractDetails } from './extract.rules.ts';
import { deadlineWords, extractWords } from './messages.ts';
import { preparingWords } from './register.messages.ts';
import { textPath } from './text.rules.ts';

/** What is asked before these acts are published: a check of each amended text, and an author for each chair. */
export function publicationFields(visit: Visit, acts: readonly ActToPublish[]): FormContent {
  const groups = authorGroups(acts);
  return {
    hidden: { [chairField]: groups[0]?.key ?? '' },
    values: Object.fromEntries(
      groups.flatMap((group) => [
        [group.authorField, group.chair?.name],
        [group.capacityField, group.isReplacement ? replacementCapacity : null],
      ]),
    ),
    questions: [
      ...acts.flatMap((one) => amendmentQuestions(visit, one)),
      ...groups.flatMap((group) => authorQuestions(visit.lang, group, groups.length > 1)),
    ],
  };
}

function authorQuestions(lang: Lang, group: AuthorGroup, isAmongOthers: boolean): Question[] {
  const d = inLang(deadlineWords, lang);
  const w = inLang(preparingWords, lang);
  const withdrawn = group.chair ? [] : (group.acts[0]?.details?.withdrawn ?? []);
  const warning = withdrawn.length > 0 && { hint: w.withdrew(memberList(withdrawn, lang)) };
  const questions: Question[] = [
    { kind: 'text', name: group.authorField, label: d.author, maxlength: 200, ...warning },
    { kind: 'text', name: group.capacityField, label: d.capacity, hint: d.capacityHint, maxlength: 200 },
  ];
  if (!isAmongOthers) return questions;
  const label = group.chair ? w.chairedBy(memberName(group.chair, lang)) : w.noChair;
  const numbers = group.acts.map(({ act }) => act.number?.text ?? act.title[lang]);
  return [{ kind: 'group', name: group.key, label, hint: numbers.join(', '), questions }];
}

function amendmentQuestions(visit: Visit, one: ActToPublish): Question[] {
  const { act, details } = one;
  if (!details || amendmentsToCheck(one).length === 0) return [];
  const w = inLang(preparingWords, visit.lang);
  const label = w.amended([act.number?.text, act.title[visit.lang]].filter(Boolean).join(', '));
  const content = <AmendedText visit={visit} act={act} details={details} />;
  const questions: Question[] = [
    { kind: 'note', name: actField('comparison', act), label, content },
    { kind: 'tick', name: amendmentField(one), label: w.matchesAmendments },
  ];
  return [{ kind: 'group', name: actField('amendments', act), label, questions }];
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
