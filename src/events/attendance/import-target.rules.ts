// The columns of a list of attendees. Only whole cells that are certain are known: the page asks about the others.

import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { mailRefusalField } from '#kit/imports/mail-refusals/columns.ts';
import {
  isDescriptive,
  personFields,
  personFillers,
  reviewPersonColumns,
} from '#kit/imports/person-columns.ts';
import {
  cancellationHeading,
  cancellationOf,
  cellWords,
  flagVocabulary,
  headingWords,
  isBlank,
  isCross,
  isMoment,
  tickOf,
} from '#kit/imports/status-words.ts';
import { closedVocabulary, headingField, type ImportTarget } from '#kit/imports/target.ts';
import { isStaffRole } from './import-roles.rules.ts';

export const standingWords = {
  registered: { fr: 'Inscrit', en: 'Registered' },
  waiting: { fr: 'Liste d’attente', en: 'Waiting list' },
  present: { fr: 'Présent', en: 'Present' },
  absent: { fr: 'Inscrit, mais absent', en: 'Registered, but absent' },
  cancelled: { fr: 'Ne vient pas', en: 'Not coming' },
} as const;

/** `invited` has not answered, and `unticked` is no proof of absence. */
type Standing = keyof typeof standingWords | 'invited' | 'unticked';

const known: readonly (readonly [Standing, RegExp])[] = [
  [
    'present',
    /^(?:presente?(?: en)?(?: visio| ligne| sur place| distanciel| presentiel)?|signee?|emargee?|pointee?|scannee?|compostee?|venue?|a participe|attended|checked in|signed|signed in|joined|scanned)$/,
  ],
  [
    'absent',
    /^(?:absente?(?: excusee?)?|abs|excusee?|non presente?|pas venue?|no show|excused|did not attend|not attended)$/,
  ],
  ['unticked', /^(?:(?:presence )?non (?:pointee?|scannee?|compostee?|signee?)|not checked in)$/],
  ['waiting', /^(?:(?:en |sur |on )?(?:liste d attente|wait ?list(?:ed)?|waiting list))$/],
  [
    'cancelled',
    /^(?:declinee?|desinscrite?|desistee?|desistement|ne (?:participe|participera|vient|viendra) pas|rejetee?|not (?:attending|going|coming)|rejected|denied|unregistered|withdrawn)$/,
  ],
  ['invited', /^(?:invited|sans reponse|pas de reponse|no (?:response|reply)|not responded)$/],
  [
    'registered',
    /^(?:(?:commande|inscription|order) )?(?:inscrite?|confirmee?|validee?|acceptee?|approuvee?|payee?|participe|participera|registered|confirmed|approved|accepted|attending|going|completed?|paid|valid|free order)$/,
  ],
];

function standingOf(text: string): Standing | undefined {
  const words = cellWords(text);
  return cancellationOf(text) ? 'cancelled' : known.find(([, pattern]) => pattern.test(words))?.[0];
}

export function isWaitingTicket(text: string): boolean {
  return standingOf(text) === 'waiting';
}

function statusOf(text: string): Standing | undefined {
  const tick = tickOf(text);
  return tick === null ? standingOf(text) : tick ? 'registered' : 'cancelled';
}

const duration = /^(?:\d+(?:[.,]\d+)? ?(?:h|hr|m|mn|min|mins|minutes?|s|sec)? ?){1,3}$/i;

function attendanceOf(text: string): Standing | undefined {
  const tick = tickOf(text);
  if (isBlank(text) || isCross(text) || tick === false) return 'unticked';
  if (tick || /^p$/i.test(text) || isMoment(text)) return 'present';
  if (text.length < 20 && duration.test(text)) return /[1-9]/.test(text) ? 'present' : 'unticked';
  const standing = standingOf(text);
  // « Validé » under « Présence » may be a check-in or a promise.
  return standing === 'registered' ? undefined : standing;
}

const options = Object.entries(standingWords).map(([value, label]) => ({ value, label }));
const deciding = { decides: true, repeats: true };
const [yes, no] = [
  { fr: 'Oui', en: 'Yes' },
  { fr: 'Non', en: 'No' },
];

const promiseWord =
  /\b(?:serez|serai|sera|participerez|viendrez|assisterez|comptez|souhaitez|prevue?|confirm\w*|will|attending|going|rsvp|reponse|response)\b/;
const attendanceWord =
  /\b(?:presences?|presente?s?|emarge\w*|signature|pointage|pointee?|scan\w*|compost\w*|arrivee?|venue|attended|check(?:ed)? ?in|join(?:ed)? (?:time|at)|first join|heure de (?:connexion|participation)|premiere participation|duration|duree|time in session)\b|^attendance\b/;
const statusHeading =
  /^(?:(?:attendee|approval|registration|order|ticket|guest|rsvp) status|(?:statut|etat) (?:de l |de la |du )?(?:inscription|participant|billet|commande))$/;
const ticketHeading =
  /^(?:(?:type|nom|categorie) d[eu] billet|ticket (?:type|name|class|tier)|tarif|formule)$/;
