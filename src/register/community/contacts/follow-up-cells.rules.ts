// Open follow-ups as columns and filters of the team's table.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import type { ChoiceFilter } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { type Colleague, type FollowUp, timingOf } from './follow-up.rules.ts';

export const followUpKeys = {
  next: 'follow_up',
  owner: 'follow_up_owner',
  timing: 'follow_up_due',
} as const;

const words = {
  next: { fr: 'Prochain rappel', en: 'Next follow-up' },
  owner: { fr: 'Rappel confié à', en: 'Follow-up owner' },
  timing: { fr: 'Rappels', en: 'Follow-ups' },
  overdue: { fr: 'En retard', en: 'Overdue' },
  today: { fr: 'Aujourd’hui', en: 'Today' },
  later: { fr: 'À venir', en: 'Upcoming' },
  me: { fr: 'Moi', en: 'Me' },
  nobody: { fr: 'Toute l’équipe', en: 'The whole team' },
} as const;

export function isFollowUpKey(key: string): boolean {
  return Object.values<string>(followUpKeys).includes(key);
}

export const followUpColumns: readonly Field[] = [
  { ...tableField(followUpKeys.next, words.next, 'date'), editable: false },
  { ...tableField(followUpKeys.owner, words.owner, 'text'), editable: false },
];

/** The columns show an organisation's earliest follow-up; the filters look at all of them. */
export function followUpCells(open: readonly FollowUp[]): Record<string, CellValue> {
  return {
    [followUpKeys.next]: open[0]?.dueOn ?? null,
    [followUpKeys.owner]: open[0]?.owner?.name ?? null,
    follow_up_days: open.map((one) => one.dueOn),
    follow_up_owners: open.map((one) => one.owner?.id ?? 'nobody'),
  };
}

interface FilterContext {
  readonly lang: Lang;
  readonly today: string;
  readonly personId: string | null;
  readonly team: readonly Colleague[];
}

export function followUpFilters({ lang, today, personId, team }: FilterContext): ChoiceFilter<StoredActor>[] {
  const w = inLang(words, lang);
  const owners = ({ values }: StoredActor): string[] => [
    ...new Set(valueList(values['follow_up_owners'] ?? null)),
  ];
  return [
    {
      id: followUpKeys.timing,
      label: w.timing,
      choices: stateChoices(
        { overdue: w.overdue, today: w.today, later: w.later },
        { overdue: 'failed', today: 'waiting', later: 'neutral' },
      ),
      values: ({ values }) => [
        ...new Set(valueList(values['follow_up_days'] ?? null).map((day) => timingOf(day, today))),
      ],
    },
    {
      id: followUpKeys.owner,
      label: w.owner,
      choices: [
        // A saved view with this choice shows each reader their own.
        { value: 'me', label: w.me, plain: true },
        ...team.map(({ id, name }) => ({ value: id, label: name, plain: true })),
        { value: 'nobody', label: w.nobody, plain: true },
      ],
      values: (actor) => owners(actor).flatMap((id) => (id === personId ? ['me', id] : id)),
    },
  ];
}
