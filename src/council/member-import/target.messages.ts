// The fields of a list of members, as the shared import takes them.
import type { Said } from '#kit/base/i18n.ts';
import { columnName } from '#kit/imports/answers.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { mayDecide } from '#kit/imports/doubts.ts';
import { reducedField } from '#kit/imports/guess.ts';
import { questionWords } from '#kit/imports/messages.ts';
import { headingField, type ImportTarget, type TargetField } from '#kit/imports/target.ts';
import { groupsCommunes } from '../model/assembly.rules.ts';
import {
  decidesNothing,
  fillers,
  headingsOf,
  holdsPeople,
  type MemberColumn,
  reviewColumns,
  substituteColumnOf,
} from './columns.rules.ts';
import { rowsMax } from './reduce.rules.ts';
import type { RoleContext } from './roles.rules.ts';

export const columnLabels: Readonly<Record<MemberColumn, Said>> = {
  name: { fr: 'Nom', en: 'Name' },
  firstName: { fr: 'Prénom', en: 'First name' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  commune: { fr: 'Commune', en: 'Commune' },
  role: { fr: 'Fonction ou statut', en: 'Role or status' },
  group: { fr: 'Groupe', en: 'Group' },
  number: { fr: 'Numéro de siège', en: 'Seat number' },
  starts: { fr: 'Début du mandat', en: 'Start of term' },
  ends: { fr: 'Fin du mandat', en: 'End of term' },
  substitute: { fr: 'Nom de son suppléant', en: 'Their substitute’s name' },
  substituteFirstName: { fr: 'Prénom de son suppléant', en: 'Their substitute’s first name' },
  substituteEmail: { fr: 'Adresse de son suppléant', en: 'Their substitute’s e-mail' },
  standsFor: { fr: 'Membre que cette personne supplée', en: 'Member this person stands in for' },
  order: { fr: 'Ordre des vice-présidents', en: 'Order of vice-presidents' },
  namesake: { fr: 'Repère des homonymes', en: 'Tells namesakes apart' },
};

const traits: Readonly<Partial<Record<MemberColumn, Partial<TargetField>>>> = {
  name: { holds: 'name' },
  firstName: { decides: true },
  email: { holds: 'email' },
  commune: { decides: true },
  role: { decides: true, repeats: true },
  group: { decides: true },
  starts: { type: 'date' },
  ends: { type: 'date', decides: true },
  substitute: { decides: true },
  standsFor: { decides: true },
};

const noFirstName = { value: 'none', label: { fr: 'Aucune', en: 'None' } };

/** Names of one word, beside a column that is not read, may have their first names there. */
const askFirstName: NonNullable<ImportTarget['settle']> = (columns, rows, ask) => {
  const names = rows.filled(columns.find((one) => one.field === 'name')?.index ?? -1);
  const free = columns.filter(({ field, heading, index }) => {
    const cells = rows.filled(index);
    const isAsked = mayDecide(heading, cells, rows.length) || holdsPeople(cells);
    return (
      field === null &&
      !isAsked &&
      !decidesNothing(heading) &&
      cells.length >= names.length &&
      mostly('name', cells)
    );
  });
  const isWhole = names.filter((name) => name.includes(' ')).length * 2 >= names.length;
  if (isWhole || free.length === 0 || columns.some((one) => one.field === 'firstName')) return columns;
  const options = free.map((one) => ({
    value: String(one.index),
    label: { fr: columnName(one), en: columnName(one) },
  }));
  const answer = ask({
    name: 'column-of-firstName',
    label: questionWords.missingColumn(columnLabels.firstName),
    options: [...options, noFirstName],
  });
  return columns.map((one) => (String(one.index) === answer ? { ...one, field: 'firstName' } : one));
};

/** The field that a heading names. */
export function headedField(target: ImportTarget, heading: string): string | null {
  return headingField(target, heading) ?? reducedField(target, heading);
}

/** A renewal has one first day for everybody, and only a council of communes records communes. */
export function membersTarget(context: RoleContext, purpose: 'import' | 'renewal'): ImportTarget {
  const unused: MemberColumn[] = [
    ...(purpose === 'renewal' ? (['starts'] as const) : []),
    ...(groupsCommunes(context.profile) ? [] : (['commune'] as const)),
  ];
  const fieldOf = (name: MemberColumn): TargetField => ({
    name,
    label: columnLabels[name],
    headings: headingsOf(name),
    ...traits[name],
  });
  const names = Object.keys(columnLabels) as MemberColumn[];
  const base = { name: `council-${purpose}`, label: { fr: 'Des membres', en: 'Members' }, fillers };
  const ofUnused: ImportTarget = { ...base, fields: unused.map(fieldOf) };
  const isUnused = (heading: string): boolean => headedField(ofUnused, heading) !== null;
  const target: ImportTarget = {
    ...base,
    rowsMax,
    required: [['name']],
    fields: names.filter((name) => !unused.includes(name)).map(fieldOf),
    fieldOfHeading: substituteColumnOf,
    ignores: (heading) => decidesNothing(heading) || isUnused(heading),
    suspects: (_heading, cells) => holdsPeople(cells),
    review: (fields, headings, rows) =>
      reviewColumns(fields, headings, rows, {
        context,
        isHeaded: (heading) => headedField(target, heading) !== null,
      }),
    settle: askFirstName,
  };
  return target;
}
