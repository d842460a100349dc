// Words the doubts of a list of members as questions.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { nameKey } from '#kit/imports/person-names.ts';
import { type Ask, type ImportQuestion, questionName, type ValueOption } from '#kit/imports/questions.ts';
import { type Decide, type Doubt, type KnownPerson, type Named, roleAnswers } from './doubts.rules.ts';
import { officeName } from './import.messages.ts';

type Of<Kind extends Doubt['kind']> = Extract<Doubt, { readonly kind: Kind }>;

function option(value: string, fr: string, en: string): ValueOption {
  return { value, label: { fr, en } };
}

function listed({ name, email, line }: Named): Said {
  const address = email && `, ${email}`;
  return { fr: `${name} (ligne ${line}${address})`, en: `${name} (row ${line}${address})` };
}

function aboutRow(prefix: string, row: Named): string {
  return questionName(prefix, row.line, nameKey(row.name), row.email);
}

const roleLabels = {
  member: { fr: 'Un membre qui siège', en: 'A member with a seat' },
  president: { fr: 'Le président de cette assemblée', en: 'The president of this assembly' },
  vice: { fr: 'Un vice-président de cette assemblée', en: 'A vice-president of this assembly' },
  substitute: { fr: 'Un suppléant', en: 'A substitute' },
  none: {
    fr: 'Une personne qui ne siège pas : ne pas l’importer',
    en: 'Somebody without a seat: do not import them',
  },
} as const;

function roleQuestion({ text }: Of<'role'>): ImportQuestion {
  const shown = text.slice(0, 200).toWellFormed();
  return {
    name: questionName('role', plainWords(text)),
    label: { fr: `Que désigne « ${shown} » ?`, en: `What does “${shown}” mean?` },
    options: roleAnswers.map((value) => ({ value, label: roleLabels[value] })),
    remembered: true,
  };
}

function personOptions(known: KnownPerson, { row, isAddressFree }: Of<'person'>): ValueOption[] {
  const { personId, email, commune, mayReaddress } = known;
  const name = [known.name, commune && `(${commune})`].filter(Boolean).join(' ');
  const kept = email
    ? option(
        personId,
        `C’est ${name}, qui garde son compte et l’adresse ${email}`,
        `This is ${name}, who keeps their account and the address ${email}`,
      )
    : option(
        personId,
        `C’est ${name}, qui garde son compte, sans adresse`,
        `This is ${name}, who keeps their account, without an address`,
      );
  if (!isAddressFree || !mayReaddress) return [kept];
  return [
    option(
      `readdress-${personId}`,
      `C’est ${name}, dont l’adresse devient ${row.email}`,
      `This is ${name}, whose address becomes ${row.email}`,
    ),
    kept,
  ];
}

function personQuestion(doubt: Of<'person'>): ImportQuestion {
  const { row, candidates } = doubt;
  const who = listed(row);
  const hint = {
    fr: 'Une personne qui s’est déjà connectée, ou qui a un autre rôle, change elle-même son adresse dans son compte.',
    en: 'Somebody who has signed in, or who has another role, changes their own address in their account.',
  };
  return {
    name: aboutRow('person', row),
    label: {
      fr: `${who.fr} est-il ou est-elle déjà dans l’assemblée ?`,
      en: `Is ${who.en} already in the assembly?`,
    },
    ...(row.email !== '' && candidates.some((one) => !one.mayReaddress) && { hint }),
    options: [
      ...candidates.flatMap((known) => personOptions(known, doubt)),
      option('other', 'Non, c’est une autre personne', 'No, this is somebody else'),
    ],
  };
}

