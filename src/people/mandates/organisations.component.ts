import type { Lang } from '#kit/base/i18n.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { organisationNameIn } from '#kit/ui/organisation-name.ts';
import { type OrganisationKind, organisationKinds } from '../core/roles.rules.ts';
import { mandateWords } from './messages.ts';
import type { Organisation } from './organisations.queries.ts';

/** Organisations to choose among; those that share a name also show their kind. */
export function organisationChoices(organisations: readonly Organisation[], lang: Lang): Choice[] {
  const byName = Map.groupBy(organisations, (one) => one.name);
  return organisations.map(({ id, name, kind }) => ({
    value: id,
    label:
      byName.get(name)?.length === 1
        ? organisationNameIn(name, lang)
        : `${name} (${organisationKindName(kind, lang)})`,
  }));
}

export function organisationKindName(kind: OrganisationKind, lang: Lang): string {
  return mandateWords.kinds[lang][kind];
}

export function organisationKindQuestion(lang: Lang): Question {
  const choices = choicesOf(mandateWords.kinds[lang], organisationKinds);
  return { kind: 'choice', name: 'kind', label: mandateWords.organisationKind[lang], choices };
}
