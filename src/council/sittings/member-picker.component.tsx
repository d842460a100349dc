import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { SelectField } from '#kit/forms/fields.tsx';
import { seatChoices } from '../model/seat-names.rules.ts';
import type { SeatNow } from '../model/sitting.rules.ts';
import { deskWords } from './desk.messages.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly name: string;
  readonly label: string;
  readonly seats: readonly SeatNow[];
  readonly value?: string | undefined;
}

/** The shared picker, listing members by name, for a live desk's own form. */
export function MemberPicker({ lang, seats, value = '', ...field }: Props): VNode {
  const choices = [{ value: '', label: deskWords.choose[lang] }, ...seatChoices(seats, lang)];
  const state = { values: { [field.name]: value }, faults: [] };
  return <SelectField {...field} state={state} sentences={{}} choices={choices} picker />;
}
