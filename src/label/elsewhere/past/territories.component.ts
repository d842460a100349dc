// How the imports of labels and of figures propose a territory for a name.
import type { Lang } from '#kit/base/i18n.ts';
import { ask as askField } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { questionName, type ValueOption } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import {
  misspeltTerritory,
  type NamedTerritory,
  namesake,
  type ProposedTerritory,
  territoryKey,
  territoryMatcher,
} from '../../candidature/territories/names.rules.ts';
import { territoryLinkWords as w } from './territories.messages.ts';

/** On the upload's form, ticked. */
export const linksTerritories: FormField<boolean> = askField.tick(w.link, { hint: w.linkHint });

const another = '+';

/** For one page. Once it has this many, a name is asked about only among those that it resembles. */
const optionsMax = 40_000;

const optionOf = ({ id, name }: ProposedTerritory): ValueOption => ({
  value: id ?? name,
  label: { fr: name, en: name },
});

/** Any name can be sent to any territory. `given` is the one that a row has by other means. */
export function askTerritories(
  known: readonly NamedTerritory[],
  { ask }: Pick<ImportFile, 'ask'>,
): (name: string, given?: NamedTerritory) => ProposedTerritory {
  const givenByName = new Map<string, NamedTerritory>();
  let offered = 0;
  const territoryOf = territoryMatcher(known, (name, matches, all) => {
    const {
      same,
      alike,
      likely: [likely, rival],
    } = matches;
    const given = givenByName.get(territoryKey(name));
    const found = given ?? namesake(name, matches);
    const choices = offered < optionsMax ? [...new Set([...alike, ...all])] : found ? [] : alike;
    if (choices.length === 0) return found;
    offered += choices.length;
    const misspelt = found || alike.length > 0 ? undefined : misspeltTerritory(known, name);
    const proposed = found ?? misspelt ?? (rival ? undefined : likely);
    const answer = ask({
      name: questionName('territory', territoryKey(name), ...(given?.id ? [given.id] : [])),
      label: { fr: w.which.fr(name), en: w.which.en(name) },
      options: [
        ...(found && same.length > 0 ? [] : [{ value: another, label: w.another }]),
        ...choices.map(optionOf),
      ],
      suggested: proposed ? optionOf(proposed).value : alike.length === 0 ? another : undefined,
      isFolded: found !== undefined || known.length + alike.length === 0,
      remembered: !found && alike.length > 0,
    });
    return choices.find((one) => optionOf(one).value === answer);
  });
  return (name, given) => {
    if (given) givenByName.set(territoryKey(name), given);
    return territoryOf(name);
  };
}

export function proposalText({ id, name }: ProposedTerritory, lang: Lang): string {
  return w[id === null ? 'created' : 'known'][lang](name);
}
