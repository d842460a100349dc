import {
  type ActorField,
  actorFields,
  contentKey,
  type FieldContent,
  type FieldValue,
  isDenial,
  type ValueContent,
} from '../model/actor-fields.rules.ts';
import {
  addedValues,
  addsUp,
  deniedValues,
  type ShownFacts,
  type Standing,
  shownContent,
  shownValue,
} from './values.rules.ts';

export interface EditPlan {
  /** Without an id yet. */
  readonly entered: readonly FieldValue[];
  readonly withdrawn: readonly FieldValue[];
}

type Origin = Pick<FieldValue, 'sourceId' | 'mark' | 'readOn'>;

/** What a profile shows, field by field. */
export function shownFacts({ values, choices }: Standing): ShownFacts {
  const shown = (field: ActorField): FieldContent[] => {
    const own = values.filter((one) => one.field === field);
    if (addsUp(field)) return addedValues(own).map((one) => String(one.content));
    const content = shownContent(shownValue(own, choices.get(field) ?? null));
    return content === null ? [] : [content];
  };
  return new Map(actorFields.map((field) => [field, shown(field)]));
}

/**
 * The values to enter so that a profile shows `wanted`. Untouched fields keep their source. A removal is entered as a denial,
 * so what other sources said stays beside it.
 */
export function planEdit(standing: Standing, wanted: ShownFacts, origin: Origin): EditPlan {
  const shown = shownFacts(standing);
  const plans = actorFields.map((field): EditPlan => {
    const [before, after] = [shown.get(field) ?? [], wanted.get(field) ?? []];
    const value = (content: ValueContent): FieldValue => ({
      ...origin,
      id: '',
      sourceKey: '',
      rank: Number.MAX_SAFE_INTEGER,
      field,
      content,
    });
    const added = after.filter(absentFrom(before)).map(value);
    const removed = before.filter(absentFrom(after));
    if (added.length + removed.length === 0) return { entered: [], withdrawn: [] };
    if (!addsUp(field)) return { entered: added.length > 0 ? added : [value({ not: null })], withdrawn: [] };
    // The database has no denial for a reason for inclusion.
    const denials = field === 'inclusion' ? [] : removed.map((one) => value({ not: String(one) }));
    return planList(
      standing.values.filter((one) => one.field === field),
      [...added, ...denials],
      after,
    );
  });
  return { entered: plans.flatMap((one) => one.entered), withdrawn: plans.flatMap((one) => one.withdrawn) };
}

/** The team cannot choose among values that add up, so those that would overrule its edit are withdrawn. */
function planList(
  stored: readonly FieldValue[],
  proposed: readonly FieldValue[],
  wanted: readonly FieldContent[],
): EditPlan {
  // Denying a domain also hides its subdomains, which are stored as « domain: name ».
  const needed = new Set(
    wanted
      .map(String)
      .flatMap((one) => [one, ...[...one.matchAll(/: /g)].map(({ index }) => one.slice(0, index))]),
  );
  const hidesWanted = ({ content }: FieldValue): boolean =>
    isDenial(content) && content.not !== null && needed.has(content.not);
  const isAbsent = absentFrom(wanted);
  const entered = proposed.filter((one) => !hidesWanted(one));
  const denied = deniedValues([...stored.filter((one) => !hidesWanted(one)), ...entered]);
  const isUnwanted = (one: FieldValue): boolean =>
    !isDenial(one.content) && !denied.has(one) && isAbsent(one.content);
  return { entered, withdrawn: stored.filter((one) => hidesWanted(one) || isUnwanted(one)) };
}

function absentFrom(contents: readonly FieldContent[]): (content: FieldContent) => boolean {
  const keys = new Set(contents.map(contentKey));
  return (content) => !keys.has(contentKey(content));
}
