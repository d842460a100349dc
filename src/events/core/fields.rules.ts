// An event's fields. One that is added here, with its column, is in the form, the public page, the team's list and the API.

import { ok, refuse } from '#kit/base/result.ts';
import { parseTimeZone } from '#kit/dates/time-zones.ts';
import { faultOf } from '#kit/fields/faults.ts';
import { declareFields, type FieldDeclaration, type ValuesOf } from '#kit/fields/record.ts';
import { eventFieldExportNames } from './export-names.rules.ts';

const unknownZone = {
  code: 'TIME_ZONE_UNKNOWN',
  message: {
    fr: 'Choisissez un fuseau horaire, par exemple America/Los_Angeles.',
    en: 'Choose a time zone, such as America/Los_Angeles.',
  },
};

const declarations = {
  title: {
    type: 'text',
    label: { fr: 'Titre', en: 'Title' },
    required: true,
    public: true,
    max: 150,
    parseOne: (text) => ok(text.replace(/\s+/g, ' ')),
    names: { list: 'titre', heading: { fr: 'Événement', en: 'Event' } },
  },
  /** For an all-day event, the midnight that starts its first day, unless an hour was given. */
  startsAt: {
    type: 'instant',
    label: { fr: 'Début', en: 'Start' },
    required: true,
    public: true,
    faults: { INSTANT_INVALID: faultOf('DAY_INVALID') },
  },
  /** For an all-day event, the midnight that ends its last day. */
  endsAt: {
    type: 'instant',
    label: { fr: 'Fin', en: 'End' },
    public: true,
    faults: { INSTANT_INVALID: faultOf('DAY_INVALID') },
  },
  allDay: {
    type: 'boolean',
    label: { fr: 'Toute la journée', en: 'All day' },
    blank: false,
    public: true,
    apiNote:
      'It lasts one or several whole days: endsAt is the midnight after the last one, in timeZone or else the site’s time zone',
  },
  venue: {
    type: 'choice',
    label: { fr: 'Lieu', en: 'Place' },
    choices: {
      own: { fr: 'Dans nos locaux', en: 'In our building' },
      elsewhere: { fr: 'Ailleurs', en: 'Elsewhere' },
      online: { fr: 'En ligne', en: 'Online' },
    },
    required: true,
    public: true,
    question: { kind: 'radio' },
    names: { list: 'lieu' },
    apiNote: '`own` is the territory’s own building',
  },
  /** The link of an online event may be empty, and is not for everybody: show it with `publicPlace`. */
  place: {
    type: 'text',
    label: { fr: 'Nom et adresse du lieu', en: 'Name and address of the venue' },
    blank: '',
    public: true,
    max: 1000,
    names: { list: 'adresse' },
    apiNote: 'An address, or the link of an online event. Required in a new event',
  },
  price: {
    type: 'text',
    label: { fr: 'Tarif', en: 'Price' },
    hint: {
      fr: 'Par exemple : gratuit pour les adhérents, 15 € sinon.',
      en: 'For example: free for members, otherwise €15.',
    },
    public: true,
    max: 150,
    apiNote: 'In words. Totem takes no payment',
  },
  description: {
    type: 'markdown',
    label: { fr: 'Description', en: 'Description' },
    blank: '',
    public: true,
    max: 10_000,
    apiNote: 'Markdown',
  },
  takesRegistrations: {
    type: 'boolean',
    label: { fr: 'Ouvrir les inscriptions en ligne', en: 'Open online registration' },
    blank: false,
    public: true,
    names: { form: 'registration' },
  },
  capacity: {
    type: 'integer',
    label: { fr: 'Nombre de places', en: 'Number of places' },
    hint: {
      fr: 'Une fois ce nombre atteint, les inscriptions vont sur une liste d’attente. Le réduire n’annule aucune inscription.',
      en: 'Further registrations go on a waiting list. Lowering this number does not cancel any registration.',
    },
    public: true,
    min: 1,
    max: 100_000,
    names: { list: 'places' },
  },
  membersOnly: {
    type: 'boolean',
    label: { fr: 'Réservé aux adhérents', en: 'Members only' },
    hint: {
      fr: 'La page reste publique. Peuvent s’inscrire : les adhérents de l’année en cours ou de celle de l’événement, leurs contacts et les personnes que vous invitez.',
      en: 'The page stays public. Members of this year or of the event’s year can register, as can their contacts and people whom you invite.',
    },
    blank: false,
    public: true,
  },
  sendsReminder: {
    type: 'boolean',
    label: { fr: 'Envoyer un rappel la veille', en: 'Send a reminder the day before' },
    hint: {
      fr: 'Par courriel, vers 9 h, aux personnes qui ont une place.',
      en: 'By e-mail, at about 09:00, to people who have a place.',
    },
    blank: false,
  },
  timeZone: {
    type: 'text',
    label: { fr: 'Autre fuseau horaire', en: 'Other time zone' },
    hint: {
      fr: 'Pour un événement à l’étranger. La date et les heures saisies sont alors celles de ce fuseau.',
      en: 'For an event abroad. The date and times that you enter are then in this zone.',
    },
    public: true,
    parseOne: (text) => {
      const zone = parseTimeZone(text);
      return zone ? ok(zone) : refuse(unknownZone);
    },
    question: { kind: 'picker' },
    apiNote: 'An IANA name, in which its days and hours are shown. Null is the site’s time zone',
  },
  registrationUrl: {
    type: 'link',
    label: { fr: 'Lien d’inscription sur un autre site', en: 'Registration link on another site' },
    hint: {
      fr: 'Par exemple sur Luma ou HelloAsso. Il remplace le formulaire d’inscription de ce site.',
      en: 'For example on Luma or Eventbrite. It replaces this site’s registration form.',
    },
    public: true,
    apiNote: 'Giving it turns takesRegistrations off',
  },
  titleEn: {
    type: 'text',
    label: { fr: 'Titre en anglais', en: 'Title in English' },
    public: true,
    max: 150,
    parseOne: (text) => ok(text.replace(/\s+/g, ' ')),
    apiNote: 'Null: English pages show the title',
  },
  descriptionEn: {
    type: 'markdown',
    label: { fr: 'Description en anglais', en: 'Description in English' },
    public: true,
    max: 10_000,
    apiNote: 'Markdown. Null: English pages show the description',
  },
} as const satisfies Record<string, FieldDeclaration>;

export const eventFields = declareFields(declarations, eventFieldExportNames);

export type EventValues = ValuesOf<typeof eventFields>;

/** Pages show these in their own way. */
const laidOut: readonly (keyof EventValues)[] = [
  'title',
  'startsAt',
  'endsAt',
  'allDay',
  'venue',
  'place',
  'description',
  'takesRegistrations',
  'capacity',
  'titleEn',
  'descriptionEn',
];

/** The others: a line of the public page when they are public, and the last columns of the team's list. */
export const eventDetails = Object.values(eventFields).filter(
  ({ key }) => !laidOut.some((one) => one === key),
);
