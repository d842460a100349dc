// How the imports of labels and of figures propose a territory for a name.
import type { Lang } from '#kit/base/i18n.ts';
import { ask as askField } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import { territoryLinkWords as w } from './territories.messages.ts';
import { type ProposedTerritory, territoryKey, territoryMatcher } from './territories.rules.ts';

/** On the upload's form, ticked. A post without it links nothing by name. */
export const linksTerritories: FormField<boolean> = askField.tick(w.link, { hint: w.linkHint });

export function askTerritories(
  known: readonly ProposedTerritory[],
  ask: Ask,
): (name: string) => ProposedTerritory {
  return territoryMatcher(known, (name, alike, likely) => {
    const answer = ask({
      name: questionName('territory', territoryKey(name)),
      label: { fr: w.which.fr(name), en: w.which.en(name) },
      options: [
        ...alike.map((one) => ({ value: one.id ?? one.name, label: { fr: one.name, en: one.name } })),
        { value: '+', label: w.another },
      ],
      suggested: likely && (likely.id ?? likely.name),
      remembered: true,
    });
    return alike.find((one) => (one.id ?? one.name) === answer);
  });
}

export function proposalText({ id, name }: ProposedTerritory, lang: Lang): string {
  return w[id === null ? 'created' : 'known'][lang](name);
}
