import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { ListColumn } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { statusColumnOf } from '#people/parts.tsx';
import { personPath } from '#register/community/contacts/paths.rules.ts';
import { subscribeLanguages } from '#register/community/subscribers/messages.ts';
import type { PersonList } from './list.queries.ts';
import { type ListedPerson, relationsOf, whyNotMailed } from './list.rules.ts';
import { consentSourceNames, personWords } from './messages.ts';

type Columns = (ListColumn<ListedPerson> | false)[];

export function personLabel({ name, email }: ListedPerson, { lang }: Visit): string {
  return name ?? email ?? personWords.unnamed[lang];
}

function consentColumns({ lang }: Visit, { statuses }: PersonList): Columns {
  const w = inLang(personWords, lang);
  const isReached = (row: ListedPerson): boolean =>
    row.email !== null && !statuses.has(row.email) && whyNotMailed(row) === null;
  return [
    {
      id: 'destinataire',
      head: w.recipient,
      type: 'choice',
      choices: stateChoices({ yes: w.yes, no: w.no }, { yes: 'good', no: 'neutral' }),
      value: (row) => (isReached(row) ? 'yes' : 'no'),
      filter: true,
    },
    {
      id: 'accord',
      head: w.consent,
      type: 'choice',
      choices: choicesOf(inLang(consentSourceNames, lang)).map((one) => ({ ...one, plain: true })),
      value: (row) => row.consent?.source ?? null,
    },
    { id: 'date_accord', head: w.consentDay, type: 'date', value: (row) => row.consent?.on ?? null },
    {
      id: 'texte_accord',
      head: w.consentText,
      type: 'text',
      value: (row) => row.consent?.text ?? null,
      exportOnly: true,
    },
    statusColumnOf<ListedPerson>(lang, statuses, (row) => row.email),
  ];
}

export function personColumns(visit: Visit, people: PersonList): Columns {
  const { ctx, lang } = visit;
  const w = inLang(personWords, lang);
  const { contact, subscriber, member, registrant, other } = w;
  return [
    {
      id: 'nom',
      head: w.name,
      type: 'text',
      value: (row) => row.name,
      cell: (row) => <a href={visit.href(personPath(row.id))}>{personLabel(row, visit)}</a>,
    },
    { id: 'prenom', head: w.firstName, type: 'text', value: (row) => row.firstName, exportOnly: true },
    { id: 'courriel', head: w.email, type: 'text', value: (row) => row.email, link: 'email' },
    { id: 'organisation', head: w.organisation, type: 'text', value: (row) => row.organisation },
    {
      id: 'relation',
      head: w.knownAs,
      type: 'choices',
      choices: choicesOf({ contact, subscriber, member, registrant, other }),
      value: (row) => relationsOf(row, people.statuses.has(row.email ?? '')),
      filter: true,
    },
    {
      id: 'etiquettes',
      head: w.tags,
      type: 'choices',
      choices: people.tags.map((tag) => ({ value: tag, label: tag })),
      value: (row) => row.tags,
      filter: true,
    },
    hasArea(ctx, 'events') && {
      id: 'presences',
      head: w.attended,
      type: 'number',
      value: (row) => row.eventsAttended,
    },
    ...consentColumns(visit, people),
    {
      id: 'langue',
      head: w.lang,
      type: 'choice',
      choices: choicesOf(inLang(subscribeLanguages, lang)),
      value: (row) => row.lang,
      exportOnly: true,
    },
  ];
}
