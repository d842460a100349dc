// Who is in a meeting's report without being an attendee: those who run it, and recording programs.
import type { Said } from '#kit/base/i18n.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { personOf } from '#kit/imports/person-columns.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import { cellWords } from '#kit/imports/status-words.ts';

const staffRole =
  /^(?:(?:details?|informations?) (?:de l|des|du|sur les|sur l) )?(?:co ?|alternative )?(?:host|hote|organi[sz]er|organisat(?:eur|rice)|animat(?:eur|rice)|moderat(?:or|eur|rice)|panell?iste?|presenter|presentat(?:eur|rice)|speaker|intervenante?|staff)s?(?: details)?$/;
const botName =
  /\b(?:note ?taker|otter ?pilot|(?:fireflies|otter|read|fathom|sembly|fellow|recall) ai|tl ?dv|meetgeek|(?:ai|meeting) (?:assistant|recorder|companion|notes|bot)|assistant (?:ia|de reunion)|preneur de notes)\b/;

export function isStaffRole(text: string): boolean {
  return staffRole.test(cellWords(text));
}

const words = {
  bot: {
    fr: 'C’est un outil de prise de notes ou d’enregistrement.',
    en: 'This is a note-taking or recording tool.',
  },
  question: (role: string): Said => ({
    fr: `Faut-il compter les lignes « ${role} » parmi les participants ?`,
    en: `Should the “${role}” rows count as attendees?`,
  }),
  options: [
    { value: 'no', label: { fr: 'Non, ne pas les importer', en: 'No, do not import them' } },
    { value: 'yes', label: { fr: 'Oui, les compter', en: 'Yes, count them' } },
  ],
  leftOut: (role: string): Said => ({
    fr: `Ne compte pas parmi les participants : « ${role} ».`,
    en: `Does not count as an attendee: “${role}”.`,
  }),
} as const;

/** Why a row is no attendee's, if it is not. A role is asked about: some tools make everybody a presenter. */
export function whyNoAttendee(row: ImportRow, ask: Ask): Said | null {
  const name = row.cell('name');
  if (botName.test(cellWords(`${row.cell('firstName')} ${name}`))) return words.bot;
  const role = [row.cell('role'), row.section ?? '', /\(([^()]+)\)$/.exec(name)?.[1] ?? ''].find(isStaffRole);
  if (role === undefined) return null;
  const question = {
    name: questionName('role', cellWords(role)),
    label: words.question(role),
    options: words.options,
    remembered: true,
  };
  return ask(question, personOf(row).name ?? row.cell('email')) === 'yes' ? null : words.leftOut(role);
}
