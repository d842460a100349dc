// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const eventFieldExportNames = {
  title: { fr: 'Événement', en: 'Event' },
  startsAt: { fr: 'Début', en: 'Start' },
  endsAt: { fr: 'Fin', en: 'End' },
  allDay: { fr: 'Toute la journée', en: 'All day' },
  venue: {
    fr: 'Lieu',
    en: 'Place',
    values: {
      own: { fr: 'Dans nos locaux', en: 'In our building' },
      elsewhere: { fr: 'Ailleurs', en: 'Elsewhere' },
      online: { fr: 'En ligne', en: 'Online' },
    },
  },
  place: { fr: 'Nom et adresse du lieu', en: 'Name and address of the venue' },
  price: { fr: 'Tarif', en: 'Price' },
  description: { fr: 'Description', en: 'Description' },
  takesRegistrations: { fr: 'Ouvrir les inscriptions en ligne', en: 'Open online registration' },
  capacity: { fr: 'Nombre de places', en: 'Number of places' },
  membersOnly: { fr: 'Réservé aux adhérents', en: 'Members only' },
  sendsReminder: { fr: 'Rappel la veille', en: 'Reminder the day before' },
  timeZone: { fr: 'Fuseau horaire', en: 'Time zone' },
  registrationUrl: { fr: 'Lien d’inscription', en: 'Registration link' },
  titleEn: { fr: 'Titre en anglais', en: 'Title in English' },
  descriptionEn: { fr: 'Description en anglais', en: 'Description in English' },
} as const satisfies ExportNames;

export const eventExportNames = {
  date: { fr: 'Date', en: 'Date' },
  horaire: { fr: 'Heure de début', en: 'Start time' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      draft: { fr: 'Brouillon', en: 'Draft' },
      published: { fr: 'Publié', en: 'Published' },
      cancelled: { fr: 'Annulé', en: 'Cancelled' },
    },
  },
  inscrits: { fr: 'Inscrits', en: 'Registered' },
  attente: { fr: 'En attente', en: 'Waiting' },
  presents: { fr: 'Présents', en: 'Attended' },
} as const satisfies ExportNames;
