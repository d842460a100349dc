// The sections, questions, figures and attachments of a call, in one shape.
import type { Said } from '#kit/base/i18n.ts';
import type {
  CallContent,
  CallCriterion,
  CallIndicator,
  CallPiece,
  CallQuestion,
} from '../../model/call-content.rules.ts';

export type CallItem = { readonly key: string; readonly name: Said } & (
  | { readonly kind: 'section'; readonly held: CallCriterion }
  | { readonly kind: 'question'; readonly held: CallQuestion }
  | { readonly kind: 'figure'; readonly held: CallIndicator }
  | { readonly kind: 'piece'; readonly held: CallPiece }
);

export interface ItemHistory {
  /** The ids of the items that have an answer, a reason, a file, an owner or a comment. */
  readonly started: ReadonlySet<string>;
  /** The items of earlier versions that the call no longer has, as they were last worded, latest first. */
  readonly removed: readonly CallItem[];
}

export function itemId({ kind, key }: Pick<CallItem, 'kind' | 'key'>): string {
  return `${kind}/${key}`;
}

export function callItems({ criteria, indicators, pieces }: CallContent): CallItem[] {
  const questions = criteria.flatMap((one) => one.questions);
  return [
    ...criteria.map<CallItem>((held) => ({ kind: 'section', key: held.key, name: held.name, held })),
    ...questions.map<CallItem>((held) => ({ kind: 'question', key: held.key, name: held.ask, held })),
    ...indicators.map<CallItem>((held) => ({ kind: 'figure', key: held.key, name: held.name, held })),
    ...pieces.map<CallItem>((held) => ({ kind: 'piece', key: held.slot, name: held.name, held })),
  ];
}

/** Whether it has anything to pass on: the team's work, or what a template or a call file says of it. */
export function hasContent(item: CallItem, { started }: ItemHistory): boolean {
  if (started.has(itemId(item))) return true;
  if (item.kind === 'section') return Boolean(item.held.looksAt.fr || item.held.guidance || item.held.weight);
  if (item.kind === 'figure')
    return Boolean(item.held.definition.fr || item.held.unit.fr || item.held.evidence);
  return item.held.why.fr !== '';
}