const questions: { readonly [Kind in Doubt['kind']]: (doubt: Of<Kind>) => ImportQuestion } = {
  role: roleQuestion,
  person: personQuestion,
  hidden: () => ({
    name: 'hidden',
    label: { fr: 'Faut-il importer les lignes masquées ?', en: 'Should the hidden rows be imported?' },
    options: [option('include', 'Oui', 'Yes'), option('leave', 'Non', 'No')],
  }),
  repeat: ({ row, first }) => ({
    name: questionName('repeat', first.line, row.line, nameKey(row.name)),
    label: {
      fr: `${row.name} figure aux lignes ${first.line} et ${row.line}. Est-ce la même personne ?`,
      en: `${row.name} is on rows ${first.line} and ${row.line}. Is it the same person?`,
    },
    options: [
      option('same', 'Oui', 'Yes'),
      option('other', 'Non, deux personnes du même nom', 'No, two people with the same name'),
    ],
  }),
  address: ({ row, owner }) => ({
    name: aboutRow('address', row),
    label: {
      fr: `${listed(row).fr} a l’adresse du compte de ${owner.name}. Est-ce la même personne ?`,
      en: `${listed(row).en} has the address of ${owner.name}’s account. Is it the same person?`,
    },
    options: [
      option('same', 'Oui : garder ce compte et son nom', 'Yes: keep this account and its name'),
      option('other', 'Non : l’importer sans adresse', 'No: import them without an address'),
    ],
  }),
  office: ({ rank, rows }) => ({
    name: questionName('office', rank, ...rows.map((row) => row.line)),
    label: {
      fr: `Plusieurs lignes indiquent « ${officeName(rank, 'fr')} ». Laquelle est exacte ?`,
      en: `Several rows say “${officeName(rank, 'en')}”. Which one is right?`,
    },
    options: [
      ...rows.map((row) => ({ value: String(row.line), label: listed(row) })),
      option('none', 'Aucune', 'None'),
    ],
  }),
  start: () => ({
    name: 'starts',
    label: { fr: 'Depuis quand ces membres siègent-ils ?', en: 'When did these members take their seats?' },
    hint: {
      fr: 'Le fichier ne le dit pas. C’est en général le jour de la séance d’installation.',
      en: 'The file does not say. It is usually the day of the first meeting.',
    },
    options: [],
    isDay: true,
  }),
  return: ({ row, leftOn }) => ({
    name: aboutRow('return', row),
    label: {
      fr: `${listed(row).fr} ne siège plus depuis le ${formatPartialDate(leftOn, 'fr')}. Faut-il lui rendre un siège ?`,
      en: `${listed(row).en} left on ${formatPartialDate(leftOn, 'en')}. Should they have a seat again?`,
    },
    options: [option('leave', 'Non', 'No'), option('include', 'Oui', 'Yes')],
    suggested: 'leave',
  }),
  commune: () => ({
    name: 'communes',
    label: {
      fr: 'Le fichier indique d’autres communes. Lesquelles garder ?',
      en: 'The file gives other communes. Which ones should be kept?',
    },
    options: [
      option('keep', 'Celles qui sont enregistrées', 'The recorded ones'),
      option('file', 'Celles du fichier', 'Those in the file'),
    ],
    suggested: 'keep',
  }),
  group: ({ listed: name, recorded }) => ({
    name: questionName('group', plainWords(name)),
    label: {
      fr: `« ${name} » est-il le groupe « ${recorded} » ?`,
      en: `Is “${name}” the group “${recorded}”?`,
    },
    options: [
      option('same', 'Oui', 'Yes'),
      option('other', 'Non : créer ce groupe', 'No: create this group'),
    ],
  }),
};

function exampleOf(doubt: Doubt, lang: Lang): string | undefined {
  if (doubt.kind === 'commune')
    return `${doubt.row.name}${lang === 'fr' ? ' : ' : ': '}${doubt.recorded || '—'} → ${doubt.listed}`;
  return doubt.kind === 'role' || doubt.kind === 'hidden' || doubt.kind === 'start'
    ? doubt.row.name
    : undefined;
}

export function askingOn(ask: Ask, lang: Lang): Decide {
  return (doubt) => {
    const word = questions[doubt.kind] as (doubt: Doubt) => ImportQuestion;
    return ask(word(doubt), exampleOf(doubt, lang));
  };
}
