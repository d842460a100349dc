import type { Lang } from '#kit/base/i18n.ts';
import { type AreaState, isRoleOffered } from '#kit/context/areas.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { organisationNameIn } from '#kit/ui/organisation-name.ts';
import type { Organisation } from '../core/organisations.queries.ts';
import { firstRoles, type OrganisationKind, organisationKinds } from '../core/roles.rules.ts';
import { mandateWords } from './messages.ts';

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

export function organisationKindQuestion(lang: Lang, state: AreaState, current?: OrganisationKind): Question {
  const kinds = organisationKinds.filter(
    (kind) => kind === current || isRoleOffered(state, firstRoles[kind] ?? 'administrator'),
  );
  const choices = choicesOf(mandateWords.kinds[lang], kinds);
  return { kind: 'choice', name: 'kind', label: mandateWords.organisationKind[lang], choices };
}
