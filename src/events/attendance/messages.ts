import { counted } from '#kit/base/grammar.ts';

export const attendanceWords = {
  title: { fr: 'Présences', en: 'Attendance' },
  tally: {
    fr: (present: number, registered: number) => `Présents : ${present} sur ${registered}`,
    en: (present: number, registered: number) => `Present: ${present} of ${registered}`,
  },
  search: { fr: 'Nom ou organisation', en: 'Name or organisation' },
  find: { fr: 'Rechercher', en: 'Search' },
  showAll: { fr: 'Afficher toute la liste', en: 'Show the whole list' },
  nobody: { fr: 'Aucun inscrit trouvé.', en: 'No registered attendees found.' },
  more: {
    fr: 'Seul le début de la liste est affiché. Recherchez un nom.',
    en: 'Only the start of the list is shown. Search for a name.',
  },
  qrCode: { fr: 'QR code de votre inscription', en: 'Your registration’s QR code' },
  showQrCode: {
    fr: 'Présentez ce QR code à l’entrée, ou donnez votre nom.',
    en: 'Show this QR code at the door, or give your name.',
  },
  scanHint: {
    fr: 'Vous pouvez aussi scanner le QR code d’un inscrit avec l’appareil photo de votre téléphone.',
    en: 'You can also scan an attendee’s QR code with your phone’s camera.',
  },
  tickets: {
    fr: {
      unknown:
        'Ce QR code ne correspond à aucune inscription à cet événement. Recherchez le nom dans la liste.',
      cancelled: 'Cette inscription est annulée.',
      eventCancelled: 'Cet événement est annulé.',
      waiting: 'Cette personne est sur la liste d’attente.',
      otherDay: 'Ce QR code est celui d’un événement qui n’a pas lieu aujourd’hui.',
      used: 'Cette personne est déjà pointée.',
      valid: 'Inscription confirmée.',
      checkedIn: 'Présence enregistrée.',
    },
    en: {
      unknown: 'This QR code matches no registration for this event. Search for the name in the list.',
      cancelled: 'This registration is cancelled.',
      eventCancelled: 'This event is cancelled.',
      waiting: 'This person is on the waiting list.',
      otherDay: 'This QR code is for an event that is not today.',
      used: 'This person is already checked in.',
      valid: 'Registration confirmed.',
      checkedIn: 'Checked in.',
    },
  },
  checkIn: { fr: 'Pointer', en: 'Check in' },
  undo: { fr: 'Annuler', en: 'Undo' },
  walkIn: { fr: 'Ajouter une personne non inscrite', en: 'Add a walk-in' },
  addPresent: { fr: 'Ajouter aux présents', en: 'Add as present' },
  subscribing: {
    fr: (count: number) => `Nouveaux abonnés à vos actualités, d’après leur réponse\u00a0: ${count}.`,
    en: (count: number) => `New subscribers to your news, from their answers: ${count}.`,
  },
  importCount: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'inscription')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'registration')}`,
  },
  notify: {
    fr: 'Donner les places libérées aux personnes en attente, et les prévenir',
    en: 'Give freed seats to those who are waiting, and tell them',
  },
  importAs: { fr: 'Importer ces personnes comme', en: 'Import these people as' },
  importHint: {
    fr: 'Ce choix sert si le fichier ne dit pas qui est venu. Ces personnes ne reçoivent aucun courriel.',
    en: 'Used if the file does not say who came. These people get no e-mail.',
  },
} as const;