const harmless =
  /\b(?:total|tarif|product|produit|price|prix|montant|amount|currency|devise|categorie|quantity|quantite|guests?|host|leave|check(?:ed)? ?out|depart|sortie|waiting room|salle d attente|moyen de paiement|mode de paiement|payment (?:method|type))\b|\b(?:by|par)$|^(?:(?:(?:type|nom|categorie) d[eu] )?billet|ticket(?: (?:type|name|class|tier))?|order|commande|date d inscription|registered on|registration time|rsvp\w* (?:time|on|date)|order date|date de (?:la )?commande|horodateur|timestamp)$/;

/** The field that a column's heading and values show together, given the first guess. */
function shownField(guessed: string | null, heading: string, cells: readonly string[]): string | null {
  const words = headingWords(heading);
  if (guessed !== null && headingField(attendeesTarget, heading) === guessed) return guessed;
  if (/\b(?:by|par|code|url|id)\b/.test(words) && guessed === null) return null;
  if (
    /\b(?:role|type|qualite|profil|categorie|category)\b/.test(words) &&
    cells.some(isStaffRole) &&
    !ticketHeading.test(words)
  )
    return 'role';
  // A ticket's name says nothing of its holder, unless it is that of the waiting list.
  if (ticketHeading.test(words) && !cells.some(cancellationOf))
    return cells.some(isWaitingTicket) ? 'ticket' : null;
  if (cancellationHeading.test(words)) return 'cancelled';
  if (/\b(?:liste d attente|wait ?list\w*|waiting list)\b/.test(words)) return 'waiting';
  if (/^(?:absente?s?|absence|excusee?s?|no show)$/.test(words)) return 'absent';
  // A promise to come is no attendance. It may also be about a meal, so it is asked about unless it speaks of coming.
  if (promiseWord.test(words))
    return /^(?:rsvp|reponse|response|attending|going|(?:serez vous presente?(?: e)?|participerez vous|viendrez vous|will you attend))$/.test(
      words,
    ) && !mostly('date', cells)
      ? 'status'
      : null;
  if (attendanceWord.test(words) && !/\bvenue\b/.test(words))
    return /\b(?:au|repas|dejeuner|diner|cocktail|prevu|event|evenement)\b/.test(words) ? null : 'attended';
  if (statusHeading.test(words)) return 'status';
  if (!attendeesTarget.fields.some(({ name, vocabulary }) => name === guessed && vocabulary)) return guessed;
  // « Validé » may be about anything: only words about coming tell a status under an unknown heading.
  const standings = cells.map(standingOf);
  if (standings.includes('present') && !standings.includes('registered')) return 'attended';
  return standings.includes('waiting') ||
    standings.includes('present') ||
    /^(?:statut|status|etat)\b/.test(words)
    ? 'status'
    : null;
}

export const attendeesTarget: ImportTarget = {
  name: 'attendees',
  label: { fr: 'Des participants', en: 'Attendees' },
  rowsMax: 5000,
  required: [['name', 'payerName', 'email']],
  fillers: personFillers,
  fields: [
    ...personFields,
    mailRefusalField,
    {
      name: 'status',
      label: { fr: 'Statut de l’inscription', en: 'Registration status' },
      headings: ['statut de la commande', 'statut', 'état', 'inscription', 'status', 'registration'],
      vocabulary: closedVocabulary(options, statusOf),
      ...deciding,
    },
    {
      name: 'attended',
      label: { fr: 'Présence', en: 'Attendance' },
      headings: ['présence', 'présent', 'présente', 'émargement', 'attendance', 'attended', 'present'],
      vocabulary: closedVocabulary(options, attendanceOf),
      ...deciding,
    },
    {
      name: 'absent',
      label: { fr: 'Absent (oui ou non)', en: 'Absent (yes or no)' },
      vocabulary: flagVocabulary(yes, no, (text) => standingOf(text) === 'absent'),
      ...deciding,
    },
    {
      name: 'waiting',
      label: { fr: 'En liste d’attente (oui ou non)', en: 'On the waiting list (yes or no)' },
      vocabulary: flagVocabulary(yes, no, (text) => standingOf(text) === 'waiting'),
      ...deciding,
    },
    {
      name: 'cancelled',
      label: { fr: 'Annulé (oui ou non)', en: 'Cancelled (yes or no)' },
      vocabulary: flagVocabulary(yes, no, (text) => standingOf(text) === 'cancelled'),
      ...deciding,
    },
    { name: 'role', label: { fr: 'Rôle dans la réunion', en: 'Role in the meeting' }, holds: 'name' },
    { name: 'ticket', label: { fr: 'Type de billet', en: 'Ticket type' }, holds: 'name' },
  ],
  ignores: (heading) => {
    const words = headingWords(heading);
    return (
      !/\b(?:statut|status|etat|state|valid\w*|presen\w*)\b/.test(words) &&
      (isDescriptive(heading) || harmless.test(words))
    );
  },
  suspects: (heading, cells) => heading === '' && mostly('name', cells),
  review: (guessed, headings, rows) => {
    const fields = guessed.map((field, index) => {
      const cells = samplesOf(rows, index);
      const shown = shownField(field, headings[index] ?? '', cells);
      // « Inscription » may head the day on which people registered.
      return shown === 'status' && (cells.length === 0 || mostly('date', cells)) ? null : shown;
    });
    return reviewPersonColumns(fields, headings, rows);
  },
};
